package io.myriad.hollow.node;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.hollow.api.EventType;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.ResponseCodes;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.time.TimingWheel;
import io.myriad.model.simulation.NodeOutage;

/**
 * Keeps the status of a Node equal to its kubelet's: writes it when it changes, when the watch shows a difference, and
 * as a heartbeat at long intervals.
 *
 * <p>While stages control the Node, its status is completed once, and conditions are written only for outages.
 */
final class NodeStatusWriter {
    private static final double INTERVAL_JITTER = 0.1;

    /**
     * The content of a status update.
     *
     * @param health the state that its conditions report, or null if it has none
     * @param events the reasons of the events to record once it is written
     * @param bootId the new boot ID, or empty
     * @param baseVersion the resource version of the Node from which it was built
     * @param corrects whether it is more than a heartbeat
     * @param restores whether it answers the presumption that the node is marked NotReady
     */
    private record Update(@Nullable NodeHealth health, List<String> events, String bootId,
            long baseVersion, boolean corrects, boolean restores) {}

    private final Kubelet kubelet;
    private final NodeContext context;
    private TimingWheel.@Nullable Timer timer;
    private @Nullable Update inFlight;
    /** The resource version of the last status written. Older watch events do not show that write. */
    private long writtenVersion;
    /** The state that the conditions last reported, or null if none were written yet. */
    private @Nullable NodeHealth writtenHealth;
    private boolean complete;
    private boolean wasEverComplete;
    private boolean conditionsDiffer;
    /** Whether the node is presumed to be marked NotReady, even if no watch has reported that. */
    private boolean presumedNotReady;
    private boolean heartbeatDue;
    /** The boot ID that is still to be reported, or empty. */
    private String bootId = "";

    NodeStatusWriter(Kubelet kubelet, NodeContext context) {
        this.kubelet = kubelet;
        this.context = context;
    }

    /** @param isNew whether the Node was just created; otherwise the age of its last report is unknown */
    void start(boolean isNew) {
        heartbeatAfter(isNew ? intervalAfterChange() : randomPartOfInterval());
    }

    void close() {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Compares the Node as last seen with the kubelet's status. Call it after either has changed. */
    void compare() {
        complete = kubelet.status().isComplete();
        wasEverComplete |= complete;
        conditionsDiffer = kubelet.health().conditions().stream().anyMatch(this::differs);
    }

    private boolean differs(NodeHealth.Condition condition) {
        return !kubelet.state().condition(condition.type()).equals(condition.status());
    }

    /** Makes the next update restore the conditions. The node watch may be the last to reconnect after an outage. */
    void presumeNotReady() {
        presumedNotReady = true;
    }

    /** Trusts the watch again, whatever its versions are. The store may have been restored from a backup. */
    void forgetVersion() {
        writtenVersion = 0;
    }

    /** Makes the next update report a reboot. */
    void rebooted(String newBootId) {
        bootId = newBootId;
    }

    /** Whether the Node's status in the API is up to date. */
    boolean isReported() {
        return inFlight == null && !isStale();
    }

    private boolean isStale() {
        boolean healthChanged = writtenHealth != null && writtenHealth != kubelet.health();
        boolean newer = kubelet.state().version() > writtenVersion;
        return !bootId.isEmpty() || (newer && (needsCompletion() || kubelet.hasFinishedReboot()))
                || ((presumedNotReady || healthChanged || (newer && conditionsDiffer)) && ownsConditions());
    }

    private boolean needsCompletion() {
        return !complete && !(wasEverComplete && context.api().hasNodeStages(kubelet.name));
    }

    private boolean ownsConditions() {
        return !context.api().hasNodeStages(kubelet.name) || kubelet.health() != NodeHealth.HEALTHY
                || (writtenHealth != null && writtenHealth != NodeHealth.HEALTHY);
    }

    /** Writes the status if it is out of date and the kubelet may write. */
    void flush() {
        if (inFlight != null || !kubelet.mayWrite()) {
            return;
        }
        boolean stale = isStale();
        if (stale || (heartbeatDue && ownsConditions())) {
            write(stale);
        }
    }

    private void write(boolean corrects) {
        NodeState node = kubelet.state();
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        ObjectNode status = patch.putObject("status");
        if (node.version() > writtenVersion && needsCompletion()) {
            kubelet.status().complete(status, true);
            NodeObjects.requireVersion(patch, node);
        }
        if (!bootId.isEmpty()) {
            status.withObject("nodeInfo").put("bootID", bootId);
        }
        if (kubelet.hasFinishedReboot()) {
            patch.withObject("metadata").putObject("annotations").putNull(NodeOutage.ANNOTATION)
                    .putNull(NodeOutage.REBOOT_SECONDS);
            NodeObjects.requireVersion(patch, node);
        }
        NodeHealth health = ownsConditions() ? kubelet.health() : null;
        List<String> events = List.of();
        if (health != null) {
            NodeStatus.conditions(status, health, condition -> presumedNotReady || changes(condition), context.now());
            events = health.conditions().stream().filter(this::isNotable).map(NodeHealth.Condition::event).toList();
        }
        if (!corrects) {
            // After a restore of the store, the Node may have an outage that the watch has not shown yet.
            NodeObjects.requireVersion(patch, node);
        }
        context.api().patchStatus(kubelet.index, kubelet.name, patch);
        inFlight = new Update(health, events, bootId, node.version(), corrects, presumedNotReady);
    }

    /** Returns the status of a condition in the API, which the watch may not have shown yet. */
    private String currentStatus(String type) {
        NodeHealth written = writtenHealth;
        return written == null || kubelet.state().version() >= writtenVersion
                ? kubelet.state().condition(type)
                : written.conditions().stream().filter(one -> one.type().equals(type)).findFirst().orElseThrow()
                        .status();
    }

    private boolean changes(NodeHealth.Condition condition) {
        return !currentStatus(condition.type()).equals(condition.status());
    }

    /** Whether a change deserves an event. The absence of pressure does only if there was pressure. */
    private boolean isNotable(NodeHealth.Condition condition) {
        return changes(condition)
                && (condition.status().equals("True") || currentStatus(condition.type()).equals("True"));
    }

    void answered(NodeInput.StatusWritten answer) {
        Update update = inFlight;
        inFlight = null;
        if (update == null) {
            return;
        }
        if (!ResponseCodes.isSuccess(answer.code())) {
            heartbeatAfter(context.retryMillis());
            if (answer.code() == 409 && kubelet.state().version() != update.baseVersion) {
                flush();
            }
            return;
        }
        writtenVersion = answer.version();
        writtenHealth = update.health;
        wasEverComplete = true;
        presumedNotReady &= !update.restores;
        heartbeatAfter(update.corrects ? intervalAfterChange() : interval());
        recordEvents(update);
        flush();
        if (update.corrects && isReported()) {
            kubelet.statusCorrected();
        }
    }

    private void recordEvents(Update update) {
        if (!update.bootId.isEmpty()) {
            kubelet.event(EventType.WARNING, "Rebooted",
                    "Node " + kubelet.name + " has been rebooted, boot id: " + update.bootId);
            if (bootId.equals(update.bootId)) {
                bootId = "";
            }
        }
        update.events.forEach(kubelet::statusEvent);
    }

    /** Continues after an unexpected error, which may have interrupted an update. */
    void recover() {
        inFlight = null;
        heartbeatAfter(context.retryMillis());
    }

    private long interval() {
        return context.pods().jittered(context.profile().statusIntervalMillis(), INTERVAL_JITTER);
    }

    /**
     * Returns between half and one and a half intervals, as the kubelet does. Nodes that registered or recovered together
     * would otherwise report together from then on.
     */
    private long intervalAfterChange() {
        return context.profile().statusIntervalMillis() / 2 + randomPartOfInterval();
    }

    private long randomPartOfInterval() {
        return (long) (context.profile().statusIntervalMillis() * context.pods().random().nextDouble());
    }

    private void heartbeatAfter(long delayMillis) {
        close();
        heartbeatDue = false;
        timer = context.heartbeatAfter(delayMillis, this::heartbeatNow);
    }

    /** Writes the conditions, which also replaces the reasons and messages that a stage has left. */
    void heartbeatNow() {
        heartbeatDue = true;
        flush();
    }
}
