package io.myriad.controller.namespace;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.wait.Backoff;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Discovery.ApiResource;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.NamespaceInfo;
import io.myriad.controller.model.Pod;

/**
 * Deletes the content of terminating namespaces: pods first, then all other resources. It retries quickly while objects
 * are disappearing, and backs off otherwise.
 */
public final class NamespaceController implements LoopController {
    private static final Logger log = LoggerFactory.getLogger(NamespaceController.class);
    private static final String FINALIZER = "kubernetes";
    private static final Backoff BACKOFF = new Backoff(250, 15_000);
    private static final List<GroupVersionResource> DEFINITIONS = List.of(
            new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions"),
            new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices"));
    /** No object has this label, but the list fails if the labels of an object are unknown. */
    private static final Selection ONLY_UNREADABLE = Selection.labels("myriad.io/unreadable");

    /**
     * The deletion progress of a namespace: its start time, the number of attempts without progress, and the remaining
     * objects.
     *
     * @param rediscover whether the last discovery may lack resources, because their definitions were unreadable
     */
    private record Progress(long startedNanos, int stalledAttempts, int left, boolean rediscover) {}

    private final ControllerContext context;
    private final Discovery discovery;
    private final Informer<NamespaceInfo> namespaces;
    private final Informer<Pod> pods;
    private final Map<ObjectKey, Progress> progress = new ConcurrentHashMap<>();
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of namespaces synced concurrently */
    public NamespaceController(int workers, Discovery discovery, ControllerContext context) {
        this.context = context;
        this.discovery = discovery;
        this.namespaces = context.informers().namespaces();
        this.pods = ClusterInformers.asTrigger(context.informers()::pods);
        this.loop = ControlLoop.over(namespaces, context, workers, this::reconcile);
        namespaces.addHandler(ControlLoop.enqueueing(loop));
        pods.addHandler(new InformerHandler<>() {
            @Override
            public void deleted(ObjectKey key, Pod last) {
                NamespaceInfo namespace = namespaces.get("", key.namespace());
                if (namespace != null && namespace.meta().terminating()
                        && pods.countByIndex(ClusterInformers.PODS_BY_NAMESPACE, key.namespace()) == 0) {
                    loop.enqueue(namespace.meta().key());
                }
            }
        });
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    @Override
    public CompletableFuture<Void> stop(long graceMillis) {
        return LoopController.super.stop(graceMillis).whenComplete((done, error) -> progress.clear());
    }

    private Requeue reconcile(ObjectKey key) {
        NamespaceInfo namespace = namespaces.get(key);
        if (namespace == null || !namespace.meta().terminating() || !namespace.finalizers().contains(FINALIZER)) {
            progress.remove(key);
            return Requeue.NONE;
        }
        List<String> unreadable = unreadableDefinitions();
        long now = context.nanoTime().getAsLong();
        Progress known = progress.computeIfAbsent(key, any -> new Progress(now, 0, 0, false));
        long sinceNanos = known.rediscover ? now : known.startedNanos;
        NamespaceDeletionStatus emptying = empty(key.name(), sinceNanos);
        emptying.failures().addAll(unreadable);
        if (emptying.done()) {
            finish(key);
            progress.remove(key);
            return Requeue.NONE;
        }
        report(key, emptying);
        int left = emptying.objectsLeft();
        int vain = left < known.left ? 0 : known.stalledAttempts + 1;
        progress.put(key, new Progress(sinceNanos, vain, left, !unreadable.isEmpty()));
        return Requeue.after(BACKOFF.delayMillis(vain));
    }

    // ---- content deletion

    /** Returns the errors of unreadable CRDs and APIServices, whose resources are missing from discovery. */
    private List<String> unreadableDefinitions() {
        List<String> errors = new ArrayList<>();
        for (GroupVersionResource definitions : DEFINITIONS) {
            try {
                ApiErrors.ignoreNotFound(() -> context.client().list(ApiPath.of(definitions), ONLY_UNREADABLE, 0, ""));
            } catch (StatusException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
        return errors;
    }

    private NamespaceDeletionStatus empty(String namespace, long sinceNanos) {
        Discovery.Snapshot found = discovery.since(sinceNanos);
        NamespaceDeletionStatus emptying = NamespaceDeletionStatus.start(found.missing());
        List<ApiResource> others = new ArrayList<>();
        for (ApiResource resource : found.preferred()) {
            if (!resource.namespaced() || !resource.verbs().contains("delete") || !resource.verbs().contains("list")) {
                continue;
            }
            if (resource.name().equals(Resources.PODS)) {
                empty(namespace, List.of(resource), emptying);
            } else {
                others.add(resource);
            }
        }
        // Pods may need the other objects, such as quotas, secrets and policies, until they are gone.
        if (emptying.objectsLeft() == 0 && emptying.failures().isEmpty()) {
            empty(namespace, others, emptying);
        }
        return emptying;
    }

    private void empty(String namespace, List<ApiResource> resources, NamespaceDeletionStatus emptying) {
        List<CompletableFuture<List<ApiObject>>> asked = new ArrayList<>(resources.size());
        for (ApiResource resource : resources) {
            asked.add(emptyAsync(ApiPath.of(resource.name()).in(namespace), resource));
        }
        for (int i = 0; i < asked.size(); i++) {
            ApiResource resource = resources.get(i);
            try {
                List<ApiObject> left = ApiClient.await(asked.get(i));
                if (!left.isEmpty()) {
                    emptying.remaining().put(resource.name().resource() + "." + resource.name().group(), left.size());
                    left.forEach(object -> object.finalizers()
                            .forEach(finalizer -> emptying.finalizers().merge(finalizer, 1, Integer::sum)));
                }
            } catch (StatusException e) {
                StatusReason reason = e.status().reason();
                if (reason != StatusReason.NOT_FOUND && reason != StatusReason.METHOD_NOT_ALLOWED) {
                    emptying.failures().add(String.valueOf(e.getMessage()));
                }
            } catch (TransportException e) {
                emptying.failures().add(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Deletes all objects of a resource, and returns those that remain afterwards. */
    private CompletableFuture<List<ApiObject>> emptyAsync(ApiPath path, ApiResource resource) {
        return context.client().listAsync(path, Selection.METADATA, 1, "").thenCompose(some -> {
            if (some.items().isEmpty()) {
                return CompletableFuture.completedFuture(some.items());
            }
            DeleteOptions options = DeleteOptions.DEFAULT.withPropagation("Background");
            CompletableFuture<?> deleted = resource.verbs().contains("deletecollection")
                    ? context.client().deleteAsync(path, options)
                    : context.client().listAsync(path, Selection.METADATA, 0, "")
                            .thenCompose(all -> deleteEach(path, all, options));
            return deleted.thenCompose(done -> context.client().listAsync(path, Selection.METADATA, 0, ""))
                    .thenApply(ListPage::items);
        });
    }

    private CompletableFuture<Void> deleteEach(ApiPath path, ListPage all, DeleteOptions options) {
        return CompletableFuture.allOf(all.items().stream()
                .map(object -> context.client().deleteAsync(path.named(object.name()), options))
                .toArray(CompletableFuture[]::new));
    }

    // ---- status

    private void report(ObjectKey key, NamespaceDeletionStatus emptying) {
        ApiErrors.ignoreNotFound(() -> {
            ApiPath path = ApiPath.of(Resources.NAMESPACES).named(key.name());
            ObjectNode tree = context.client().get(path);
            ObjectNode status = tree.withObject("status");
            if (emptying.report(status, context.clock().instant())) {
                context.client().update(path.sub("status"), tree);
            }
        });
    }

    private void finish(ObjectKey key) {
        ApiErrors.ignoreNotFound(() -> {
            ApiPath path = ApiPath.of(Resources.NAMESPACES).named(key.name());
            ObjectNode tree = context.client().get(path);
            ArrayNode left = tree.arrayNode();
            for (JsonNode finalizer : tree.path("spec").path("finalizers")) {
                if (!finalizer.asString("").equals(FINALIZER)) {
                    left.add(finalizer);
                }
            }
            tree.withObject("spec").set("finalizers", left);
            context.client().update(path.sub("finalize"), tree);
            log.debug("namespace {} is empty", key);
        });
    }
}
