package io.myriad.hollow.preflight;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a kubelet finds wrong with a pod before it looks at the containers.
 *
 * @param obstacles in the order in which a kubelet meets them
 * @param dnsWarnings what the kubelet omits from the pod's DNS configuration
 */
public record PodChecks(List<Obstacle> obstacles, List<String> dnsWarnings) {
    public static final PodChecks PASSED = new PodChecks(List.of(), List.of());
    private static final Pattern VERSION = Pattern.compile("v?1\\.([0-9]{1,4})");

    /**
     * What keeps a pod in ContainerCreating.
     *
     * @param reason the reason of the event
     * @param sinceMinor the first minor version of Kubernetes whose kubelet refuses the pod
     */
    public record Obstacle(String reason, Refusal refusal, int sinceMinor) {
        static Obstacle ofVolume(String message, int sinceMinor) {
            return new Obstacle("FailedMount", Refusal.ofConfiguration(message), sinceMinor);
        }

        static Obstacle ofSandbox(String problem) {
            return new Obstacle("FailedCreatePodSandBox",
                    new Refusal(Refusal.Stage.RUNTIME, "Failed to create pod sandbox: " + problem), 0);
        }
    }

    /** Checks the spec of a pod. */
    public static PodChecks of(String namespace, JsonNode spec) {
        PodLayout pod = new PodLayout(spec);
        return new PodChecks(Stream.concat(new VolumeChecks(pod).obstacles(), SandboxChecks.obstacles(pod)).toList(),
                PodDns.warnings(namespace, spec));
    }

    /** Returns the first obstacle on a Node that reports the given version, or null. Imported Nodes may be old. */
    public @Nullable Obstacle obstacle(String kubeletVersion) {
        if (obstacles.isEmpty()) {
            return null;
        }
        Matcher version = VERSION.matcher(kubeletVersion);
        int minor = version.lookingAt() ? Integer.parseInt(version.group(1)) : Integer.MAX_VALUE;
        return obstacles.stream().filter(obstacle -> obstacle.sinceMinor <= minor).findFirst().orElse(null);
    }
}
