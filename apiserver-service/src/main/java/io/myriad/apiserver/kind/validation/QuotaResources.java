package io.myriad.apiserver.kind.validation;

import java.util.Set;

/** The resource names that a ResourceQuota supports. */
public final class QuotaResources {
    public static final Set<String> SCOPES = Set.of("Terminating", "NotTerminating", "BestEffort", "NotBestEffort",
            "PriorityClass", "CrossNamespacePodAffinity", "VolumeAttributesClass");
    private static final Set<String> COUNTS = Set.of("pods", "services", "replicationcontrollers", "resourcequotas",
            "secrets", "configmaps", "persistentvolumeclaims", "services.nodeports", "services.loadbalancers");
    private static final Set<String> AMOUNTS = Set.of("cpu", "memory", "ephemeral-storage", "requests.cpu",
            "requests.memory", "requests.storage", "requests.ephemeral-storage", "limits.cpu", "limits.memory",
            "limits.ephemeral-storage");

    private static final Set<String> OF_PODS = Set.of("cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu",
            "requests.memory");

    private QuotaResources() {}

    public static boolean isStandard(String name) {
        return COUNTS.contains(name) || AMOUNTS.contains(name) || name.startsWith("hugepages-")
                || name.startsWith("requests.hugepages-");
    }

    /** Whether a quota scope is valid for a resource name. */
    public static boolean fits(String scope, String resource) {
        return switch (scope) {
            case "Terminating", "NotTerminating", "NotBestEffort", "PriorityClass", "CrossNamespacePodAffinity" ->
                resource.equals("pods") || OF_PODS.contains(resource);
            case "BestEffort" -> resource.equals("pods");
            case "VolumeAttributesClass" -> Set.of("persistentvolumeclaims", "requests.storage").contains(resource);
            default -> true;
        };
    }

    /** Whether the resource name is an object count. */
    public static boolean isCount(String name) {
        return COUNTS.contains(name) || name.startsWith("count/");
    }
}
