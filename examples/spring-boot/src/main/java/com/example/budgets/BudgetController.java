package com.example.budgets;

import java.time.Duration;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import org.springframework.stereotype.Component;

/** Applies a budget that allows one unavailable pod. A failed request is repeated at the next resync. */
@Component
class BudgetController implements ResourceEventHandler<Deployment> {
    private static final Duration RESYNC = Duration.ofSeconds(10);

    private final KubernetesClient client;
    private final SharedIndexInformer<Deployment> deployments;

    BudgetController(KubernetesClient client) {
        this.client = client;
        this.deployments = client.apps().deployments().inAnyNamespace().runnableInformer(RESYNC.toMillis());
    }

    @PostConstruct
    void start() {
        deployments.addEventHandler(this);
        deployments.run();
    }

    @PreDestroy
    void stop() {
        deployments.stop();
    }

    @Override
    public void onAdd(Deployment deployment) {
        PodDisruptionBudget budget = new PodDisruptionBudgetBuilder()
                .withNewMetadata().withName(deployment.getMetadata().getName())
                .withNamespace(deployment.getMetadata().getNamespace()).endMetadata()
                .withNewSpec().withSelector(deployment.getSpec().getSelector()).withNewMaxUnavailable(1).endSpec()
                .build();
        budget.addOwnerReference(deployment);
        client.resource(budget).forceConflicts().serverSideApply();
    }

    @Override
    public void onUpdate(Deployment before, Deployment deployment) {
        // An update of the status changes nothing for the budget.
        if (deployment.getStatus().equals(before.getStatus())) {
            onAdd(deployment);
        }
    }

    @Override
    public void onDelete(Deployment deployment, boolean finalStateUnknown) {
        // The garbage collector deletes the budget.
    }
}
