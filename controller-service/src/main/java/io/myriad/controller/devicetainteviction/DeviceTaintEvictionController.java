package io.myriad.controller.devicetainteviction;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Counter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.api.version.Feature;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.Selection;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.devicetainteviction.AllocatedClaim.Eviction;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.Disruption;
import io.myriad.model.taint.Taint;

/** Deletes pods whose devices have a NoExecute taint that their claims do not tolerate. */
public final class DeviceTaintEvictionController implements LoopController {
    private static final GroupVersionResource CLAIMS = resource("resourceclaims");
    private static final GroupVersionResource SLICES = resource("resourceslices");
    private static final GroupVersionResource RULES = resource("devicetaintrules");
    private static final Duration REPORT_PERIOD = Duration.ofSeconds(10);
    private static final int PAGE = 500;
    private static final Disruption DISRUPTION = new Disruption("DeletionByDeviceTaintManager",
            "Device Taint manager: deleting due to NoExecute taint");

    /** A work queue key: a pod, or a DeviceTaintRule whose condition needs an update. */
    private record Work(boolean pod, ObjectKey key) {}

    private final ControllerContext context;
    private final EventRecorder events;
    private final Counter deletions;
    private final Informer<Pod> pods;
    private final Informer<AllocatedClaim> claims;
    private final Informer<PoolSlice> slices;
    /** Null if DeviceTaintRules are disabled. */
    private final @Nullable Informer<TaintRule> rules;
    private final ControlLoop<Work> loop;
    private final Set<ObjectKey> scheduled = ConcurrentHashMap.newKeySet();
    /** The number of pods evicted by each rule, by rule UID. */
    private final Map<String, Integer> evicted = new ConcurrentHashMap<>();

    /** @param workers the number of pods and rules synced concurrently */
    public DeviceTaintEvictionController(int workers, ControllerContext context) {
        this.context = context;
        this.events = context.recorder(context.name());
        this.deletions = Counter.builder("device_taint_eviction_controller_pod_deletions").register(context.registry());
        this.pods = context.informers().pods();
        this.claims = context.informers().own(InformerSpec.of(CLAIMS, AllocatedClaim::read)
                .indexed(AllocatedClaim.BY_POD, AllocatedClaim.BY_POOL));
        this.slices = context.informers()
                .own(InformerSpec.of(SLICES, object -> PoolSlice.of(object.tree())).indexed(PoolSlice.BY_POOL));
        this.rules = context.serves(Feature.DRA_DEVICE_TAINT_RULES, RULES)
                ? context.informers().own(InformerSpec.of(RULES, object -> TaintRule.of(object.tree())))
                : null;
        this.loop = new ControlLoop<>(context, workers,
                () -> Stream.concat(rules().stream().map(rule -> new Work(false, ObjectKey.of(rule.name()))),
                        claims.indexKeys(AllocatedClaim.BY_POD).stream().map(DeviceTaintEvictionController::pod))
                        .toList(),
                this::reconcile);
        pods.addHandler(new PodHandler());
        claims.addHandler(new ClaimHandler());
        slices.addHandler(new SliceHandler());
        if (rules != null) {
            rules.addHandler(new RuleHandler());
        }
    }

    private Collection<TaintRule> rules() {
        return rules == null ? List.of() : rules.values();
    }

    private static GroupVersionResource resource(String name) {
        return new GroupVersionResource("resource.k8s.io", "v1", name);
    }

    private static Work pod(String key) {
        int slash = key.indexOf('/');
        return new Work(true, new ObjectKey(key.substring(0, slash), key.substring(slash + 1)));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private final class PodHandler implements InformerHandler<Pod> {
        @Override
        public void updated(ObjectKey key, Pod before, Pod now) {
            if (!before.nodeName().equals(now.nodeName())
                    && !claims.byIndex(AllocatedClaim.BY_POD, key.toString()).isEmpty()) {
                loop.enqueue(new Work(true, key));
            }
        }
    }

    private final class ClaimHandler implements InformerHandler<AllocatedClaim> {
        @Override
        public void added(ObjectKey key, AllocatedClaim now, boolean initial) {
            deleted(key, now);
        }

        @Override
        public void updated(ObjectKey key, AllocatedClaim before, AllocatedClaim now) {
            deleted(key, before);
            deleted(key, now);
        }

        @Override
        public void deleted(ObjectKey key, AllocatedClaim last) {
            last.pods().forEach(pod -> loop.enqueue(new Work(true, new ObjectKey(key.namespace(), pod.name()))));
        }
    }

    private final class SliceHandler implements InformerHandler<PoolSlice> {
        @Override
        public void added(ObjectKey key, PoolSlice now, boolean initial) {
            wake(now);
        }

        @Override
        public void updated(ObjectKey key, PoolSlice before, PoolSlice now) {
            if (!before.taints().equals(now.taints()) || before.generation() != now.generation()) {
                wake(now);
            }
        }

        @Override
        public void deleted(ObjectKey key, PoolSlice last) {
            wake(last);
        }

        private void wake(PoolSlice slice) {
            // A new pool generation may make the pool's other slices obsolete.
            if (slices.byIndex(PoolSlice.BY_POOL, slice.pool()).stream().anyMatch(one -> !one.taints().isEmpty())
                    || !slice.taints().isEmpty() || !scheduled.isEmpty()) {
                wakePods(claims.byIndex(AllocatedClaim.BY_POOL, slice.pool()));
            }
        }
    }

    private final class RuleHandler implements InformerHandler<TaintRule> {
        @Override
        public void added(ObjectKey key, TaintRule now, boolean initial) {
            loop.enqueue(new Work(false, key));
            wakePods(claims.values());
        }

        @Override
        public void updated(ObjectKey key, TaintRule before, TaintRule now) {
            if (before.generation() != now.generation()) {
                added(key, now, false);
            }
        }

        @Override
        public void deleted(ObjectKey key, TaintRule last) {
            evicted.remove(last.uid());
            wakePods(claims.values());
        }
    }

    private void wakePods(Collection<AllocatedClaim> changed) {
        Set<String> users = new HashSet<>();
        changed.forEach(claim -> claim.pods().forEach(pod -> users.add(pod.uid())));
        claims.indexKeys(AllocatedClaim.BY_POD).stream().map(DeviceTaintEvictionController::pod).filter(work -> {
            Pod pod = pods.get(work.key);
            return pod != null && users.contains(pod.meta().uid());
        }).forEach(loop::enqueue);
    }

    private Requeue reconcile(Work work) {
        return work.pod ? reconcilePod(work.key) : reconcileRule(work.key);
    }

    private Requeue reconcilePod(ObjectKey key) {
        Pod pod = pods.get(key);
        if (pod == null || pod.meta().terminating()) {
            scheduled.remove(key);
            return Requeue.NONE;
        }
        Eviction eviction = eviction(pod, key, rules().stream().filter(TaintRule::evicts).toList());
        if (eviction == null) {
            if (scheduled.remove(key)) {
                record(pod, "Cancelling deletion");
            }
            return Requeue.NONE;
        }
        Instant now = context.clock().instant();
        if (eviction.when().isAfter(now)) {
            scheduled.add(key);
            return Requeue.after(Math.max(1, Duration.between(now, eviction.when()).toMillis()));
        }
        record(pod, "Marking for deletion");
        DISRUPTION.evict(pod, context.client(), now);
        scheduled.remove(key);
        deletions.increment();
        for (TaintRule rule : rules()) {
            if (eviction.rules().contains(rule.uid())) {
                evicted.merge(rule.uid(), 1, Integer::sum);
                loop.enqueueAfter(new Work(false, ObjectKey.of(rule.name())), REPORT_PERIOD.toMillis());
            }
        }
        return Requeue.NONE;
    }

    private @Nullable Eviction eviction(Pod pod, ObjectKey key, Collection<TaintRule> evicting) {
        Eviction eviction = null;
        if (!pod.nodeName().isEmpty()) {
            for (AllocatedClaim claim : claims.byIndex(AllocatedClaim.BY_POD, key.toString())) {
                Eviction one = claim.pods().stream().anyMatch(user -> user.uid().equals(pod.meta().uid()))
                        ? claim.eviction(device -> PoolSlice.taints(slices.byIndex(PoolSlice.BY_POOL, device.pool()),
                                device.name()), evicting)
                        : null;
                eviction = one == null ? eviction : one.and(eviction);
            }
        }
        return eviction;
    }

    private void record(Pod pod, String what) {
        events.record(Event.normal(pod.reference(), "DeviceTaintManagerEviction", what));
    }

    private Requeue reconcileRule(ObjectKey key) {
        TaintRule rule = rules == null ? null : rules.get(key);
        if (rule == null) {
            return Requeue.NONE;
        }
        Instant now = context.clock().instant();
        if (rule.reported() != null && now.isBefore(rule.reported().plus(REPORT_PERIOD))) {
            return Requeue.after(Math.max(1, Duration.between(now, rule.reported().plus(REPORT_PERIOD)).toMillis()));
        }
        RuleReport report = report(rule);
        ObjectNode applied = JsonNodes.FACTORY.objectNode().put("apiVersion", RULES.apiVersion()).put("kind",
                "DeviceTaintRule");
        applied.putObject("metadata").put("name", rule.name()).put("uid", rule.uid());
        applied.putObject("status").putArray("conditions").addObject().put("type", TaintRule.CONDITION)
                .put("status", report.inProgress() ? "True" : "False").put("reason", report.reason())
                .put("message", report.message()).put("observedGeneration", rule.generation())
                .put("lastTransitionTime", Timestamps.format(now));
        ApiErrors.ignoreNotFound(() -> context.client().apply(ApiPath.of(RULES).named(rule.name()).sub("status"),
                context.name(), true, applied));
        return report.inProgress() ? Requeue.after(REPORT_PERIOD.toMillis()) : Requeue.NONE;
    }

    private RuleReport report(TaintRule rule) {
        Taint.Effect effect = rule.taint().effect();
        boolean simulated = effect == Taint.Effect.NONE;
        int affected = 0;
        Set<String> namespaces = new HashSet<>();
        if (simulated || rule.evicts()) {
            for (String user : claims.indexKeys(AllocatedClaim.BY_POD)) {
                ObjectKey key = pod(user).key;
                Pod pod = pods.get(key);
                if (pod != null && !pod.meta().terminating()
                        && eviction(pod, key, List.of(rule.evicting())) instanceof Eviction eviction
                        && eviction.rules().contains(rule.uid())) {
                    affected++;
                    namespaces.add(key.namespace());
                }
            }
        }
        int allocated = simulated
                ? (int) claims.values().stream().flatMap(claim -> claim.devices().stream()).filter(rule::selects)
                        .count()
                : 0;
        return RuleReport.of(effect, affected, namespaces.size(), evicted.getOrDefault(rule.uid(), 0),
                simulated ? published(rule) : 0, allocated);
    }

    /** Counts the published devices that a rule selects. Lists them from the API server, since few rules need this. */
    private int published(TaintRule rule) {
        int count = 0;
        String next = "";
        do {
            ListPage page = context.client().list(ApiPath.of(SLICES), Selection.ALL, PAGE, next);
            count += (int) page.items().stream().flatMap(slice -> {
                String pool = PoolSlice.of(slice.tree()).pool();
                return slice.tree().path("spec").path("devices").valueStream().map(
                        device -> new AllocatedClaim.Device(pool, device.path("name").asString(""), List.of()));
            }).filter(rule::selects).count();
            next = page.continueToken();
        } while (!next.isEmpty());
        return count;
    }
}
