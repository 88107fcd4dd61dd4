package io.myriad.hollow.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;

/**
 * What a pod's status says about its containers, from which a restarted simulator adopts them.
 *
 * @param containers the containers that have been created
 * @param allocated the allocated resources if the status has a resize condition, otherwise null
 */
public record ReportedStatus(List<Entry> containers, @Nullable Allocated allocated) {
    /** The condition of a resize that the node has not accepted. */
    public static final String RESIZE_PENDING = "PodResizePending";
    /** The condition of an accepted resize that waits for containers to restart. */
    public static final String RESIZE_IN_PROGRESS = "PodResizeInProgress";

    /**
     * Stands for the status of most pods, which {@link PodView#startedMillis} describes fully: no container has been
     * created, or all have started at the same time and are ready.
     */
    static final ReportedStatus UNIFORM = new ReportedStatus(List.of(), null);

    /**
     * The status of one container.
     *
     * @param started whether it has passed its startup probe
     */
    public record Entry(String name, ContainerState state, ContainerState.@Nullable Terminated last, int restarts,
            boolean started, boolean ready) {}

    /** The requests and limits that are in effect for the pod, and for each container by name. */
    public record Allocated(JsonNode total, Map<String, JsonNode> containers) {}

    /** @param resizing whether the status has a resize condition */
    static ReportedStatus of(ObjectView status, boolean resizing) {
        List<Entry> containers = new ArrayList<>();
        Map<String, JsonNode> resources = new HashMap<>();
        for (String list : List.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")) {
            for (ObjectView container : status.at(list)) {
                containers.add(entry(container));
                if (resizing && container.at("resources").isPresent()) {
                    resources.put(container.at("name").text(), container.at("resources").tree());
                }
            }
        }
        return new ReportedStatus(List.copyOf(containers),
                resizing ? new Allocated(status.at("resources").tree(), resources) : null);
    }

    private static Entry entry(ObjectView container) {
        int restarts = (int) container.at("restartCount").integer();
        ObjectView state = container.at("state");
        long startedAt = millis(state.at("running").at("startedAt"));
        ContainerState current = startedAt > 0
                ? new ContainerState.Running(startedAt)
                : terminated(state.at("terminated"), restarts);
        String reason = state.at("waiting").at("reason").text();
        // A waiting container has the restart count of its last run, unless all containers are being restarted.
        boolean counted = current != null || reason.equals(ContainerState.RESTARTING_ALL);
        return new Entry(container.at("name").text(),
                current != null
                        ? current
                        : new ContainerState.Waiting(reason, state.at("waiting").at("message").text()),
                terminated(container.at("lastState").at("terminated"), counted ? restarts - 1 : restarts), restarts,
                container.at("started").flag(true), container.at("ready").flag(false));
    }

    private static ContainerState.@Nullable Terminated terminated(ObjectView state, int restarts) {
        return state.isPresent()
                ? new ContainerState.Terminated((int) state.at("exitCode").integer(), state.at("reason").text(),
                        state.at("message").text(), restarts, millis(state.at("startedAt")),
                        millis(state.at("finishedAt")))
                : null;
    }

    /** Returns a timestamp in epoch milliseconds, or 0 if it is absent. */
    static long millis(ObjectView time) {
        Instant known = time.time();
        return known == null ? 0 : known.toEpochMilli();
    }

    /** Returns the status of the named container, or null. */
    public @Nullable Entry find(String name) {
        for (Entry entry : containers) {
            if (entry.name.equals(name)) {
                return entry;
            }
        }
        return null;
    }
}
