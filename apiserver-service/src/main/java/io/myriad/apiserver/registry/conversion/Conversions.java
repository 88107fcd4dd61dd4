package io.myriad.apiserver.registry.conversion;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;

/** Conversions of built-in kinds whose stored and served versions differ. */
public final class Conversions {
    /** Kinds whose versions all have the same fields and protobuf field numbers. */
    private static final Set<String> SAME_SHAPE = Set.of("ClusterTrustBundle.certificates.k8s.io",
            "DeviceTaintRule.resource.k8s.io", "StorageVersionMigration.storagemigration.k8s.io",
            "PodCertificateRequest.certificates.k8s.io", "DeviceClass.resource.k8s.io",
            "LeaseCandidate.coordination.k8s.io", "PodGroup.scheduling.k8s.io", "Workload.scheduling.k8s.io");
    /** Group versions in which every kind has the same fields as its storage version. */
    private static final Set<String> SAME_VERSIONS = Set.of("resource.k8s.io/v1beta2",
            "admissionregistration.k8s.io/v1beta1", "admissionregistration.k8s.io/v1alpha1");

    private static final GroupVersionKind CORE_EVENT = new GroupVersionKind("", "v1", "Event");
    private static final GroupVersionKind EVENT = new GroupVersionKind("events.k8s.io", "v1", "Event");
    private static final GroupVersionKind AUTOSCALER_V2 = new GroupVersionKind("autoscaling", "v2",
            "HorizontalPodAutoscaler");
    private static final GroupVersionKind AUTOSCALER_V1 = new GroupVersionKind("autoscaling", "v1",
            "HorizontalPodAutoscaler");

    private static final GroupVersionKind STATEFUL_SET = new GroupVersionKind("apps", "v1", "StatefulSet");

    private record Pair(GroupVersionKind stored, GroupVersionKind served) {}

    private static final Map<Pair, Conversion> TABLE = Map.of(new Pair(CORE_EVENT, EVENT), new EventConversion(),
            new Pair(AUTOSCALER_V2, AUTOSCALER_V1), new AutoscalerConversion(), new Pair(STATEFUL_SET, STATEFUL_SET),
            new ClaimTemplates(),
            new Pair(new GroupVersionKind("apiextensions.k8s.io", "v1beta1", "CustomResourceDefinition"),
                    new GroupVersionKind("apiextensions.k8s.io", "v1", "CustomResourceDefinition")),
            new DefinitionConversion(), devices("ResourceClaim"), new DeviceConversion(),
            devices("ResourceClaimTemplate"), new DeviceConversion(), devices("ResourceSlice"), new DeviceConversion());

    private Conversions() {}

    private static Pair devices(String kind) {
        return new Pair(new GroupVersionKind("resource.k8s.io", "v1", kind),
                new GroupVersionKind("resource.k8s.io", "v1beta1", kind));
    }

    /** Returns the conversion between two versions, or null where there is none. */
    public static @Nullable Conversion between(GroupVersionKind stored, GroupVersionKind served) {
        return TABLE.get(new Pair(stored, served));
    }

    /** Whether two versions of a kind have the same fields. */
    public static boolean sameShape(GroupVersionKind stored, GroupVersionKind served) {
        return stored.group().equals(served.group()) && stored.kind().equals(served.kind())
                && (SAME_SHAPE.contains(served.kind() + "." + served.group())
                        || SAME_VERSIONS.contains(served.apiVersion()));
    }

    /** Renames a field if it is present. */
    static void rename(ObjectNode object, String from, String to) {
        JsonNode value = object.remove(from);
        if (value != null) {
            object.set(to, value);
        }
    }
}
