package io.myriad.controller.podautoscaler;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.JsonValues;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedObject;
import io.myriad.model.simulation.Imported;

/** Reconciles each HorizontalPodAutoscaler once per sync period, and immediately when its spec changes. */
public final class HorizontalPodAutoscalerController implements LoopController {
    private final ControllerContext context;
    private final AutoscalerOptions options;
    private final Informer<CachedObject> autoscalers;
    private final AutoscalerSync.Dependencies tools;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    /** Kept in memory only, as upstream: a new leader starts from the current replica counts. */
    private final Map<ObjectKey, ScalingHistory> histories = new ConcurrentHashMap<>();
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of autoscalers synced concurrently */
    public HorizontalPodAutoscalerController(int workers, AutoscalerOptions options, Discovery discovery,
            ControllerContext context) {
        this.context = context;
        this.options = options;
        this.autoscalers = context.informers().horizontalPodAutoscalers();
        this.tools = new AutoscalerSync.Dependencies(context.client(), discovery,
                new MetricsClient(context.client(), discovery),
                new TargetPods(context.informers().pods()), context.recorder("horizontal-pod-autoscaler"), options,
                new AutoscalerMetrics(context.registry()));
        this.loop = ControlLoop.over(autoscalers, context, workers, this::reconcile);
        autoscalers.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, CachedObject now, boolean initial) {
                loop.enqueue(key);
            }

            @Override
            public void updated(ObjectKey key, CachedObject before, CachedObject now) {
                if (before.meta().generation() != now.meta().generation() || isPaused(before) != isPaused(now)) {
                    loop.enqueue(key);
                }
            }

            @Override
            public void deleted(ObjectKey key, CachedObject last) {
                loop.enqueue(key);
            }
        });
        context.registry().gauge("horizontal_pod_autoscaler_controller_num_horizontal_pod_autoscalers", autoscalers,
                Informer::size);
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    @Override
    public void start() {
        histories.clear();
        loop.start();
    }

    private Requeue reconcile(ObjectKey key) {
        CachedObject autoscaler = autoscalers.get(key);
        if (autoscaler == null) {
            writes.forget(key);
            histories.remove(key);
            tools.pods().forget(key);
            return Requeue.NONE;
        }
        if (isPaused(autoscaler)) {
            histories.remove(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        ObjectNode tree = autoscaler.tree();
        JsonNode before = tree.path("status").deepCopy();
        ScalingHistory history = new AutoscalerSync(tools, autoscaler.reference(), tree, context.clock().instant())
                .run(histories.get(key));
        if (history != null) {
            histories.put(key, history);
        }
        if (!JsonValues.equal(before, tree.path("status"))) {
            ApiPath path = ApiPath.of(Resources.HORIZONTAL_POD_AUTOSCALERS).in(key.namespace()).named(key.name())
                    .sub("status");
            ApiErrors.ignoreNotFound(() -> writes.wrote(key, autoscalers, context.client().update(path, tree)));
        }
        return Requeue.after(options.syncPeriodMillis());
    }

    private static boolean isPaused(CachedObject autoscaler) {
        return "true".equals(autoscaler.meta().labels().get(Imported.PAUSED_LABEL));
    }
}
