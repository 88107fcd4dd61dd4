package io.myriad.controller.garbagecollector;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.wait.Backoff;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Discovery.ApiResource;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.Interner;
import io.myriad.process.LogMarkers;

/**
 * Watches the metadata of all deletable resources, maintains the {@link Graph} of owners, and applies {@link
 * Verdict}s.
 *
 * <p>An owner is considered absent only if its deletion was observed, or if the API server confirms that there is no
 * such object with this uid. Deletions carry uid and resourceVersion as preconditions; if one fails, the object is
 * evaluated again. An orphan or foreground deletion completes only if all possible dependents could be listed.
 */
public final class GarbageCollector implements Controller {
    private static final Logger log = LoggerFactory.getLogger(GarbageCollector.class);
    /** Time for the watch on an owner to catch up with the watch on its dependent. */
    private static final long LATER_MILLIS = 1_000;
    private static final long DISCOVERY_MILLIS = 30_000;
    /**
     * The first rediscovery delay after a new kind is defined. API servers need a moment to serve it, so retries back
     * off from here.
     */
    private static final Backoff REDISCOVERY_BACKOFF = new Backoff(250, DISCOVERY_MILLIS);
    private static final long DISCOVERY_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** How long a new informer may delay the removal of finalizers, before its resource is listed directly. */
    private static final long SYNC_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** The interval at which a deletion that waits for a failing informer lists that resource directly. */
    private static final long UNWATCHED_MILLIS = 5_000;
    private static final int ABSENT_OWNERS_MAX = 10_000;
    private static final int UNKNOWN_KINDS_MAX = 1_000;
    private static final String DISCOVERY_KEY = "";
    private static final Set<String> NEEDED_VERBS = Set.of("delete", "list", "watch");
    /** Events are numerous and expire on their own. */
    private static final Set<String> IGNORED = Set.of("events", "events.events.k8s.io");
    /** Resources whose objects add or remove other kinds, and so trigger rediscovery. */
    private static final Set<String> DEFINITIONS = Set.of("customresourcedefinitions.apiextensions.k8s.io",
            "apiservices.apiregistration.k8s.io");

    private record Monitor(ApiResource resource, Informer<GraphNode> informer, long createdNanos) {
        boolean definesKinds() {
            return DEFINITIONS.contains(resource.name().groupResource());
        }

        boolean isSynced() { return informer.synced().isDone(); }
    }

    private final ControllerContext context;
    private final Discovery discovery;
    private final EventRecorder recorder;
    private final Interner<List<OwnerReference>> owners = new Interner<>();
    private final Graph graph = new Graph();
    private final Map<GroupVersionResource, Monitor> monitors = new ConcurrentHashMap<>();
    private final AbsentOwners absentOwners = new AbsentOwners(ABSENT_OWNERS_MAX);
    private final ControlLoop<Graph.Work> loop;
    private final ControlLoop<String> discoveryLoop;
    /** Owner kinds that were missing from discovery when they were looked up. */
    private final Set<GroupVersionKind> unknownKinds = ConcurrentHashMap.newKeySet();
    private volatile long discoveryMillis = DISCOVERY_MILLIS;
    private volatile boolean stopped;

    /** @param workers the number of objects processed concurrently */
    public GarbageCollector(int workers, Discovery discovery, ControllerContext context) {
        this.context = context;
        this.discovery = discovery;
        this.recorder = context.recorder(context.name());
        this.loop = new ControlLoop<>(context, workers, graph::pendingWork, this::reconcile);
        this.discoveryLoop = new ControlLoop<>(context.named(context.name() + "-discovery"), 1,
                () -> List.of(DISCOVERY_KEY),
                key -> discover());
        context.registry().gauge("garbagecollector_graph_objects", graph, Graph::size);
    }

    @Override
    public String name() {
        return context.name();
    }

    /** Runs the initial discovery, retrying until it succeeds. */
    @Override
    public CompletableFuture<Void> prepare() {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        Thread.ofVirtual().name("garbage-collector-discovery").start(() -> {
            while (!ready.isDone() && !stopped) {
                try {
                    discover();
                    ready.complete(null);
                } catch (StatusException | TransportException e) {
                    log.warn("Discovery failed, retrying: {}", e.getMessage());
                    LockSupport.parkNanos(DISCOVERY_RETRY_NANOS);
                } catch (RuntimeException | Error e) {
                    ready.completeExceptionally(e);
                }
            }
        });
        return ready;
    }

    @Override
    public void start() {
        loop.start();
        discoveryLoop.start();
    }

    @Override
    public CompletableFuture<Void> stop(long graceMillis) {
        stopped = true;
        return CompletableFuture.allOf(loop.stop(graceMillis), discoveryLoop.stop(graceMillis));
    }

    // ---- watching

    private Requeue discover() {
        Discovery.Snapshot found = discovery.since(context.nanoTime().getAsLong());
        Map<String, GroupVersionResource> wanted = new HashMap<>();
        for (ApiResource resource : found.preferred()) {
            if (resource.verbs().containsAll(NEEDED_VERBS) && !IGNORED.contains(resource.name().groupResource())) {
                wanted.put(resource.name().groupResource(), resource.name());
                monitor(resource);
            }
        }
        // The resource of an unreadable definition is missing from discovery, but its objects exist.
        boolean complete = monitors.values().stream()
                .allMatch(monitor -> !monitor.definesKinds() || monitor.informer.readable().isDone());
        boolean retired = complete && unmonitor(wanted, found.missing());
        context.informers().startNew();
        if (unknownKinds.removeIf(kind -> found.kind(kind) != null) || retired) {
            enqueue(graph.pendingWork());
        }
        long next = discoveryMillis;
        discoveryMillis = REDISCOVERY_BACKOFF.nextMillis(next);
        return Requeue.after(next);
    }

    private void definitionChanged() {
        discoveryMillis = REDISCOVERY_BACKOFF.initialMillis();
        discoveryLoop.enqueue(DISCOVERY_KEY);
    }

    private synchronized void monitor(ApiResource resource) {
        if (monitors.containsKey(resource.name())) {
            return;
        }
        Selection selection = context.informers().watchesWhole(resource.name()) ? Selection.ALL : Selection.METADATA;
        Informer<GraphNode> informer = context.informers()
                .own(InformerSpec.of(resource.name(), object -> item(resource, object)).select(selection));
        monitors.put(resource.name(), new Monitor(resource, informer, context.nanoTime().getAsLong()));
        if (DEFINITIONS.contains(resource.name().groupResource())) {
            informer.addHandler(InformerHandler.ofKey(key -> definitionChanged()));
        }
        informer.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, GraphNode now, boolean initial) {
                if (!initial) {
                    absentOwners.forgetOwnersOf(now);
                }
                enqueue(graph.put(now));
            }

            @Override
            public void updated(ObjectKey key, GraphNode before, GraphNode now) {
                if (!before.uid().equals(now.uid())) {
                    deleted(key, before); // recreated under the same name; the deletion was missed
                }
                if (!before.uid().equals(now.uid()) || !before.owners().equals(now.owners())) {
                    absentOwners.forgetOwnersOf(now);
                }
                enqueue(graph.put(now));
            }

            @Override
            public void deleted(ObjectKey key, GraphNode last) {
                absentOwners.add(last);
                enqueue(graph.remove(last.uid()));
            }
        });
    }

    /**
     * Stops the informers of resources that are gone, and of versions whose successor has synced.
     *
     * @param wanted the preferred versions by group resource
     * @param missing the group versions whose resources are unknown
     * @return whether these informers had any object
     */
    private synchronized boolean unmonitor(Map<String, GroupVersionResource> wanted, List<String> missing) {
        boolean retired = false;
        for (Map.Entry<GroupVersionResource, Monitor> entry : monitors.entrySet()) {
            GroupVersionResource name = entry.getKey();
            GroupVersionResource preferred = wanted.get(name.groupResource());
            Monitor successor = preferred == null ? null : monitors.get(preferred);
            if (name.equals(preferred) || missing.contains(name.group() + "/" + name.version())
                    || (successor != null && !successor.isSynced())) {
                continue;
            }
            monitors.remove(name);
            context.informers().stop(entry.getValue().informer);
            for (GraphNode item : entry.getValue().informer.values()) {
                graph.retire(item,
                        () -> successor == null ? null : successor.informer.get(item.namespace(), item.name()));
                retired = true;
            }
        }
        return retired;
    }

    /** Whether an informer that is still listing may add dependents to the graph. */
    private boolean isSyncing() {
        long now = context.nanoTime().getAsLong();
        return monitors.values().stream()
                .anyMatch(monitor -> !monitor.isSynced() && now - monitor.createdNanos < SYNC_LIMIT_NANOS);
    }

    /**
     * Lists the dependents of an owner in the resources whose informers fail, since the graph may lack them.
     *
     * @return null if such a list fails too, so that the dependents are unknown
     */
    private @Nullable List<GraphNode> unwatchedDependents(GraphNode owner) {
        Set<Informer<?>> rejected = context.informers().rejected();
        List<GraphNode> dependents = new ArrayList<>();
        for (Monitor monitor : monitors.values()) {
            ApiResource resource = monitor.resource;
            boolean watched = monitor.isSynced() && !rejected.contains(monitor.informer);
            if (!watched && (resource.namespaced() || owner.namespace().isEmpty() || monitor.definesKinds())) {
                ApiPath path = ApiPath.of(resource.name()).in(resource.namespaced() ? owner.namespace() : "");
                try {
                    ApiErrors.ignoreNotFound(() -> context.client().list(path, Selection.METADATA, 0, "").items()
                            .stream().map(object -> item(resource, object))
                            .filter(node -> node.reference(owner.uid()) != null).forEach(dependents::add));
                } catch (StatusException e) {
                    log.warn(LogMarkers.MAY_FLOOD, "The deletion of {} waits until {} can be listed: {}", owner,
                            resource.name().groupResource(), e.getMessage());
                    return null;
                }
            }
        }
        return dependents;
    }

    private GraphNode item(ApiResource resource, ApiObject object) {
        List<String> finalizers = object.finalizers();
        return new GraphNode(resource, object.namespace(), object.name(), object.uid(), object.resourceVersion(),
                owners.intern(object.ownerReferences()), object.bytes().isBeingDeleted(),
                finalizers.contains(GraphNode.FOREGROUND_FINALIZER), finalizers.contains(GraphNode.ORPHAN_FINALIZER));
    }

    private void enqueue(List<Graph.Work> work) {
        for (Graph.Work one : work) {
            if (one instanceof Graph.AttemptToDeleteLater later) {
                loop.enqueueAfter(new Graph.AttemptToDelete(later.uid()), LATER_MILLIS);
            } else {
                loop.enqueue(one);
            }
        }
    }

    // ---- processing

    private Requeue reconcile(Graph.Work work) {
        GraphNode item = graph.get(work.uid());
        if (item == null) {
            return Requeue.NONE;
        }
        if ((item.orphansDependents() || item.waitsForDependents()) && isSyncing()) {
            return Requeue.after(LATER_MILLIS);
        }
        return switch (work) {
            case Graph.AttemptToOrphan release -> orphanDependents(item);
            case Graph.AttemptToDelete examine -> examine(item);
            case Graph.AttemptToDeleteLater later -> examine(item);
        };
    }

    private Requeue examine(GraphNode item) {
        if (item.waitsForDependents()) {
            return continueForegroundDeletion(item);
        }
        if (item.deleting()) {
            return Requeue.NONE;
        }
        try {
            return judge(item);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.CONFLICT) {
                throw e;
            }
            GraphNode fresh = fresh(item);
            return fresh == null || fresh.deleting() ? Requeue.NONE : judge(fresh);
        }
    }

    /**
     * Continues a foreground deletion: enqueues the blocking dependents, or removes the finalizer if there are none.
     */
    private Requeue continueForegroundDeletion(GraphNode item) {
        boolean blocked = false;
        for (GraphNode dependent : graph.dependentsOf(item.uid())) {
            OwnerReference reference = dependent.reference(item.uid());
            if (reference != null && reference.blockOwnerDeletion()) {
                blocked = true;
                if (!dependent.waitsForDependents()) {
                    loop.enqueue(new Graph.AttemptToDelete(dependent.uid()));
                }
            }
        }
        if (blocked) {
            return Requeue.NONE;
        }
        List<GraphNode> unwatched = unwatchedDependents(item);
        if (unwatched == null || unwatched.stream().map(dependent -> dependent.reference(item.uid()))
                .anyMatch(reference -> reference != null && reference.blockOwnerDeletion())) {
            return Requeue.after(UNWATCHED_MILLIS);
        }
        removeFinalizer(item, GraphNode.FOREGROUND_FINALIZER);
        return Requeue.NONE;
    }

    private Requeue judge(GraphNode item) {
        List<Verdict.OwnerState> states = new ArrayList<>(item.owners().size());
        boolean unobserved = false;
        for (OwnerReference reference : item.owners()) {
            Verdict.OwnerState state = state(item, reference);
            unobserved |= state == Verdict.OwnerState.UNKNOWN
                    || state != Verdict.OwnerState.ABSENT && graph.get(reference.uid()) == null;
            states.add(state);
        }
        switch (Verdict.of(item, states, graph.dependentsOf(item.uid()))) {
            case Verdict.Keep keep -> {
            }
            case Verdict.DropOwners drop -> dropOwners(item, drop.uids());
            case Verdict.Delete delete -> {
                if (delete.unblock()) {
                    unblock(item);
                }
                log.debug("deleting {}, propagation {}", item, delete.propagation());
                DeleteOptions options = DeleteOptions.ofUid(item.uid()).withPropagation(delete.propagation());
                ApiErrors.ignoreNotFound(() -> context.client().delete(path(item),
                        delete.unblock() ? options : options.withResourceVersion(item.resourceVersion())));
            }
        }
        // Poll, since no watch will report the deletion of an owner that no watch has observed.
        return unobserved ? Requeue.after(DISCOVERY_MILLIS) : Requeue.NONE;
    }

    private Verdict.OwnerState state(GraphNode item, OwnerReference reference) {
        GraphNode owner = graph.get(reference.uid());
        if (owner != null && owner.isReferencedBy(item, reference)) {
            return owner.waitsForDependents() ? Verdict.OwnerState.WAITING : Verdict.OwnerState.SOLID;
        }
        if (owner == null && absentOwners.contains(item, reference)) {
            return Verdict.OwnerState.ABSENT;
        }
        return lookUpOwner(item, reference);
    }

    /** Looks up the exact object of an owner reference at the API server. */
    private Verdict.OwnerState lookUpOwner(GraphNode item, OwnerReference reference) {
        ApiResource resource = served(GroupVersionKind.of(reference.apiVersion(), reference.kind()));
        if (resource == null) {
            log.debug("{} is owned by an unknown kind {} {}", item, reference.apiVersion(), reference.kind());
            return Verdict.OwnerState.UNKNOWN;
        }
        if (resource.namespaced() && item.namespace().isEmpty()) {
            recorder.record(Event.warning(about(item), "OwnerRefInvalidNamespace", "ownerRef "
                    + reference.kind() + " " + reference.name()
                    + " is namespaced, a cluster-scoped object cannot have it"));
            return Verdict.OwnerState.SOLID;
        }
        String namespace = resource.namespaced() ? item.namespace() : "";
        try {
            JsonNode metadata = context.client().get(ApiPath.of(resource.name())
                    .in(namespace).named(reference.name())).path("metadata");
            if (!metadata.path("uid").asString("").equals(reference.uid())) {
                return absent(item, reference, namespace);
            }
            boolean waits = metadata.has("deletionTimestamp") && metadata.path("finalizers").valueStream()
                    .anyMatch(one -> one.asString("").equals(GraphNode.FOREGROUND_FINALIZER));
            return waits ? Verdict.OwnerState.WAITING : Verdict.OwnerState.SOLID;
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
            // A 404 without the name means that this server does not serve the resource, or not yet.
            Status.Details details = e.status().details();
            return details == null || details.name().isEmpty()
                    ? Verdict.OwnerState.UNKNOWN
                    : absent(item, reference, namespace);
        }
    }

    /**
     * Returns the resource of a kind. If it is unknown, the kind is recorded so that its dependents are requeued once
     * it is discovered.
     */
    private @Nullable ApiResource served(GroupVersionKind kind) {
        ApiResource known = discovery.known().kind(kind);
        if (known == null && unknownKinds.size() < UNKNOWN_KINDS_MAX) {
            unknownKinds.add(kind);
            return discovery.known().kind(kind); // it may have been discovered in between
        }
        return known;
    }

    private Verdict.OwnerState absent(GraphNode item, OwnerReference reference, String namespace) {
        absentOwners.add(reference, namespace);
        GraphNode other = graph.get(reference.uid());
        if (other != null && !other.namespace().isEmpty() && !other.namespace().equals(item.namespace())) {
            recorder.record(Event.warning(about(item), "OwnerRefInvalidNamespace", "ownerRef " + reference.kind() + " "
                    + reference.name() + " does not exist in namespace \"" + item.namespace() + "\""));
        }
        return Verdict.OwnerState.ABSENT;
    }

    /** Orphans all dependents of an owner, then removes its orphan finalizer. */
    private Requeue orphanDependents(GraphNode owner) {
        List<CompletableFuture<ObjectNode>> asked = new ArrayList<>();
        List<GraphNode> dependents = unwatchedDependents(owner);
        if (dependents == null) {
            return Requeue.after(UNWATCHED_MILLIS);
        }
        dependents.addAll(graph.dependentsOf(owner.uid()));
        for (GraphNode dependent : dependents) {
            if (isBuiltin(dependent)) {
                asked.add(context.client().patchAsync(path(dependent), PatchType.STRATEGIC,
                        withoutOwners(dependent, List.of(owner.uid()))));
            } else {
                ApiErrors.ignoreNotFound(() -> dropOwners(dependent, List.of(owner.uid())));
            }
        }
        for (CompletableFuture<ObjectNode> one : asked) {
            ApiErrors.ignoreNotFound(() -> ApiClient.await(one));
        }
        removeFinalizer(owner, GraphNode.ORPHAN_FINALIZER);
        return Requeue.NONE;
    }

    // ---- writing

    private static ApiPath path(GraphNode item) {
        return ApiPath.of(item.resource().name()).in(item.namespace()).named(item.name());
    }

    private static boolean isBuiltin(GraphNode item) {
        return Schema.builtin().resource(item.resource().name()) != null;
    }

    private static ObjectReference about(GraphNode item) {
        return ObjectReference.of(item.resource().kind().apiVersion(), item.resource().kind().kind(), item.namespace(),
                item.name(), item.uid(), item.resourceVersion());
    }

    private static ObjectNode withoutOwners(GraphNode item, List<String> uids) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        ArrayNode references = patch.putObject("metadata").put("uid", item.uid()).putArray("ownerReferences");
        uids.forEach(uid -> references.addObject().put("$patch", "delete").put("uid", uid));
        return patch;
    }

    private void dropOwners(GraphNode item, List<String> uids) {
        if (isBuiltin(item)) {
            ApiErrors.ignoreNotFound(
                    () -> context.client().patch(path(item), PatchType.STRATEGIC, withoutOwners(item, uids)));
            return;
        }
        rewriteOwners(item, owners -> {
            for (int i = owners.size() - 1; i >= 0; i--) {
                if (uids.contains(owners.get(i).path("uid").asString(""))) {
                    owners.remove(i);
                }
            }
        });
    }

    private void unblock(GraphNode item) {
        rewriteOwners(item, owners -> owners.forEach(owner -> ((ObjectNode) owner).put("blockOwnerDeletion", false)));
    }

    /** Updates owner references with a read and a patch that is conditional on the resource version. */
    private void rewriteOwners(GraphNode item, Consumer<ArrayNode> change) {
        ApiErrors.ignoreNotFound(() -> {
            JsonNode metadata = context.client().get(path(item)).path("metadata");
            if (!metadata.path("uid").asString("").equals(item.uid())
                    || !(metadata.path("ownerReferences") instanceof ArrayNode owners)) {
                return;
            }
            ArrayNode changed = owners.deepCopy();
            change.accept(changed);
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            patch.putObject("metadata").put("resourceVersion", metadata.path("resourceVersion").asString(""))
                    .set("ownerReferences", changed);
            context.client().patch(path(item), PatchType.MERGE, patch);
        });
    }

    private void removeFinalizer(GraphNode item, String finalizer) {
        ApiErrors.ignoreNotFound(() -> {
            JsonNode metadata = context.client().get(path(item)).path("metadata");
            if (!metadata.path("uid").asString("").equals(item.uid())) {
                return;
            }
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            ArrayNode left = patch.putObject("metadata")
                    .put("resourceVersion", metadata.path("resourceVersion").asString("")).putArray("finalizers");
            for (JsonNode one : metadata.path("finalizers")) {
                if (!one.asString("").equals(finalizer)) {
                    left.add(one);
                }
            }
            if (left.size() < metadata.path("finalizers").size()) {
                context.client().patch(path(item), PatchType.MERGE, patch);
            }
        });
    }

    /** Reads the object from the API server. Returns null if it is gone or has another UID. */
    private @Nullable GraphNode fresh(GraphNode item) {
        ObjectNode tree = context.client().find(path(item));
        GraphNode now = tree == null ? null : item(item.resource(), ApiObject.of(tree));
        return now != null && now.uid().equals(item.uid()) ? now : null;
    }
}
