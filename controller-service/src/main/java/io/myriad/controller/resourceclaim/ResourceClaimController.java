package io.myriad.controller.resourceclaim;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Counter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Index;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.ClaimingPod;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Pod;

/**
 * Generates pods' ResourceClaims from templates, reserves claims for pods, and releases claims whose consumers have
 * finished.
 */
public final class ResourceClaimController implements LoopController {
    private static final GroupVersionResource CLAIMS = new GroupVersionResource("resource.k8s.io", "v1",
            "resourceclaims");
    private static final GroupVersionResource TEMPLATES = new GroupVersionResource("resource.k8s.io", "v1",
            "resourceclaimtemplates");
    private static final String MANAGER = "ResourceClaimController";
    /** Generated names are limited to 63 characters, including a hyphen and five random ones. */
    private static final int NAME_MAX = 57;

    /** A work queue key: a pod or a claim. */
    private record Work(boolean pod, ObjectKey key) {}

    private final ControllerContext context;
    private final EventRecorder events;
    private final Informer<Pod> pods;
    private final Informer<ClaimState> claims;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final ControlLoop<Work> loop;

    /** @param workers the number of pods and claims synced concurrently */
    public ResourceClaimController(int workers, ControllerContext context) {
        this.context = context;
        this.events = context.recorder("resource_claim");
        this.pods = context.informers().pods();
        this.claims = context.informers().own(InformerSpec.of(CLAIMS, ClaimState::read).indexed(ClaimState.BY_POD));
        Informer<Boolean> templates = context.informers()
                .own(InformerSpec.<Boolean>of(TEMPLATES, object -> true).select(Selection.METADATA));
        this.loop = new ControlLoop<>(context, workers, this::everything, this::reconcile);
        pods.addHandler(new PodHandler());
        claims.addHandler(InformerHandler.ofKey(key -> {
            loop.enqueue(new Work(false, key));
            wake(ClusterInformers.PODS_BY_RESOURCE_CLAIM, key);
        }));
        templates.addHandler(InformerHandler.ofKey(key -> wake(ClusterInformers.PODS_BY_RESOURCE_TEMPLATE, key)));
    }

    private List<Work> everything() {
        return Stream.concat(
                pods.values().stream().filter(pod -> pod.devices() != null)
                        .map(pod -> new Work(true, pod.meta().key())),
                claims.keys().stream().map(key -> new Work(false, key))).toList();
    }

    private void wake(Index<Pod> index, ObjectKey key) {
        pods.byIndex(index, key.toString()).forEach(pod -> loop.enqueue(new Work(true, pod.meta().key())));
    }

    private @Nullable ClaimingPod pod(ObjectKey key) {
        Pod pod = pods.get(key);
        return pod == null ? null : pod.devices();
    }

    private final class PodHandler implements InformerHandler<Pod> {
        @Override
        public void added(ObjectKey key, Pod now, boolean initial) {
            wake(key, now.devices());
        }

        @Override
        public void updated(ObjectKey key, Pod before, Pod now) {
            if (!Objects.equals(before.devices(), now.devices())) {
                wake(key, now.devices());
            }
        }

        @Override
        public void deleted(ObjectKey key, Pod last) {
            release(key, last.devices());
        }

        private void wake(ObjectKey key, @Nullable ClaimingPod pod) {
            if (pod != null && pod.done()) {
                release(key, pod);
            } else if (pod != null) {
                loop.enqueue(new Work(true, key));
            }
        }

        private void release(ObjectKey key, @Nullable ClaimingPod pod) {
            if (pod != null) {
                pod.claimNames().forEach(name -> loop.enqueue(new Work(false, new ObjectKey(key.namespace(), name))));
            }
        }
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(Work work) {
        if (!work.pod) {
            reconcileClaim(work.key);
            return Requeue.NONE;
        }
        ClaimingPod pod = pod(work.key);
        if (pod == null || pod.terminating() || pod.done()) {
            writes.forget(work.key);
            return Requeue.NONE;
        }
        if (!writes.seen(work.key)) {
            return Requeue.RETRY;
        }
        Map<String, String> names = new TreeMap<>();
        boolean changed = false;
        for (ClaimingPod.Claim claim : pod.claims()) {
            String name = claim.object();
            if (claim.isGenerated() && name != null && !exists(pod, work.key, name)) {
                name = generate(pod, work.key, claim);
                changed |= name != null;
            }
            if (claim.isGenerated() && name != null) {
                names.put(claim.name(), name);
            }
        }
        if (changed) {
            report(work.key, names);
        }
        if (pod.scheduled()) {
            pod.claimNames().forEach(name -> reserve(pod, new ObjectKey(work.key.namespace(), name)));
        }
        return Requeue.NONE;
    }

    private boolean exists(ClaimingPod pod, ObjectKey key, String name) {
        ClaimState claim = name.isEmpty() ? null : claims.get(key.namespace(), name);
        return claim != null && claim.podUid().equals(pod.uid());
    }

    /**
     * Creates a claim from its template, unless one exists that the pod's status does not list yet. Returns its name,
     * or null if the template is missing.
     */
    private @Nullable String generate(ClaimingPod pod, ObjectKey key, ClaimingPod.Claim claim) {
        for (ClaimState known : claims.byIndex(ClaimState.BY_POD, pod.uid())) {
            if (known.podClaim().equals(claim.name())) {
                return known.name();
            }
        }
        String problem = "PodResourceClaim " + claim.name() + ": ";
        ObjectNode template = context.client()
                .find(ApiPath.of(TEMPLATES).in(key.namespace()).named(claim.template()));
        if (template == null) {
            // No retry: creating the template requeues the pod.
            fail(pod, problem + "resource claim template \"" + claim.template()
                    + "\": resourceclaimtemplate.resource.k8s.io \"" + claim.template() + "\" not found");
            return null;
        }
        try {
            ObjectNode created = context.client().create(ApiPath.of(CLAIMS).in(key.namespace()),
                    claim(pod, key, claim, template.path("spec")));
            writes.wrote(key, claims, created);
            count("success", created);
            return created.path("metadata").path("name").asString("");
        } catch (StatusException e) {
            count("failure", template.path("spec"));
            if (ApiErrors.isNamespaceTerminating(e)) {
                return null;
            }
            fail(pod, problem + "create ResourceClaim : " + e.getMessage());
            throw e;
        }
    }

    private void fail(ClaimingPod pod, String message) {
        events.record(Event.warning(pod.reference(), "FailedResourceClaimCreation", message));
    }

    private void count(String status, JsonNode claim) {
        boolean admin = claim.path("spec").path("devices").path("requests").valueStream()
                .anyMatch(request -> request.path("exactly").path("adminAccess").asBoolean(false));
        Counter.builder("dynamic_resource_allocation_resourceclaim_creates").tag("status", status)
                .tag("admin_access", Boolean.toString(admin)).tag("owner_api_group", "").tag("owner_api_kind", "Pod")
                .register(context.registry()).increment();
    }

    private static ObjectNode claim(ClaimingPod pod, ObjectKey key, ClaimingPod.Claim claim, JsonNode template) {
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", CLAIMS.apiVersion()).put("kind",
                "ResourceClaim");
        ObjectNode metadata = object.putObject("metadata").put("generateName", prefix(key.name(), claim.name()));
        if (template.path("metadata").has("labels")) {
            metadata.set("labels", template.path("metadata").path("labels"));
        }
        ObjectNode annotations = metadata.putObject("annotations");
        template.path("metadata").path("annotations").properties()
                .forEach(one -> annotations.set(one.getKey(), one.getValue()));
        annotations.put(ClaimState.POD_CLAIM, claim.name());
        metadata.putArray("ownerReferences").addObject().put("apiVersion", "v1").put("kind", "Pod")
                .put("name", key.name()).put("uid", pod.uid()).put("controller", true);
        object.set("spec", template.path("spec"));
        return object;
    }

    /**
     * Returns a claim's {@code generateName}. If it is too long, the pod and claim names are truncated proportionally.
     */
    static String prefix(String pod, String claim) {
        String whole = pod + "-" + claim + "-";
        int length = whole.length();
        if (length <= NAME_MAX) {
            return whole;
        }
        String first = pod.substring(0, pod.length() * NAME_MAX / length) + "-";
        return first + claim.substring(0, claim.length() * NAME_MAX / length);
    }

    private void report(ObjectKey pod, Map<String, String> names) {
        ObjectNode applied = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind", "Pod");
        applied.putObject("metadata").put("name", pod.name()).put("namespace", pod.namespace());
        ArrayNode statuses = applied.putObject("status").putArray("resourceClaimStatuses");
        names.forEach((claim, object) -> statuses.addObject().put("name", claim).put("resourceClaimName", object));
        ApiErrors.ignoreNotFound(() -> context.client().apply(
                ApiPath.of(Resources.PODS).in(pod.namespace()).named(pod.name()).sub("status"), MANAGER, true,
                applied));
    }

    private static ApiPath path(ObjectKey claim) {
        return ApiPath.of(CLAIMS).in(claim.namespace()).named(claim.name());
    }

    /**
     * Adds a pod to a claim's {@code reservedFor}. The scheduler does that for the pods that it binds; this covers pods
     * created with a {@code nodeName}.
     */
    private void reserve(ClaimingPod pod, ObjectKey key) {
        ClaimState known = claims.get(key);
        if (known == null || !known.needs(pod)) {
            return;
        }
        ApiErrors.ignoreNotFound(() -> {
            ObjectNode claim = context.client().get(path(key));
            if (ClaimState.of(claim).needs(pod)) {
                claim.withObject("status").withArray("reservedFor").addObject().put("resource", "pods")
                        .put("name", pod.reference().name()).put("uid", pod.uid());
                context.client().update(path(key).sub("status"), claim);
            }
        });
    }

    private void reconcileClaim(ObjectKey key) {
        ClaimState known = claims.get(key);
        if (known == null) {
            return;
        }
        List<ClaimState.User> gone = known.users().stream().filter(user -> isGone(key.namespace(), user)).toList();
        boolean unused = gone.size() == known.users().size();
        if (!gone.isEmpty() || unused && known.terminating() && known.protectedByFinalizer()) {
            ApiErrors.ignoreNotFound(() -> release(key, gone::contains));
        }
        ClaimingPod owner = known.podName().isEmpty() ? null : pod(new ObjectKey(key.namespace(), known.podName()));
        if (unused && !known.terminating() && owner != null && (owner.done() || !owner.uid().equals(known.podUid()))) {
            // Do not wait for the garbage collector: the finished pod may be retained for a long time.
            ApiErrors.ignoreNotFound(() -> context.client().delete(path(key), DeleteOptions.DEFAULT));
        }
    }

    private void release(ObjectKey key, Predicate<ClaimState.User> gone) {
        ObjectNode claim = context.client().get(path(key));
        if (ClaimState.release(claim, gone)) {
            claim = context.client().update(path(key).sub("status"), claim);
        }
        ClaimState now = ClaimState.of(claim);
        if (now.protectedByFinalizer() && !now.allocated() && now.users().isEmpty()) {
            ((ArrayNode) claim.path("metadata").path("finalizers"))
                    .removeIf(one -> one.asString("").equals(ClaimState.FINALIZER));
            context.client().update(path(key), claim);
        }
    }

    /**
     * Whether a consumer has finished or is gone. A pod missing from the cache may be new, so the API server is asked.
     */
    private boolean isGone(String namespace, ClaimState.User user) {
        if (!user.pod()) {
            return false;
        }
        ClaimingPod pod = pod(new ObjectKey(namespace, user.name()));
        if (pod != null) {
            return pod.done() || !pod.uid().equals(user.uid());
        }
        ObjectNode fresh = context.client().find(ApiPath.of(Resources.PODS).in(namespace).named(user.name()));
        return fresh == null || !fresh.path("metadata").path("uid").asString("").equals(user.uid());
    }
}
