package io.myriad.apiserver.admission.plugin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.quota.ObjectUsage;
import io.myriad.api.quota.QuotaScopes;
import io.myriad.api.value.Quantity;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.IndexedInformer;

/**
 * Rejects requests that would exceed a ResourceQuota of their namespace, and adds the others to the quota's status.
 * Usage is released by the quota controller, so it can temporarily be too high, but never too low. Writes to a
 * namespace with quotas are serialized.
 */
final class ResourceQuota implements AdmissionPlugin {
    private static final int LOCKS = 64;
    /** The maximum number of attempts when quota status updates conflict. */
    private static final int MAX_ATTEMPTS = 16;
    /** Resources that every container must specify if a quota tracks them. */
    private static final Set<String> COMPUTE = Set.of("cpu", "memory", "requests.cpu", "requests.memory",
            "limits.cpu", "limits.memory");

    /** Resources ignored by quotas: namespaces, events, and reviews, which are not persisted. */
    private static final Set<String> IGNORED_RESOURCES = Set.of("namespaces", "events", "events.events.k8s.io",
            "localsubjectaccessreviews.authorization.k8s.io");

    private final IndexedInformer<QuotaAccessor.Quota> quotas;
    private final QuotaAccessor counter;
    private final LimitedResources limited;
    private final ReentrantLock[] locks = new ReentrantLock[LOCKS];

    /**
     * @param quotas the ResourceQuotas, indexed by namespace
     * @param counter updates the usage in their status
     * @param limited the resources that require a covering quota
     */
    ResourceQuota(IndexedInformer<QuotaAccessor.Quota> quotas, QuotaAccessor counter, LimitedResources limited) {
        this.quotas = quotas;
        this.counter = counter;
        this.limited = limited;
        for (int i = 0; i < LOCKS; i++) {
            locks[i] = new ReentrantLock();
        }
    }

    @Override
    public String name() {
        return "ResourceQuota";
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null || attributes.namespace().isEmpty() || !counts(attributes)) {
            return;
        }
        List<QuotaAccessor.Quota> applying = quotas.byIndex(attributes.namespace());
        if (applying.isEmpty() && limited.limits().isEmpty()) {
            return;
        }
        ReentrantLock lock = locks[Math.floorMod(attributes.namespace().hashCode(), LOCKS)];
        lock.lock();
        try {
            charge(attributes, object, applying);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether the request can increase usage: a create, or an update that can resize an object or change a pod's scope.
     */
    private static boolean counts(Attributes attributes) {
        String resource = attributes.resource().groupResource();
        return switch (attributes.operation()) {
            case CREATE -> attributes.subresource().isEmpty() && !IGNORED_RESOURCES.contains(resource);
            case UPDATE -> attributes.subresource().equals("resize") || attributes.subresource().isEmpty()
                    && (ObjectUsage.isMeasured(resource)
                            || resource.equals("pods")
                                    && isTerminating(attributes.object()) != isTerminating(attributes.oldObject()));
            case DELETE, CONNECT -> false;
        };
    }

    private static boolean isTerminating(@Nullable ObjectNode pod) {
        return pod != null && QuotaScopes.isTerminating(pod.path("spec"));
    }

    private void charge(Attributes attributes, ObjectNode object, List<QuotaAccessor.Quota> applying) {
        String resource = attributes.resource().groupResource();
        Map<String, Quantity> usage = ObjectUsage.of(resource, object);
        ObjectNode old = attributes.oldObject();
        Map<String, Quantity> growth = old == null ? usage : growth(usage, ObjectUsage.of(resource, old));
        // A quota whose scope the object newly enters is charged the full usage, not just the delta.
        Function<QuotaAccessor.Quota, Map<String, Quantity>> charged = quota -> old != null
                && QuotaScopes.match(quota.object().path("spec"), resource, old) ? growth : usage;
        List<QuotaAccessor.Quota> fitting = new ArrayList<>();
        for (QuotaAccessor.Quota quota : applying) {
            if (QuotaScopes.match(quota.object().path("spec"), resource, object)) {
                fitting.add(quota);
            }
        }
        String missing = fitting.stream().map(charged).anyMatch(amounts -> !amounts.isEmpty())
                || fitting.isEmpty() && !growth.isEmpty()
                        ? limited.missing(resource, object, usage,
                                fitting.stream().map(QuotaAccessor.Quota::object).toList())
                        : "";
        if (!missing.isEmpty()) {
            throw attributes.forbidden(missing);
        }
        // Check all quotas before charging any, so that a rejection leaves their usage unchanged.
        for (QuotaAccessor.Quota quota : fitting) {
            // The cached quota may be stale. A write detects that by a conflict; a dry run must read from the store.
            QuotaAccessor.Quota now = attributes.dryRun() ? counter.reread(quota) : counter.latest(quota);
            if (now != null) {
                check(attributes, object, now, charged.apply(quota));
            }
        }
        if (attributes.dryRun()) {
            return;
        }
        for (QuotaAccessor.Quota quota : fitting) {
            write(attributes, object, counter.latest(quota), charged.apply(quota));
        }
    }

    /** Returns the increase in usage. Decreases are left to the quota controller, after the write has succeeded. */
    private static Map<String, Quantity> growth(Map<String, Quantity> now, Map<String, Quantity> before) {
        Map<String, Quantity> result = new TreeMap<>(now);
        before.forEach((name, amount) -> result.merge(name, amount.negated(), Quantity::plus));
        result.values().removeIf(amount -> amount.signum() <= 0);
        return result;
    }

    private void write(Attributes attributes, ObjectNode object, QuotaAccessor.Quota quota,
            Map<String, Quantity> usage) {
        QuotaAccessor.Quota current = quota;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Map<String, Quantity> added = check(attributes, object, current, usage);
            if (added.isEmpty() || counter.add(current, added)) {
                return;
            }
            QuotaAccessor.Quota again = counter.reread(current);
            if (again == null) {
                return;
            }
            current = again;
        }
        throw new StatusException(Status.conflict("resourcequotas", quota.name(),
                "too many concurrent updates, try again"));
    }

    /** Returns the usage to charge to the quota, or throws if that would exceed it. */
    private static Map<String, Quantity> check(Attributes attributes, ObjectNode object, QuotaAccessor.Quota quota,
            Map<String, Quantity> usage) {
        JsonNode status = quota.object().path("status");
        Map<String, Quantity> added = new TreeMap<>();
        List<String> exceeded = new ArrayList<>();
        Set<String> unknown = new TreeSet<>();
        boolean pod = attributes.resource().groupResource().equals("pods");
        if (pod) {
            requireCompute(attributes, object, quota.name(), status.path("hard"));
        }
        status.path("hard").forEachEntry((name, hard) -> {
            Quantity wanted = usage.get(name);
            if (wanted == null || wanted.isZero()) {
                return;
            }
            if (!status.path("used").has(name)) {
                unknown.add(name);
                return;
            }
            added.put(name, wanted);
            Quantity used = Quantity.parse(status.path("used").path(name).asString());
            Quantity limit = Quantity.parse(hard.asString());
            if (used.plus(wanted).compareTo(limit) > 0) {
                exceeded.add(name);
            }
        });
        if (!unknown.isEmpty()) {
            throw attributes.forbidden("status unknown for quota: " + quota.name() + ", resources: "
                    + String.join(",", unknown));
        }
        if (!exceeded.isEmpty()) {
            throw attributes.forbidden("exceeded quota: " + quota.name() + ", requested: "
                    + shown(exceeded, name -> String.valueOf(usage.get(name))) + ", used: "
                    + shown(exceeded, name -> status.path("used").path(name).asString()) + ", limited: "
                    + shown(exceeded, name -> status.path("hard").path(name).asString()));
        }
        return added;
    }

    private static void requireCompute(Attributes attributes, ObjectNode pod, String quota, JsonNode hard) {
        List<String> missing = new ArrayList<>();
        for (String name : hard.propertyNames()) {
            if (COMPUTE.contains(name)) {
                List<String> containers = lacking(pod.path("spec"), name);
                if (!containers.isEmpty()) {
                    missing.add(name + " for: " + String.join(",", containers));
                }
            }
        }
        if (!missing.isEmpty()) {
            throw attributes.forbidden("failed quota: " + quota + ": must specify " + String.join("; ", missing));
        }
    }

    private static List<String> lacking(JsonNode spec, String name) {
        String list = name.startsWith("limits.") ? "limits" : "requests";
        String resource = name.substring(name.indexOf('.') + 1);
        if (spec.path("resources").path(list).has(resource)) {
            return List.of();
        }
        Set<String> lacking = new TreeSet<>();
        for (String containers : new String[]{"containers", "initContainers"}) {
            for (JsonNode container : spec.path(containers)) {
                if (!container.path("resources").path(list).has(resource)) {
                    lacking.add(container.path("name").asString(""));
                }
            }
        }
        return List.copyOf(lacking);
    }

    private interface Text {
        String of(String name);
    }

    private static String shown(List<String> names, Text text) {
        return String.join(",", names.stream().map(name -> name + "=" + text.of(name)).toList());
    }
}
