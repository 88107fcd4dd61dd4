package io.myriad.hollow.server;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;
import io.myriad.hollow.command.ContainerReplay;

/**
 * One run of a container, from its start until it exits or restarts.
 *
 * @param number the container's restart count during this run
 * @param finished when it exited; null while it is running
 */
record ContainerRun(int number, Instant started, @Nullable Instant finished, int exitCode) {
    private static final List<String> SPECS = List.of("containers", "initContainers", "ephemeralContainers");
    private static final List<String> STATUSES = List.of("containerStatuses", "initContainerStatuses",
            "ephemeralContainerStatuses");

    /**
     * Returns the run whose log a kubelet serves: the current one, or else the last one.
     *
     * @param previous whether to return the run before that instead
     * @throws RequestRejectedException if there is no such run, with the kubelet's message
     */
    static ContainerRun find(JsonNode pod, String container, boolean previous) {
        String name = pod.path("metadata").path("name").asString("");
        if (spec(pod, container) == null) {
            throw new RequestRejectedException(404,
                    "container \"" + container + "\" not found in pod \"" + name + "\"");
        }
        String which = "container \"" + container + "\" in pod \"" + name + "\"";
        JsonNode status = named(pod.path("status"), STATUSES, container);
        if (status == null) {
            throw new RequestRejectedException(400, which + " is not available");
        }
        JsonNode state = status.path("state");
        JsonNode last = status.path("lastState").path("terminated");
        int count = status.path("restartCount").asInt(0);
        // The count is raised when the next run starts.
        int lastNumber = state.has("waiting") ? count : Math.max(0, count - 1);
        if (previous) {
            if (!hasRun(last)) {
                throw new RequestRejectedException(400, "previous terminated " + which + " not found");
            }
            return ended(lastNumber, last);
        }
        if (state.has("running")) {
            return new ContainerRun(count, time(state.path("running").path("startedAt")), null, 0);
        }
        if (hasRun(state.path("terminated"))) {
            return ended(count, state.path("terminated"));
        }
        if (hasRun(last)) {
            return ended(lastNumber, last);
        }
        if (state.has("terminated")) {
            throw new RequestRejectedException(400, which + " is terminated");
        }
        throw new RequestRejectedException(400, which + " is waiting to start" + reason(state.path("waiting")));
    }

    private static String reason(JsonNode waiting) {
        return switch (waiting.path("reason").asString("")) {
            case "" -> " - no logs yet";
            case "ErrImagePull" -> ": image can't be pulled";
            case "ImagePullBackOff" -> ": trying and failing to pull image";
            default -> ": " + waiting.path("reason").asString("");
        };
    }

    /** Returns the named container from the pod's spec, or null. */
    static @Nullable JsonNode spec(JsonNode pod, String container) {
        return named(pod.path("spec"), SPECS, container);
    }

    static boolean isRunning(JsonNode pod, String container) {
        JsonNode status = named(pod.path("status"), STATUSES, container);
        return status != null && status.path("state").has("running");
    }

    /** Returns this run as the pod's current status reports it, or as finished if the status no longer has it. */
    ContainerRun in(@Nullable JsonNode pod, String container, Instant now) {
        JsonNode status = pod == null ? null : named(pod.path("status"), STATUSES, container);
        if (status != null) {
            if (isRunningIn(status)) {
                return this;
            }
            for (JsonNode terminated : List.of(status.path("state").path("terminated"),
                    status.path("lastState").path("terminated"))) {
                if (hasRun(terminated) && time(terminated.path("startedAt")).equals(started)) {
                    return ended(number, terminated);
                }
            }
        }
        return new ContainerRun(number, started, now, 0);
    }

    /** Whether the pod's status reports this run as running. */
    boolean isCurrentIn(JsonNode pod, String container) {
        JsonNode status = named(pod.path("status"), STATUSES, container);
        return status != null && isRunningIn(status);
    }

    private boolean isRunningIn(JsonNode status) {
        JsonNode running = status.path("state").path("running");
        return running.has("startedAt") && time(running.path("startedAt")).equals(started)
                && status.path("restartCount").asInt(0) == number;
    }

    /** Whether two versions of a pod's status describe the same run. */
    boolean isSameAs(ContainerRun other) {
        return number == other.number && started.equals(other.started);
    }

    static int restartCount(JsonNode pod, String container) {
        JsonNode status = named(pod.path("status"), STATUSES, container);
        return status == null ? 0 : status.path("restartCount").asInt(0);
    }

    /** Returns this run without the files that sessions have written. */
    ContainerReplay.Run replay(JsonNode pod, String container) {
        return new ContainerReplay.Run(pod, container, number, started, null);
    }

    private static @Nullable JsonNode named(JsonNode parent, List<String> lists, String name) {
        for (String list : lists) {
            for (JsonNode one : parent.path(list)) {
                if (one.path("name").asString("").equals(name)) {
                    return one;
                }
            }
        }
        return null;
    }

    private static boolean hasRun(JsonNode terminated) {
        return !terminated.path("startedAt").asString("").isEmpty();
    }

    private static ContainerRun ended(int number, JsonNode terminated) {
        return new ContainerRun(number, time(terminated.path("startedAt")), time(terminated.path("finishedAt")),
                terminated.path("exitCode").asInt(0));
    }

    private static Instant time(JsonNode text) {
        return text.isString() ? Timestamps.parse(text.asString()) : Instant.EPOCH;
    }
}
