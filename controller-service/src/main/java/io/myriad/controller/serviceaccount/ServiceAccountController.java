package io.myriad.controller.serviceaccount;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.NamespaceInfo;

/** Ensures that every active namespace has a ServiceAccount named {@code default}. */
public final class ServiceAccountController implements LoopController {
    private static final String DEFAULT = "default";
    private static final int WORKERS = 8;

    private final ControllerContext context;
    private final Informer<NamespaceInfo> namespaces;
    private final Informer<Boolean> accounts;
    private final ControlLoop<ObjectKey> loop;

    public ServiceAccountController(ControllerContext context) {
        this.context = context;
        this.namespaces = context.informers().namespaces();
        this.accounts = context.informers().own(InformerSpec.<Boolean>of(Resources.SERVICE_ACCOUNTS, object -> true)
                .select(Selection.fields("metadata.name=" + DEFAULT)));
        this.loop = ControlLoop.over(namespaces, context, WORKERS, this::reconcile);
        namespaces.addHandler(ControlLoop.enqueueing(loop));
        accounts.addHandler(new InformerHandler<>() {
            @Override
            public void deleted(ObjectKey key, Boolean last) {
                loop.enqueue(ObjectKey.of(key.namespace()));
            }
        });
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        NamespaceInfo namespace = namespaces.get(key);
        if (namespace == null || !namespace.active() || accounts.get(key.name(), DEFAULT) != null) {
            return Requeue.NONE;
        }
        ObjectNode account = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind",
                "ServiceAccount");
        account.putObject("metadata").put("name", DEFAULT);
        try {
            context.client().create(ApiPath.of(Resources.SERVICE_ACCOUNTS).in(key.name()), account);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.ALREADY_EXISTS && e.status().reason() != StatusReason.NOT_FOUND
                    && !ApiErrors.isNamespaceTerminating(e)) {
                throw e;
            }
        }
        return Requeue.NONE;
    }
}
