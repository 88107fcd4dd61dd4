package io.myriad.apiserver.kind.core.pod;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.TreeComparison;

/** Sets the {@code appArmorProfile} fields of a new pod's containers from the deprecated annotations. */
final class AppArmorProfiles {
    private static final String LOCALHOST = "localhost/";
    private static final int PATH_LIMIT = 4095;

    private AppArmorProfiles() {}

    static void fromAnnotations(ObjectNode pod) {
        JsonNode spec = pod.path("spec");
        if (spec.path("os").path("name").stringValue("").equals("windows")) {
            return;
        }
        JsonNode ofPod = spec.path("securityContext").path("appArmorProfile");
        for (String list : new String[]{"initContainers", "containers", "ephemeralContainers"}) {
            for (JsonNode container : spec.path(list)) {
                String annotation = PodAnnotationValidation.APP_ARMOR_PREFIX + container.path("name").stringValue("");
                ObjectNode profile = profile(
                        pod.path("metadata").path("annotations").path(annotation).stringValue(""));
                if (profile != null && !container.path("securityContext").hasNonNull("appArmorProfile")
                        && !TreeComparison.same(profile, ofPod)) {
                    Defaults.object((ObjectNode) container, "securityContext").set("appArmorProfile", profile);
                }
            }
        }
    }

    /** Whether an annotation value is equivalent to this profile. */
    static boolean means(JsonNode annotation, JsonNode profile) {
        ObjectNode meant = profile(annotation.stringValue(""));
        return meant != null && TreeComparison.same(meant, profile);
    }

    /** Converts an annotation value to a profile; null if it is invalid. */
    private static @Nullable ObjectNode profile(String annotation) {
        ObjectNode profile = JsonNodes.FACTORY.objectNode();
        if (annotation.startsWith(LOCALHOST)) {
            String path = annotation.substring(LOCALHOST.length());
            return path.isEmpty() || !path.equals(path.strip()) || path.length() > PATH_LIMIT
                    ? null
                    : profile.put("type", "Localhost").put("localhostProfile", path);
        }
        return switch (annotation) {
            case "unconfined" -> profile.put("type", "Unconfined");
            case "runtime/default" -> profile.put("type", "RuntimeDefault");
            default -> null;
        };
    }
}
