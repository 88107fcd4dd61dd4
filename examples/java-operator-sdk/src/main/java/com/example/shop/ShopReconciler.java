package com.example.shop;

import java.util.List;
import java.util.Objects;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;

/** Applies the Deployment of a Shop, and reports its ready replicas. */
public class ShopReconciler implements Reconciler<Shop> {
    public static void main(String... arguments) {
        Operator operator = new Operator();
        operator.register(new ShopReconciler());
        operator.start();
    }

    @Override
    public List<EventSource<?, Shop>> prepareEventSources(EventSourceContext<Shop> context) {
        return List.of(new InformerEventSource<>(
                InformerEventSourceConfiguration.from(Deployment.class, Shop.class).build(), context));
    }

    @Override
    public UpdateControl<Shop> reconcile(Shop shop, Context<Shop> context) {
        Deployment deployment = context.getClient().resource(deployment(shop)).forceConflicts().serverSideApply();

        Shop patch = new Shop();
        patch.getMetadata().setName(shop.getMetadata().getName());
        patch.getMetadata().setNamespace(shop.getMetadata().getNamespace());
        patch.setStatus(new Shop.Status(Objects.requireNonNullElse(deployment.getStatus().getReadyReplicas(), 0)));
        return UpdateControl.patchStatus(patch);
    }

    private static Deployment deployment(Shop shop) {
        String name = shop.getMetadata().getName();
        Deployment deployment = new DeploymentBuilder()
                .withNewMetadata().withName(name).withNamespace(shop.getMetadata().getNamespace()).endMetadata()
                .withNewSpec().withReplicas(shop.getSpec().replicas())
                .withNewSelector().addToMatchLabels("shop", name).endSelector()
                .withNewTemplate().withNewMetadata().addToLabels("shop", name).endMetadata()
                .withNewSpec().addNewContainer().withName("shop").withImage(shop.getSpec().image()).endContainer()
                .endSpec().endTemplate().endSpec().build();
        deployment.addOwnerReference(shop);
        return deployment;
    }
}
