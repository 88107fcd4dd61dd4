package io.myriad.controller.resourcequota;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.quota.ObjectUsage;
import io.myriad.api.quota.QuotaScopes;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Quantity;
import io.myriad.api.value.Timestamps;

/** Accumulates the usage of a quota's objects. Each instance is used for one recalculation. Not thread-safe. */
final class Usage {
    private static final String COUNT = "count/";
    private static final Set<String> PLAIN_COUNTS = Set.of("pods", "configmaps", "secrets", "resourcequotas",
            "replicationcontrollers", "persistentvolumeclaims");

    private final JsonNode spec;
    private final Instant now;
    private final Map<String, Quantity> used = new TreeMap<>();
    /** The previous {@code status.used} by resource that could not be counted. */
    private final Map<String, JsonNode> uncounted = new TreeMap<>();

    /** @param spec the quota's {@code spec} */
    Usage(JsonNode spec, Instant now) {
        this.spec = spec;
        this.now = now;
    }

    /** Returns the resources whose objects a quota counts, such as {@code pods} or {@code deployments.apps}. */
    static Set<String> counted(JsonNode spec) {
        Set<String> resources = new TreeSet<>();
        for (String name : spec.path("hard").propertyNames()) {
            resources.add(resource(name));
        }
        return resources;
    }

    private static String resource(String name) {
        if (name.startsWith(COUNT)) {
            return name.substring(COUNT.length());
        }
        if (PLAIN_COUNTS.contains(name)) {
            return name;
        }
        if (name.equals("services") || name.startsWith("services.")) {
            return "services";
        }
        return name.equals("requests.storage") || name.contains(".storageclass.storage.k8s.io/")
                ? "persistentvolumeclaims"
                : "pods";
    }

    /** Adds an object's usage if it matches the quota's scopes. */
    void add(String groupResource, JsonNode object) {
        add(groupResource, object, 1);
    }

    /** Adds the usage of a number of pods that are alike. */
    void add(PodTally.Group group, int pods) {
        add("pods", group.pod(), pods);
    }

    private void add(String groupResource, JsonNode object, int objects) {
        if (QuotaScopes.match(spec, groupResource, object)) {
            boolean stuck = groupResource.equals("pods") && isPastGracePeriod(object.path("metadata"));
            ObjectUsage.of(groupResource, object).forEach((name, amount) -> {
                if (!stuck || name.startsWith(COUNT)) {
                    used.merge(name, times(amount, objects), Quantity::plus);
                }
            });
        }
    }

    /** Multiplies by doubling, so that the result has the format and precision of a sum. */
    private static Quantity times(Quantity amount, int factor) {
        if (factor == 1) {
            return amount;
        }
        Quantity half = times(amount, factor / 2);
        return factor % 2 == 0 ? half.plus(half) : half.plus(half).plus(amount);
    }

    /** A pod that stays terminating, as on a lost node, must not keep its replacement from being created. */
    private boolean isPastGracePeriod(JsonNode metadata) {
        return metadata.hasNonNull("deletionTimestamp") && metadata.hasNonNull("deletionGracePeriodSeconds")
                && now.isAfter(Timestamps.parse(metadata.path("deletionTimestamp").asString())
                        .plusSeconds(Timestamps.boundedSeconds(metadata.path("deletionGracePeriodSeconds").asLong())));
    }

    /** Keeps the previous amounts of a resource. Without one its usage stays unknown, and admission rejects additions. */
    void keep(String groupResource, JsonNode previous) {
        uncounted.put(groupResource, previous);
    }

    /** Returns the quota's computed status. */
    ObjectNode status() {
        ObjectNode status = JsonNodes.FACTORY.objectNode();
        JsonNode hard = spec.path("hard");
        if (hard.isEmpty()) {
            return status;
        }
        status.set("hard", hard.deepCopy());
        ObjectNode shown = status.putObject("used");
        for (String name : hard.propertyNames()) {
            JsonNode previous = uncounted.get(resource(name));
            if (previous == null) {
                shown.put(name, used.getOrDefault(name, Quantity.ZERO).toString());
            } else if (previous.has(name)) {
                shown.set(name, previous.get(name));
            }
        }
        return status;
    }

    /** Whether a quota's status has the same amounts as the computed one. */
    static boolean same(JsonNode status, ObjectNode counted) {
        return sameAmounts(status.path("hard"), counted.path("hard"))
                && sameAmounts(status.path("used"), counted.path("used"));
    }

    private static boolean sameAmounts(JsonNode one, JsonNode other) {
        return one.size() == other.size() && one.propertyStream().allMatch(amount -> other.has(amount.getKey())
                && quantity(amount.getValue()).equals(quantity(other.path(amount.getKey()))));
    }

    private static Quantity quantity(JsonNode amount) {
        return Quantity.parse(amount.asString());
    }
}
