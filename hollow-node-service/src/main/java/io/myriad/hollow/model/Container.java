package io.myriad.hollow.model;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.command.ContainerOutcome.Handler;
import io.myriad.hollow.preflight.ContainerChecks;

/**
 * A container of a pod.
 *
 * @param restart when it is restarted
 * @param resources its requests and limits
 * @param restartOnResize the resources whose resize requires a restart
 * @param probes its probes, at most one of each kind
 * @param hooks its lifecycle hooks
 * @param launch what decides whether it can be created
 * @param volumeMounts the {@code volumeMounts} field of its status
 * @param user the {@code user} field of its status on Linux
 */
public record Container(String name, Kind kind, String image, RestartRules restart, JsonNode resources,
        List<String> restartOnResize, List<Probe> probes, List<Hook> hooks, Launch launch, JsonNode volumeMounts,
        JsonNode user) {
    /** The role of a container in its pod. */
    public enum Kind {
        INIT("initContainers"),
        /** An init container with {@code restartPolicy: Always}. */
        SIDECAR("initContainers"),
        REGULAR("containers"),
        EPHEMERAL("ephemeralContainers");

        /** The list in a pod's spec that holds such containers. */
        public final String list;

        Kind(String list) {
            this.list = list;
        }
    }

    /**
     * The inputs for creating a container.
     *
     * @param imageProblem why the image name is invalid, or empty
     * @param neverPulls whether {@code imagePullPolicy} is {@code Never}
     * @param rootProblem how it violates {@code runAsNonRoot}, or empty
     * @param passesBySpec whether it may start before its {@link ContainerChecks} have run with all values
     * @param references the objects that its environment variables require
     * @param idles whether it runs the pause image, whose entrypoint never exits
     * @param interactive whether its stdin is open
     */
    public record Launch(String imageProblem, boolean neverPulls, String rootProblem, boolean passesBySpec,
            List<Reference> references,
            boolean idles, boolean interactive) {}

    /** Returns the probe of the given kind, or null if there is none. */
    public @Nullable Probe probe(Probe.Kind wanted) {
        for (Probe probe : probes) {
            if (probe.kind() == wanted) {
                return probe;
            }
        }
        return null;
    }

    /** Returns the postStart or preStop hook, or null if there is none. */
    public @Nullable Hook hook(Handler wanted) {
        for (Hook hook : hooks) {
            if (hook.handler() == wanted) {
                return hook;
            }
        }
        return null;
    }

    /** Whether changing to the other container's resources requires a restart. */
    public boolean restartsForResizeTo(Container other) {
        return restartOnResize.stream().anyMatch(resource -> Stream.of("requests", "limits").anyMatch(
                list -> !resources.path(list).path(resource).equals(other.resources.path(list).path(resource))));
    }

    Container withResources(JsonNode other) {
        return new Container(name, kind, image, restart, other, restartOnResize, probes, hooks, launch, volumeMounts,
                user);
    }
}
