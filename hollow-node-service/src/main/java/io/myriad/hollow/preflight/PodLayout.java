package io.myriad.hollow.preflight;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The containers and volumes of a pod's spec, indexed for the checks. */
final class PodLayout {
    final JsonNode spec;
    private final Map<String, JsonNode> volumes = new HashMap<>();
    private final Map<String, Integer> mountCounts = new HashMap<>();
    private final Set<String> containerNames = new HashSet<>();

    PodLayout(JsonNode spec) {
        this.spec = spec;
        spec.path("volumes").forEach(volume -> volumes.put(volume.path("name").asString(""), volume));
        containers().forEach(container -> {
            containerNames.add(container.path("name").asString(""));
            container.path("volumeMounts")
                    .forEach(mount -> mountCounts.merge(mount.path("name").asString(""), 1, Integer::sum));
        });
    }

    /** Returns the init and regular containers. */
    Stream<JsonNode> containers() {
        return Stream.concat(spec.path("initContainers").valueStream(), spec.path("containers").valueStream());
    }

    JsonNode volume(String name) {
        return volumes.getOrDefault(name, MissingNode.getInstance());
    }

    /** Returns how often the {@link #containers} mount a volume. A kubelet ignores one that none mounts. */
    int mountCount(String volume) {
        return mountCounts.getOrDefault(volume, 0);
    }

    boolean isEphemeral(JsonNode container) {
        return !containerNames.contains(container.path("name").asString(""));
    }

    /** Returns the error for a downward API value of a container that the pod does not have, or empty. */
    String unknownContainer(JsonNode source) {
        String name = source.path("resourceFieldRef").path("containerName").asString("");
        return name.isEmpty() || containerNames.contains(name) ? "" : "container " + name + " not found";
    }

    /** Whether the pod is meant for Windows, where the checks of runc do not apply. */
    boolean isForWindows() {
        return spec.path("os").path("name").asString("").equals("windows")
                || spec.path("nodeSelector").path("kubernetes.io/os").asString("").equals("windows");
    }
}
