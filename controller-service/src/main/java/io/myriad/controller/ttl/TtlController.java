package io.myriad.controller.ttl;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

/**
 * Annotates nodes with the TTL for which their kubelets may cache Secrets and ConfigMaps. After the cluster's size
 * changes, each node is updated lazily, on its next change.
 */
public final class TtlController implements LoopController {
    private static final String ANNOTATION = "node.alpha.kubernetes.io/ttl";
    private static final int WORKERS = 5;

    private final ControllerContext context;
    /** Caches each node's TTL annotation, or empty if it has none. */
    private final Informer<String> nodes;
    private final ControlLoop<ObjectKey> loop;
    private CacheTtl ttl = CacheTtl.SMALLEST;

    public TtlController(ControllerContext context) {
        this.context = context;
        this.nodes = context.informers().own(InformerSpec.of(Resources.NODES,
                node -> node.annotations().getOrDefault(ANNOTATION, "").intern()));
        this.loop = ControlLoop.over(nodes, context, WORKERS, this::reconcile);
        nodes.addHandler(ControlLoop.enqueueing(loop));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private synchronized String wanted() {
        ttl = ttl.after(nodes.size());
        return Integer.toString(ttl.seconds());
    }

    private Requeue reconcile(ObjectKey key) {
        String known = nodes.get(key);
        String wanted = wanted();
        if (known != null && !known.equals(wanted)) {
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            patch.putObject("metadata").putObject("annotations").put(ANNOTATION, wanted);
            ApiErrors.ignoreNotFound(() -> context.client().patch(ApiPath.of(Resources.NODES).named(key.name()),
                    PatchType.MERGE, patch));
        }
        return Requeue.NONE;
    }
}
