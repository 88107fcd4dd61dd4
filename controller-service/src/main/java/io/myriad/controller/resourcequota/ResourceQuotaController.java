package io.myriad.controller.resourcequota;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.schema.Schema;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.control.informer.Index;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Pod;
import io.myriad.controller.model.Service;
import io.myriad.process.LogMarkers;

/**
 * Recalculates the usage in a ResourceQuota's status: when the quota changes, when a counted object is
 * deleted, and a period after any other change of its usage. Pods are counted from the informer, and other objects are listed from
 * the API server. The update uses the quota's resource version from before the count, so usage that admission charges
 * meanwhile is not lost.
 */
public final class ResourceQuotaController implements LoopController {
    private static final Logger log = LoggerFactory.getLogger(ResourceQuotaController.class);
    private static final Index<Wanted> BY_NAMESPACE = Index.byNamespace();
    private static final Set<String> WHOLE = Set.of("services", "persistentvolumeclaims");
    private static final int WORKERS = 5;
    private static final int PAGE = 500;
    /** The batching delay, since pods are often deleted in bulk. */
    private static final long GATHER_MILLIS = 200;
    private static final long PERIOD_MILLIS = 30_000;

    /** The parts of a quota whose change causes a recalculation at once, and its version, which changes with every charge. */
    private record Wanted(ObjectKey key, String uid, JsonNode spec, Map<String, String> annotations,
            String resourceVersion) {}

    /** A calculated status, and whether it can become outdated without a watch event. */
    private record Count(ObjectNode status, boolean needsPolling) {}

    private final ControllerContext context;
    private final Discovery discovery;
    private final Informer<Wanted> quotas;
    private final UsageWatches watches;
    private final PodTally tally = new PodTally();
    private final ControlLoop<ObjectKey> loop;

    public ResourceQuotaController(Discovery discovery, ControllerContext context) {
        this.context = context;
        this.discovery = discovery;
        this.quotas = context.informers().own(InformerSpec
                .of(Resources.RESOURCE_QUOTAS,
                        quota -> new Wanted(new ObjectKey(quota.namespace(), quota.name()), quota.uid(),
                                quota.tree().path("spec"),
                                quota.annotations(), quota.resourceVersion()))
                .indexed(BY_NAMESPACE));
        this.loop = ControlLoop.over(quotas, context, WORKERS, this::reconcile);
        this.watches = new UsageWatches(context.informers(), this::recount, this::recountLater);
        quotas.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, Wanted now, boolean initial) {
                loop.enqueue(key);
            }

            @Override
            public void updated(ObjectKey key, Wanted before, Wanted now) {
                // A charge stays in the status even if the creation of its object fails.
                boolean onlyCharged = before.spec.equals(now.spec) && before.annotations.equals(now.annotations)
                        && before.uid.equals(now.uid);
                loop.enqueueAfter(key, onlyCharged ? PERIOD_MILLIS : 0);
            }

            @Override
            public void deleted(ObjectKey key, Wanted last) {
                loop.enqueue(key);
            }
        });
        context.informers().pods().addHandler(tally).addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, Pod now, boolean initial) {
                recountLater(key.namespace());
            }

            @Override
            public void updated(ObjectKey key, Pod before, Pod now) {
                // A finished pod uses no quota, and a changed spec may use less or have left a scope.
                if (now.finished() && !before.finished() || now.meta().generation() != before.meta().generation()
                        || !now.meta().uid().equals(before.meta().uid())) {
                    recount(key.namespace());
                } else if (now.meta().terminating()) {
                    recountLater(key.namespace());
                }
            }

            @Override
            public void deleted(ObjectKey key, Pod last) {
                recount(key.namespace());
            }
        });
        ClusterInformers.asTrigger(context.informers()::services).addHandler(new InformerHandler<Service>() {
            @Override
            public void added(ObjectKey key, Service now, boolean initial) {
                recountLater(key.namespace());
            }

            @Override
            public void updated(ObjectKey key, Service before, Service now) {
                recount(key.namespace());
            }

            @Override
            public void deleted(ObjectKey key, Service last) {
                recount(key.namespace());
            }
        });
    }

    private void recount(String namespace) {
        recountAfter(namespace, GATHER_MILLIS);
    }

    /** Checks a change that admission should have charged. A standby need not remember it, since it is not urgent. */
    private void recountLater(String namespace) {
        if (loop.isRunning()) {
            recountAfter(namespace, PERIOD_MILLIS);
        }
    }

    private void recountAfter(String namespace, long delayMillis) {
        for (Wanted quota : quotas.byIndex(BY_NAMESPACE, namespace)) {
            loop.enqueueAfter(quota.key, delayMillis);
        }
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        if (quotas.get(key) == null) {
            watches.set(key, List.of());
            return Requeue.NONE;
        }
        ApiPath path = ApiPath.of(Resources.RESOURCE_QUOTAS).in(key.namespace()).named(key.name());
        try {
            // Read the quota with a list, which the controller's role permits.
            List<ApiObject> found = context.client().list(ApiPath.of(Resources.RESOURCE_QUOTAS).in(key.namespace()),
                    Selection.fields("metadata.name=" + key.name()), 1, "").items();
            if (found.isEmpty()) {
                return Requeue.NONE;
            }
            ObjectNode quota = found.getFirst().copy();
            watches.set(key, Usage.counted(quota.path("spec")).stream().map(this::resource)
                    .filter(Objects::nonNull).toList());
            Count count = count(key.namespace(), quota);
            if (count == null) {
                return Requeue.after(GATHER_MILLIS);
            }
            if (!Usage.same(quota.path("status"), count.status)) {
                // The resource version from before the count turns a concurrent charge by admission into a conflict.
                quota.set("status", count.status);
                context.client().update(path.sub("status"), quota);
            }
            return count.needsPolling ? Requeue.after(PERIOD_MILLIS) : Requeue.NONE;
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.NOT_FOUND) {
                return Requeue.NONE;
            }
            if (e.status().reason() == StatusReason.CONFLICT) {
                return Requeue.after(GATHER_MILLIS);
            }
            throw e;
        }
    }

    /** Returns null if the informer lacks pods. */
    private @Nullable Count count(String namespace, ObjectNode quota) {
        Usage usage = new Usage(quota.path("spec"), context.clock().instant());
        boolean needsPolling = false;
        for (String counted : Usage.counted(quota.path("spec"))) {
            if (counted.equals("pods")) {
                Map<PodTally.Group, Integer> pods = currentPods(namespace);
                if (pods == null) {
                    return null;
                }
                pods.forEach(usage::add);
                // A terminating pod stops counting when its grace period ends.
                needsPolling |= pods.keySet().stream().anyMatch(group -> group.deleted() != null);
                continue;
            }
            GroupVersionResource resource = resource(counted);
            needsPolling |= resource == null || !watches.reportsChanges(resource);
            if (resource != null && !tryCount(namespace, counted, resource, usage)) {
                usage.keep(counted, quota.path("status").path("used"));
                needsPolling = true;
            }
        }
        return new Count(usage.status(), needsPolling);
    }

    /**
     * Returns the tally of pods, or null if the informer has fewer pods than the API server: that would release what admission
     * has charged for them. If an unseen deletion hides an unseen creation, its event causes another recalculation.
     */
    private @Nullable Map<PodTally.Group, Integer> currentPods(String namespace) {
        ListPage first = context.client().list(ApiPath.of(Resources.PODS).in(namespace), Selection.METADATA, 1, "");
        Map<PodTally.Group, Integer> groups = tally.of(namespace);
        long known = groups.values().stream().mapToLong(Integer::longValue).sum();
        return known >= first.items().size() + first.remainingItemCount() ? groups : null;
    }

    /** Returns false if the resource cannot be listed, which must not keep the usage of others from falling. */
    private boolean tryCount(String namespace, String counted, GroupVersionResource resource, Usage usage) {
        if (context.informers().isRejected(counted)) {
            return false;
        }
        try {
            count(namespace, counted, resource, usage);
            return true;
        } catch (StatusException | TransportException e) {
            log.warn(LogMarkers.MAY_FLOOD, "Failed to count {} for a quota in namespace {}: {}", counted, namespace,
                    e.getMessage());
            return false;
        }
    }

    private void count(String namespace, String counted, GroupVersionResource resource, Usage usage) {
        Selection selection = WHOLE.contains(counted) ? Selection.ALL : Selection.METADATA;
        String next = "";
        do {
            ListPage page = context.client().list(ApiPath.of(resource).in(namespace), selection, PAGE, next);
            for (ApiObject object : page.items()) {
                usage.add(counted, object.tree());
            }
            next = page.continueToken();
        } while (!next.isEmpty());
    }

    /** Resolves a group resource to a served version. Returns null if there is none. */
    private @Nullable GroupVersionResource resource(String groupResource) {
        if (groupResource.indexOf('.') < 0) {
            GroupVersionResource core = new GroupVersionResource("", "v1", groupResource);
            return Schema.builtin().resource(core) == null ? null : core;
        }
        for (Discovery.ApiResource known : discovery.known().preferred()) {
            if (known.name().groupResource().equals(groupResource) && known.namespaced()) {
                return known.name();
            }
        }
        return null;
    }
}
