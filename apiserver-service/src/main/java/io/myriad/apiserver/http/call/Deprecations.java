package io.myriad.apiserver.http.call;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Resource;
import io.myriad.api.version.KubernetesVersion;

/** The deprecated resources, and the warnings sent with every response for them. */
public final class Deprecations {
    private static final Map<GroupVersionResource, String> TEXTS = Map.of(
            new GroupVersionResource("", "v1", "endpoints"),
            "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
            new GroupVersionResource("", "v1", "componentstatuses"), "v1 ComponentStatus is deprecated in v1.19+");

    /** The minor release in which each of the disabled-by-default versions was deprecated. */
    private static final Map<String, Integer> VERSIONS = Map.of("admissionregistration.k8s.io/v1alpha1", 35,
            "admissionregistration.k8s.io/v1beta1", 37, "certificates.k8s.io/v1beta1", 37,
            "coordination.k8s.io/v1alpha2", 35, "coordination.k8s.io/v1beta1", 36, "resource.k8s.io/v1alpha3", 36,
            "resource.k8s.io/v1beta1", 35, "resource.k8s.io/v1beta2", 36, "storagemigration.k8s.io/v1beta1", 37);
    /** The first minor release whose deprecation warnings name a replacement version. */
    private static final int NAMES_REPLACEMENT = 37;
    private static final int RELEASES_UNTIL_REMOVAL = 3;
    /** Resources that are newer than the rest of their version and not deprecated yet. */
    private static final Set<GroupVersionResource> NOT_DEPRECATED = Set.of(
            new GroupVersionResource("resource.k8s.io", "v1beta2", "devicetaintrules"),
            new GroupVersionResource("resource.k8s.io", "v1alpha3", "resourcepoolstatusrequests"));

    private Deprecations() {}

    /** Adds a warning to the response if the resource is deprecated. */
    public static void warn(HttpCall call, Resource resource, KubernetesVersion version) {
        String text = text(resource, version);
        if (text != null) {
            call.warnings().accept(text);
        }
    }

    /**
     * Returns the release that removes a deprecated resource, or empty if none is planned; null if it is not
     * deprecated.
     */
    public static @Nullable String removed(Resource resource, KubernetesVersion version) {
        if (text(resource, version) == null) {
            return null;
        }
        Integer release = VERSIONS.get(resource.name().apiVersion());
        return release == null ? "" : "1." + (release + RELEASES_UNTIL_REMOVAL);
    }

    static @Nullable String text(Resource resource, KubernetesVersion version) {
        GroupVersionResource name = resource.name();
        if (resource.level() == Resource.Level.STABLE || NOT_DEPRECATED.contains(name)) {
            return TEXTS.get(name);
        }
        Integer release = VERSIONS.get(name.apiVersion());
        if (release == null || release > version.minor()) {
            return null;
        }
        String kind = resource.kind().kind();
        return name.apiVersion() + " " + kind + " is deprecated in v1." + release + "+, unavailable in v1."
                + (release + RELEASES_UNTIL_REMOVAL) + "+"
                + (release < NAMES_REPLACEMENT ? "" : "; use " + name.group() + "/v1 " + kind);
    }
}
