package io.myriad.hollow.pod;

import java.time.Instant;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Names;
import io.myriad.api.value.Timestamps;
import io.myriad.hollow.container.ContainerLife;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.ContainerState;
import io.myriad.hollow.model.Digest;
import io.myriad.hollow.model.PodView;

/** Builds pod statuses as strategic merge patches. Reasons and messages match the kubelet's. */
final class PodStatuses {
    private PodStatuses() {}

    /** Returns a patch with the complete status. */
    static ObjectNode of(PodView pod, PodRun run) {
        ObjectNode patch = generation(pod);
        ObjectNode status = patch.withObject("status").put("phase", run.phase());
        addresses(status, "hostIP", run.hostAddresses());
        addresses(status, "podIP", run.addresses());
        status.put("startTime", time(run.accepted()));
        PodFailure failure = run.failure();
        if (failure != null && run.hasEnded()) {
            status.put("reason", failure.reason()).put("message", failure.message());
        }
        JsonNode resources = run.allocated().resources();
        status.set("resources", resources);
        if (resources.has("requests")) {
            status.set("allocatedResources", resources.path("requests"));
        }
        new PodConditions(status.putArray("conditions"), pod).addAll(run);
        List<ContainerLife> lives = run.containers().all();
        List<Container> allocated = run.allocated().containers();
        for (int i = 0; i < Math.min(lives.size(), allocated.size()); i++) {
            ArrayNode list = status.withArrayProperty(switch (lives.get(i).spec().kind()) {
                case INIT, SIDECAR -> "initContainerStatuses";
                case REGULAR -> "containerStatuses";
                case EPHEMERAL -> "ephemeralContainerStatuses";
            });
            container(list.addObject(), pod, lives.get(i), allocated.get(i).resources(), run.linux());
        }
        return patch;
    }

    /** Sets a field such as {@code podIP} to the first address, and its plural ({@code podIPs}) to all addresses. */
    private static void addresses(ObjectNode status, String field, List<String> addresses) {
        if (!addresses.isEmpty()) {
            ArrayNode all = status.put(field, addresses.getFirst()).putArray(field + "s");
            addresses.forEach(address -> all.addObject().put("ip", address));
        }
    }

    /** Returns the status of a pod that the node does not admit. */
    static ObjectNode rejected(PodView pod, PodFailure failure, long now) {
        ObjectNode patch = generation(pod);
        ObjectNode status = patch.withObject("status").put("phase", "Failed").put("reason", failure.reason())
                .put("message", failure.message());
        if (pod.startTimeMillis() == 0) {
            status.put("startTime", time(now));
        }
        return patch;
    }

    /** Returns the status of a pod that failed with an internal error. The pod may have been ready before. */
    static ObjectNode abandoned(PodView pod, PodFailure failure, long now) {
        ObjectNode patch = rejected(pod, failure, now);
        new PodConditions(patch.withObject("status").putArray("conditions"), pod).addFailed(now);
        return patch;
    }

    /** Returns a patch of the condition Ready only, as needed when a readiness gate changes. */
    static ObjectNode readiness(PodView pod, PodRun run) {
        ObjectNode patch = generation(pod);
        new PodConditions(patch.withObject("status").putArray("conditions"), pod).addReady(run);
        return patch;
    }

    /** Returns a patch of {@code observedGeneration} only. */
    static ObjectNode generation(PodView pod) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        ObjectNode metadata = patch.putObject("metadata").put("uid", pod.uid());
        if (pod.ruleAnnotations() != null) {
            metadata.set("annotations", pod.ruleAnnotations());
        }
        patch.putObject("status").put("observedGeneration", pod.generation());
        return patch;
    }

    static String time(long epochMillis) {
        return Timestamps.format(Instant.ofEpochMilli(epochMillis));
    }

    // ---- containers

    private static void container(ObjectNode status, PodView pod, ContainerLife life, JsonNode allocated,
            boolean linux) {
        Container container = life.spec();
        ContainerState state = life.state();
        ContainerState.Terminated last = life.last();
        state(status.put("name", container.name()).putObject("state"), pod, container, state);
        ObjectNode before = status.putObject("lastState");
        if (last != null) {
            state(before, pod, container, last);
        }
        status.put("ready", life.isReady()).put("restartCount", life.restarts()).put("image", container.image())
                .put("imageID", "");
        if (container.kind() != Container.Kind.EPHEMERAL) {
            status.put("started", life.isStarted());
        }
        if (wasCreated(state) || (last != null && wasCreated(last))) {
            status.put("imageID", container.image() + "@sha256:" + Digest.of(container.image()))
                    .put("containerID", id(pod, container, life.restarts())).set("resources", container.resources());
            if (allocated.has("requests")) {
                status.set("allocatedResources", allocated.path("requests"));
            }
            if (linux) {
                status.set("user", container.user());
            }
        }
        volumeMounts(status, pod, container);
    }

    private static boolean wasCreated(ContainerState state) {
        return state instanceof ContainerState.Running
                || (state instanceof ContainerState.Terminated ended && ended.started() > 0);
    }

    private static void state(ObjectNode into, PodView pod, Container container, ContainerState state) {
        switch (state) {
            case ContainerState.Waiting waiting ->
                explain(into.putObject("waiting"), waiting.reason(), waiting.message());
            case ContainerState.Running running -> into.putObject("running").put("startedAt", time(running.started()));
            case ContainerState.Terminated ended -> {
                ObjectNode terminated = into.putObject("terminated").put("exitCode", ended.exitCode());
                explain(terminated, ended.reason(), ended.message());
                if (wasCreated(ended)) {
                    terminated.put("startedAt", time(ended.started())).put("finishedAt", time(ended.finished()))
                            .put("containerID", id(pod, container, ended.restarts()));
                }
            }
        }
    }

    private static void explain(ObjectNode state, String reason, String message) {
        state.put("reason", reason);
        if (!message.isEmpty()) {
            state.put("message", message);
        }
    }

    private static void volumeMounts(ObjectNode status, PodView pod, Container container) {
        if (container.volumeMounts().isEmpty()) {
            return;
        }
        ArrayNode mounts = status.putArray("volumeMounts");
        for (JsonNode mount : container.volumeMounts()) {
            if (mount.path("name").asString("").equals(Names.TOKEN_VOLUME_PREFIX)) {
                mounts.add(((ObjectNode) mount).deepCopy().put("name", Names.TOKEN_VOLUME_PREFIX + pod.tokenVolume()));
            } else {
                mounts.add(mount);
            }
        }
    }

    private static String id(PodView pod, Container container, int restarts) {
        return "containerd://" + Digest.of(pod.uid() + '/' + container.name() + '/' + restarts);
    }
}
