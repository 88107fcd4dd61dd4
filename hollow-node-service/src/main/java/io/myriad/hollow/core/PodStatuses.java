package io.myriad.hollow.core;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Timestamps;

/**
 * Builds pod statuses as strategic merge patches. Conditions merge by type, so those set by other clients are
 * preserved. Reasons and messages match the kubelet's.
 */
final class PodStatuses {
    /** The waiting reason of containers whose init containers have not completed. */
    static final String INITIALIZING = "PodInitializing";

    /** The state of a container whose init containers have not completed. */
    static final ContainerState WAITING = new ContainerState.Waiting(INITIALIZING);

    private PodStatuses() {}

    /** Returns a patch with the complete status. */
    static ObjectNode of(PodView pod, PodRun run) {
        ObjectNode patch = patch(pod);
        ObjectNode status = patch.putObject("status").put("observedGeneration", pod.generation())
                .put("phase", run.phase());
        addresses(status, "hostIP", run.hostAddresses());
        addresses(status, "podIP", run.addresses());
        status.put("startTime", Timestamps.format(run.accepted()));
        PodFailure failure = run.failure();
        if (failure != null) {
            status.put("reason", failure.reason()).put("message", failure.message());
        }
        JsonNode resources = run.allocated().resources();
        status.set("resources", resources);
        if (resources.has("requests")) {
            status.set("allocatedResources", resources.path("requests"));
        }
        conditions(status.putArray("conditions"), pod, run);
        if (!pod.spec().initContainers().isEmpty()) {
            ArrayNode init = status.putArray("initContainerStatuses");
            Container first = run.containers().initializing() ? pod.spec().blockingInitContainer() : null;
            boolean beforeFirst = first != null;
            for (Container container : pod.spec().initContainers()) {
                ObjectNode one;
                if (container.equals(first)) {
                    beforeFirst = false;
                    one = container(init, pod, container, run.containers().state(), run.containers().last(),
                            run.containers().restarts(),
                            container.resources());
                } else {
                    boolean begun = run.containers().areInitialized() || beforeFirst;
                    one = container(init, pod, container, begun ? initState(container, run) : WAITING, null, 0,
                            container.resources());
                }
                if (!container.sidecar() && one.path("state").path("terminated").path("exitCode").asInt(-1) == 0) {
                    one.put("ready", true);
                }
            }
        }
        ArrayNode containers = status.putArray("containerStatuses");
        for (int i = 0; i < pod.spec().containers().size(); i++) {
            Container container = pod.spec().containers().get(i);
            JsonNode allocated = run.allocated().containers().get(i).resources();
            if (!run.containers().initializing() && pod.spec().behavior().appliesTo(container)) {
                container(containers, pod, container, run.containers().state(), run.containers().last(),
                        run.containers().restarts(), allocated);
            } else {
                container(containers, pod, container, run.stateOf(pod, container), null, 0, allocated);
            }
        }
        if (!run.containers().ephemeralStartTimes().isEmpty()) {
            ArrayNode ephemeral = status.putArray("ephemeralContainerStatuses");
            for (int i = 0; i < run.containers().ephemeralStartTimes().size(); i++) {
                Instant started = run.containers().ephemeralStartTimes().get(i);
                Container container = pod.spec().ephemeralContainers().get(i);
                container(ephemeral, pod, container,
                        run.hasEnded()
                                ? run.stoppedAfter(started)
                                : new ContainerState.Running(started, ContainerState.Health.UNREADY, 0),
                        null, 0, container.resources()).remove("started");
            }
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
    static ObjectNode rejected(PodView pod, PodFailure failure) {
        ObjectNode patch = patch(pod);
        patch.putObject("status").put("observedGeneration", pod.generation()).put("phase", "Failed")
                .put("reason", failure.reason()).put("message", failure.message());
        return patch;
    }

    /** Returns the status of a pod that failed with an internal error. The pod may have been ready before. */
    static ObjectNode abandoned(PodView pod, PodFailure failure, Instant now) {
        ObjectNode patch = rejected(pod, failure);
        ArrayNode conditions = patch.withObject("status").putArray("conditions");
        for (String type : List.of("Ready", "ContainersReady")) {
            condition(conditions, pod, type, false, "PodFailed", "", now);
        }
        return patch;
    }

    private static ContainerState initState(Container container, PodRun run) {
        if (!container.sidecar()) {
            return new ContainerState.Terminated(0, 0, run.containers().sandboxCreated(),
                    run.containers().sandboxCreated());
        }
        return run.hasEnded()
                ? run.stoppedAfter(run.containers().sandboxCreated())
                : new ContainerState.Running(run.containers().sandboxCreated(), ContainerState.Health.READY, 0);
    }

    /** Returns a patch of the readiness conditions only, as needed when a readiness gate changes. */
    static ObjectNode readiness(PodView pod, PodRun run) {
        ObjectNode patch = patch(pod);
        ready(patch.putObject("status").put("observedGeneration", pod.generation()).putArray("conditions"), pod, run);
        return patch;
    }

    /** Returns a patch of {@code observedGeneration} only. */
    static ObjectNode generation(PodView pod) {
        ObjectNode patch = patch(pod);
        patch.putObject("status").put("observedGeneration", pod.generation());
        return patch;
    }

    /** Returns the summary of the pod's desired resources for resize events. */
    static ObjectNode resources(PodView pod, String problem) {
        ObjectNode summary = JsonNodeFactory.instance.objectNode();
        if (!pod.spec().initContainers().isEmpty()) {
            resources(summary.putArray("initContainers"), pod.spec().initContainers());
        }
        resources(summary.putArray("containers"), pod.spec().containers());
        summary.put("generation", pod.generation());
        if (!problem.isEmpty()) {
            summary.put("error", problem);
        }
        return summary;
    }

    private static void resources(ArrayNode list, List<Container> containers) {
        containers.forEach(one -> list.addObject().put("name", one.name()).set("resources", one.resources()));
    }

    // ---- conditions

    private static void conditions(ArrayNode conditions, PodView pod, PodRun run) {
        boolean sandbox = !run.addresses().isEmpty() && !run.hasEnded();
        condition(conditions, pod, "PodReadyToStartContainers", sandbox, "PodSandboxNotReady",
                run.hasEnded() ? "pod sandbox is not ready" : "no pod sandbox exists",
                sandbox
                        ? run.containers().sandboxCreated()
                        : run.hasEnded() ? run.containers().lastTransition() : run.accepted());
        List<Container> init = pod.spec().initContainers();
        boolean initialized = init.isEmpty() || run.containers().areInitialized();
        ObjectNode condition = condition(conditions, pod, "Initialized", initialized, "ContainersNotInitialized",
                "containers with incomplete status: " + names(incomplete(pod, run)),
                init.isEmpty() || !initialized ? run.accepted() : run.containers().sandboxCreated());
        if (run.phase().equals("Succeeded")) {
            condition.put("reason", "PodCompleted");
        }
        ready(conditions, pod, run);
        containersReady(conditions, "ContainersReady", pod, run);
        if (pod.scheduled()) {
            conditions.addObject().put("type", "PodScheduled").put("observedGeneration", pod.generation())
                    .put("status", "True"); // the scheduler has set lastTransitionTime
        } else {
            condition(conditions, pod, "PodScheduled", true, "", "", run.accepted());
        }
        if (PodFailure.EVICTED.equals(run.failure())) {
            condition(conditions, pod, "DisruptionTarget", true, "", "", run.containers().lastTransition())
                    .put("reason", "TerminationByKubelet").put("message", PodFailure.EVICTED.message());
        }
        if (!run.resizeProblem().isEmpty()) {
            condition(conditions, pod, "PodResizePending", true, "", "", run.containers().lastTransition())
                    .put("reason", "Deferred")
                    .put("message", run.resizeProblem());
        }
    }

    /** Returns the init containers of an uninitialized pod that have not completed. */
    private static List<Container> incomplete(PodView pod, PodRun run) {
        List<Container> init = pod.spec().initContainers();
        Container blocking = run.containers().initializing() ? pod.spec().blockingInitContainer() : null;
        return blocking == null ? init : init.subList(init.indexOf(blocking), init.size());
    }

    /** Removes the condition PodResizePending. */
    static void resized(ObjectNode patch) {
        patch.withObject("status").withArray("conditions").addObject().put("$patch", "delete")
                .put("type", "PodResizePending");
    }

    private static void ready(ArrayNode conditions, PodView pod, PodRun run) {
        if (run.containers().areReady()) {
            condition(conditions, pod, "Ready", pod.gateProblem().isEmpty(), "ReadinessGatesNotReady",
                    pod.gateProblem(), run.containers().lastTransition());
        } else {
            containersReady(conditions, "Ready", pod, run);
        }
    }

    private static void containersReady(ArrayNode conditions, String type, PodView pod, PodRun run) {
        boolean ready = run.containers().areReady();
        String reason = "ContainersNotReady";
        String message = "";
        if (run.hasEnded()) {
            reason = run.phase().equals("Succeeded") ? "PodCompleted" : "PodFailed";
        } else if (!ready) {
            Stream<Container> sidecars = run.containers().areInitialized()
                    ? Stream.empty()
                    : pod.spec().initContainers().stream().filter(Container::sidecar);
            message = "containers with unready status: "
                    + names(Stream.concat(sidecars, pod.spec().containers().stream()
                            .filter(one -> !(run.stateOf(pod, one) instanceof ContainerState.Running running
                                    && running.ready())))
                            .toList());
        }
        condition(conditions, pod, type, ready, reason, message, run.containers().lastTransition());
    }

    /** Adds a condition. Reason and message are set only if it is false; otherwise nulls clear the previous values. */
    private static ObjectNode condition(ArrayNode conditions, PodView pod, String type, boolean holds, String reason,
            String message, Instant since) {
        ObjectNode condition = conditions.addObject().put("type", type).put("observedGeneration", pod.generation())
                .put("status", holds ? "True" : "False").putNull("lastProbeTime")
                .put("lastTransitionTime", Timestamps.format(since));
        put(condition, "reason", holds ? "" : reason);
        put(condition, "message", holds ? "" : message);
        return condition;
    }

    private static void put(ObjectNode object, String field, String value) {
        if (value.isEmpty()) {
            object.putNull(field);
        } else {
            object.put(field, value);
        }
    }

    // ---- containers

    private static ObjectNode container(ArrayNode statuses, PodView pod, Container container, ContainerState state,
            ContainerState.@Nullable Terminated last, int restarts, JsonNode resources) {
        ObjectNode one = statuses.addObject().put("name", container.name());
        ObjectNode now = one.putObject("state");
        boolean ready = switch (state) {
            case ContainerState.Waiting waiting -> {
                ObjectNode why = now.putObject("waiting").put("reason", waiting.reason());
                String message = waiting.message().apply(container);
                if (!message.isEmpty()) {
                    why.put("message", message);
                }
                yield false;
            }
            case ContainerState.Running running -> {
                now.putObject("running").put("startedAt", Timestamps.format(running.started()));
                yield running.ready();
            }
            case ContainerState.Terminated terminated -> {
                terminated(now, pod, container, terminated);
                yield false;
            }
        };
        ObjectNode before = one.putObject("lastState");
        if (last != null) {
            terminated(before, pod, container, last);
        }
        one.put("ready", ready).put("restartCount", restarts).put("image", container.image()).put("imageID", "")
                .put("started", state instanceof ContainerState.Running running
                        && running.health() != ContainerState.Health.STARTING);
        if (!(state instanceof ContainerState.Waiting) || last != null) { // the container has been created
            one.put("imageID", container.image() + "@sha256:" + Digest.of(container.image()))
                    .put("containerID", id(pod, container, restarts)).set("resources", resources);
            if (resources.has("requests")) {
                one.set("allocatedResources", resources.path("requests"));
            }
            one.set("user", container.user());
        }
        volumeMounts(one, pod, container);
        return one;
    }

    private static void volumeMounts(ObjectNode status, PodView pod, Container container) {
        if (container.volumeMounts().isEmpty()) {
            return;
        }
        ArrayNode mounts = status.putArray("volumeMounts");
        for (JsonNode mount : container.volumeMounts()) {
            if (mount.path("name").asString("").equals(PodSpecReader.TOKEN_VOLUME)) {
                mounts.add(((ObjectNode) mount).deepCopy().put("name",
                        PodSpecReader.TOKEN_VOLUME + pod.tokenVolume()));
            } else {
                mounts.add(mount);
            }
        }
    }

    private static void terminated(ObjectNode state, PodView pod, Container container,
            ContainerState.Terminated terminated) {
        state.putObject("terminated").put("exitCode", terminated.exitCode())
                .put("reason", terminated.reason())
                .put("startedAt", Timestamps.format(terminated.started()))
                .put("finishedAt", Timestamps.format(terminated.finished()))
                .put("containerID", id(pod, container, terminated.restarts()));
    }

    private static String id(PodView pod, Container container, int restarts) {
        return "containerd://" + Digest.of(pod.uid() + '/' + container.name() + '/' + restarts);
    }

    private static ObjectNode patch(PodView pod) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata = patch.putObject("metadata").put("uid", pod.uid());
        if (pod.ruleAnnotations() != null) {
            metadata.set("annotations", pod.ruleAnnotations());
        }
        return patch;
    }

    /** Formats the container names as Go prints a string slice. */
    private static String names(List<Container> containers) {
        return "[" + String.join(" ", containers.stream().map(Container::name).toList()) + "]";
    }

}
