package io.myriad.api.quota;

import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

/** Matches objects against the scopes of a ResourceQuota. Pure and thread-safe. */
public final class QuotaScopes {
    private QuotaScopes() {}

    /**
     * Whether an object matches all scopes of a quota.
     *
     * @param quotaSpec the quota's {@code spec}
     * @param groupResource the object's resource. One scope applies to PersistentVolumeClaims, all others to pods
     * @param object the object
     */
    public static boolean match(JsonNode quotaSpec, String groupResource, JsonNode object) {
        for (JsonNode scope : quotaSpec.path("scopes")) {
            if (!holds(scope.asString(), "Exists", scope, groupResource, object)) {
                return false;
            }
        }
        for (JsonNode expression : quotaSpec.path("scopeSelector").path("matchExpressions")) {
            if (!holds(expression.path("scopeName").asString(""), expression.path("operator").asString(""),
                    expression.path("values"), groupResource, object)) {
                return false;
            }
        }
        return true;
    }

    private static boolean holds(String scope, String operator, JsonNode values, String groupResource,
            JsonNode object) {
        JsonNode spec = object.path("spec");
        if (scope.equals("VolumeAttributesClass")) {
            return groupResource.equals("persistentvolumeclaims")
                    && attributesClasses(object).stream().anyMatch(name -> selects(name, operator, values));
        }
        if (!groupResource.equals("pods")) {
            return false;
        }
        boolean bestEffort = PodResources.requests(spec).isEmpty() && PodResources.limits(spec).isEmpty();
        return switch (scope) {
            case "Terminating" -> isTerminating(spec);
            case "NotTerminating" -> !isTerminating(spec);
            case "BestEffort" -> bestEffort;
            case "NotBestEffort" -> !bestEffort;
            case "PriorityClass" -> selects(spec.path("priorityClassName").asString(""), operator, values);
            case "CrossNamespacePodAffinity" -> crossesNamespaces(spec.path("affinity"));
            default -> false;
        };
    }

    /** Whether a pod is in the scope {@code Terminating}. This is the only scope of a pod that an update can change. */
    public static boolean isTerminating(JsonNode podSpec) {
        return podSpec.path("activeDeadlineSeconds").longValue(-1) >= 0;
    }

    /**
     * Returns the VolumeAttributesClasses of a claim: both the old and the new one while its volume is being modified,
     * or the empty name if it has none.
     */
    private static List<String> attributesClasses(JsonNode claim) {
        JsonNode status = claim.path("status");
        List<String> names = Stream.of(claim.path("spec").path("volumeAttributesClassName"),
                status.path("currentVolumeAttributesClassName"),
                status.path("modifyVolumeStatus").path("targetVolumeAttributesClassName"))
                .map(name -> name.asString("")).filter(name -> !name.isEmpty()).toList();
        return names.isEmpty() ? List.of("") : names;
    }

    private static boolean selects(String name, String operator, JsonNode values) {
        boolean listed = values.valueStream().anyMatch(value -> value.asString().equals(name));
        return switch (operator) {
            case "In" -> listed;
            case "NotIn" -> !listed;
            case "Exists" -> !name.isEmpty();
            case "DoesNotExist" -> name.isEmpty();
            default -> false;
        };
    }

    /** Whether a pod's {@code spec.affinity} puts it in the scope {@code CrossNamespacePodAffinity}. */
    public static boolean crossesNamespaces(JsonNode affinity) {
        for (String kind : new String[]{"podAffinity", "podAntiAffinity"}) {
            JsonNode terms = affinity.path(kind);
            for (JsonNode term : terms.path("requiredDuringSchedulingIgnoredDuringExecution")) {
                if (crosses(term)) {
                    return true;
                }
            }
            for (JsonNode weighted : terms.path("preferredDuringSchedulingIgnoredDuringExecution")) {
                if (crosses(weighted.path("podAffinityTerm"))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean crosses(JsonNode term) {
        return !term.path("namespaces").isEmpty() || term.hasNonNull("namespaceSelector");
    }
}
