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
import io.myriad.controller.model.Pod;
import io.myriad.controller.model.Service;
import io.myriad.process.LogMarkers;

/**
 * Recalculates the usage in a ResourceQuota's status: when the quota changes, when a counted object is
 * deleted, and periodically. Pods are counted from the informer, and other objects are listed from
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

    /** The parts of a quota whose change causes a recalculation. Admission changes its status with every charge. */
    private record Wanted(ObjectKey key, JsonNode spec, Map<String, String> annotations) {}

    private final ControllerContext context;
    private final Discovery discovery;
    private final Informer<Wanted> quotas;
    private final DeletionWatches deletions;
    private final PodTally tally = new PodTally();
    private final ControlLoop<ObjectKey> loop;

    public ResourceQuotaController(Discovery discovery, ControllerContext context) {
        this.context = context;
        this.discovery = discovery;
        this.quotas = context.informers().own(InformerSpec
                .of(Resources.RESOURCE_QUOTAS,
                        quota -> new Wanted(new ObjectKey(quota.namespace(), quota.name()), quota.tree().path("spec"),
                                quota.annotations()))
                .indexed(BY_NAMESPACE));
        this.loop = ControlLoop.over(quotas, context, WORKERS, this::reconcile);
        this.deletions = new DeletionWatches(context.informers(), this::recount);
        quotas.addHandler(ControlLoop.enqueueing(loop));
        context.informers().pods().addHandler(tally).addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, Pod before, Pod now) {
                // A finished pod uses no quota, and a changed spec may use less or have left a scope.
                if (now.finished() && !before.finished() || now.meta().generation() != before.meta().generation()
                        || !now.meta().uid().equals(before.meta().uid())) {
                    recount(key.namespace());
                }
            }

            @Override
            public void deleted(ObjectKey key, Pod last) {
                recount(key.namespace());
            }
        });
        context.informers().services().addHandler(new InformerHandler<Service>() {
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
        for (Wanted quota : quotas.byIndex(BY_NAMESPACE, namespace)) {
            loop.enqueueAfter(quota.key, GATHER_MILLIS);
        }
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        if (quotas.get(key) == null) {
            deletions.set(key, List.of());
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
            deletions.set(key, Usage.counted(quota.path("spec")).stream().map(this::resource)
                    .filter(Objects::nonNull).toList());
            ObjectNode status = count(key.namespace(), quota);
            if (status == null) {
                return Requeue.after(GATHER_MILLIS);
            }
            if (Usage.same(quota.path("status"), status)) {
                return Requeue.after(PERIOD_MILLIS);
            }
            // The resource version from before the count turns a concurrent charge by admission into a conflict.
            quota.set("status", status);
            context.client().update(path.sub("status"), quota);
            return Requeue.after(PERIOD_MILLIS);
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

    /** Returns the status, or null if the informer lacks pods. */
    private @Nullable ObjectNode count(String namespace, ObjectNode quota) {
        Usage usage = new Usage(quota.path("spec"), context.clock().instant());
        for (String counted : Usage.counted(quota.path("spec"))) {
            if (counted.equals("pods")) {
                if (!countPods(namespace, usage)) {
                    return null;
                }
                continue;
            }
            GroupVersionResource resource = resource(counted);
            if (resource != null && !tryCount(namespace, counted, resource, usage)) {
                usage.keep(counted, quota.path("status").path("used"));
            }
        }
        return usage.status();
    }

    /**
     * Adds the pods' usage, unless the informer has fewer pods than the API server: that would release what admission
     * has charged for them. If an unseen deletion hides an unseen creation, its event causes another recalculation.
     */
    private boolean countPods(String namespace, Usage usage) {
        ListPage first = context.client().list(ApiPath.of(Resources.PODS).in(namespace), Selection.METADATA, 1, "");
        Map<PodTally.Group, Integer> groups = tally.of(namespace);
        groups.forEach(usage::add);
        return groups.values().stream().mapToLong(Integer::longValue).sum() >= first.items().size()
                + first.remainingItemCount();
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
