package io.myriad.apiserver.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectView;

/**
 * The columns of pods, whose Status is derived from the phase, the container states and the deletion timestamp. The
 * rules and their order match upstream's printer, because users and scripts rely on its output.
 */
final class PodColumns {
    private static final RowCondition SUCCEEDED = new RowCondition("Completed", "True", "Succeeded",
            "Every container has ended well.");
    private static final RowCondition FAILED = new RowCondition("Completed", "True", "Failed",
            "A container has failed for good.");

    private final Row row;
    private final ObjectView spec;
    private final ObjectView status;
    private final String phase;
    private final Set<String> sidecars = new HashSet<>();
    private int containers;
    private int ready;
    private long restarts;
    private String lastRestart = "";
    private String reason;

    private PodColumns(Row row, boolean showsFailures) {
        this.row = row;
        this.spec = row.at("spec");
        this.status = row.at("status");
        this.phase = text(status, "phase");
        this.reason = text(status, "reason");
        boolean lost = reason.equals("NodeLost");
        if (reason.isEmpty()) {
            reason = phase;
        }
        for (ObjectView condition : status.at("conditions")) {
            if (text(condition, "reason").equals("SchedulingGated") && text(condition, "type").equals("PodScheduled")) {
                reason = "SchedulingGated";
            }
        }
        containers = spec.at("containers").size();
        for (ObjectView container : spec.at("initContainers")) {
            if (text(container, "restartPolicy").equals("Always")) {
                sidecars.add(text(container, "name"));
                containers++;
            }
        }
        if (readInitContainers() || row.isTrue("Initialized")) {
            readContainers(showsFailures);
        }
        if (row.isDeleted()) {
            if (lost) {
                reason = "Unknown";
            } else if (!phase.equals("Succeeded") && !phase.equals("Failed")) {
                reason = "Terminating";
            }
        }
    }

    /** @param showsFailures whether a failed container decides the status if the first one has completed */
    static Columns<PodColumns> pods(boolean showsFailures) {
        return Columns.of(row -> new PodColumns(row, showsFailures)).name(pod -> pod.row.name())
                .text("Ready", pod -> pod.ready + "/" + pod.containers).text("Status", pod -> pod.reason)
                .text("Restarts", PodColumns::restartsText).age(pod -> pod.row.age()).wide()
                .text("IP", pod -> orNone(pod.status.at("podIPs").first().at("ip").text()))
                .text("Node", pod -> orNone(text(pod.spec, "nodeName")))
                .text("Nominated Node", pod -> orNone(text(pod.status, "nominatedNodeName")))
                .text("Readiness Gates", PodColumns::readinessGates).condition(PodColumns::rowCondition);
    }

    /** Processes the init containers. Returns whether all have completed or, for sidecars, started. */
    private boolean readInitContainers() {
        int done = 0;
        for (ObjectView container : status.at("initContainerStatuses")) {
            countRestarts(container);
            ObjectView terminated = container.at("state").at("terminated");
            ObjectView waiting = container.at("state").at("waiting");
            String waitingReason = text(waiting, "reason");
            boolean sidecar = sidecars.contains(text(container, "name"));
            if (terminated.isPresent() && terminated.at("exitCode").integer() == 0) {
                done++;
                continue;
            }
            if (sidecar && container.at("started").flag(false)) {
                ready += container.at("ready").flag(false) ? 1 : 0;
                done++;
                continue;
            }
            if (terminated.isPresent()) {
                reason = "Init:" + endReason(terminated);
            } else if (!waitingReason.isEmpty() && !waitingReason.equals("PodInitializing")) {
                reason = "Init:" + waitingReason;
            } else {
                reason = "Init:" + done + "/" + spec.at("initContainers").size();
            }
            return false;
        }
        return true;
    }

    private void readContainers(boolean showsFailures) {
        restarts = 0;
        lastRestart = "";
        for (ObjectView container : status.at("initContainerStatuses")) {
            if (sidecars.contains(text(container, "name"))) {
                countRestarts(container);
            }
        }
        boolean running = false;
        String failure = "";
        List<ObjectView> statuses = new ArrayList<>();
        status.at("containerStatuses").forEach(statuses::add);
        for (ObjectView container : statuses.reversed()) {
            countRestarts(container);
            ObjectView state = container.at("state");
            ObjectView terminated = state.at("terminated");
            if (!text(state.at("waiting"), "reason").isEmpty()) {
                reason = text(state.at("waiting"), "reason");
            } else if (terminated.isPresent()) {
                reason = endReason(terminated);
                if (terminated.at("exitCode").integer() != 0) {
                    failure = reason;
                }
            } else if (container.at("ready").flag(false) && state.at("running").isPresent()) {
                running = true;
                ready++;
            }
        }
        if (reason.equals("Completed")) {
            if (running && row.isTrue("Ready")) {
                reason = "Running";
            } else if (showsFailures && !failure.isEmpty()) {
                reason = failure;
            } else if (running) {
                reason = "NotReady";
            }
        }
    }

    private static String endReason(ObjectView terminated) {
        String reason = text(terminated, "reason");
        if (!reason.isEmpty()) {
            return reason;
        }
        long signal = terminated.at("signal").integer();
        return signal != 0 ? "Signal:" + signal : "ExitCode:" + terminated.at("exitCode").integer();
    }

    private void countRestarts(ObjectView container) {
        restarts += container.at("restartCount").integer();
        String finished = text(container.at("lastState").at("terminated"), "finishedAt");
        if (finished.compareTo(lastRestart) > 0) {
            lastRestart = finished;
        }
    }

    private String restartsText() {
        return restarts != 0 && !lastRestart.isEmpty()
                ? restarts + " (" + Ages.since(lastRestart, row.now()) + " ago)"
                : String.valueOf(restarts);
    }

    private String readinessGates() {
        ObjectView gates = spec.at("readinessGates");
        if (gates.isEmpty()) {
            return Row.NONE;
        }
        int open = 0;
        for (ObjectView gate : gates) {
            open += row.isTrue(text(gate, "conditionType")) ? 1 : 0;
        }
        return open + "/" + gates.size();
    }

    private @Nullable RowCondition rowCondition() {
        return switch (phase) {
            case "Succeeded" -> SUCCEEDED;
            case "Failed" -> FAILED;
            default -> null;
        };
    }

    private static String orNone(String text) {
        return text.isEmpty() ? Row.NONE : text;
    }

    private static String text(ObjectView node, String name) {
        return node.at(name).text();
    }
}
