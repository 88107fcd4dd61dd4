package io.myriad.hollow.pod;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.api.PodApi;
import io.myriad.hollow.api.ResponseCodes;

/**
 * Serializes the writes of one pod: at most one is in flight. A newer status replaces a pending one, and the deletion
 * is sent last. Also tracks whether the API shows what was written. Confined to the {@code NodeLoop} thread.
 */
final class PodWrites {
    private static final long RETRY_MILLIS = 500;
    private static final double RETRY_JITTER = 0.5;
    /**
     * How long the first status of a pod waits during a burst. Most pods are running by then, and need one write instead of two.
     */
    static final long BURST_DELAY_MILLIS = 500;

    private final PodWorker pod;
    /** Whether a write is queued, in flight or waiting for a retry. */
    private boolean busy;
    /** Supplies the in-flight status patch; null if there is none or the deletion is in flight. */
    private @Nullable Supplier<ObjectNode> current;
    private @Nullable Supplier<ObjectNode> next;
    private boolean hasPatched;
    private boolean deletes;
    private boolean closed;
    /** Whether the last written status has been observed. If so, any later difference is another client's change. */
    private boolean observed;
    /** Whether the status in the API is known to be current. Lets the periodic review skip idle pods cheaply. */
    private boolean inSync;
    /** Whether the last review found a difference, which may have been due to a write not yet observed. */
    private boolean suspected;

    PodWrites(PodWorker pod) {
        this.pod = pod;
    }

    /** Whether a write is pending or in flight. */
    private boolean isPending() { return busy || next != null; }

    boolean isInSync() { return inSync; }

    /** Treats the status of an adopted pod as one that was written and observed. */
    void assumeObserved() {
        observed = true;
    }

    /** Notes whether the observed status is current. Returns whether another client has changed it. */
    boolean isOverwritten(boolean current) {
        inSync = current;
        observed |= current;
        suspected &= !current;
        return !current && observed && !isPending();
    }

    /** Notes the result of a periodic review. Returns whether the status has differed in two reviews in a row. */
    boolean isLost(boolean current) {
        boolean differs = !current && !isPending();
        boolean lost = differs && suspected;
        suspected = differs && !suspected;
        return lost;
    }

    /** Schedules a patch of the complete status, which is built when it is sent. */
    void patch(Supplier<ObjectNode> patch) {
        next = patch;
        observed = false;
        inSync = false;
        boolean first = !hasPatched && pod.pod().startTimeMillis() == 0;
        hasPatched = true;
        KubeletContext context = pod.node().context;
        if (first && !context.profile().kubemark() && context.podWrites().isBurst(context.clock().millis())) {
            context.wheel().after(BURST_DELAY_MILLIS, this::send);
        } else {
            send();
        }
    }

    /** Schedules a partial status patch, or a complete one if it would replace a pending patch. */
    void patchPart(Supplier<ObjectNode> patch) {
        patch(next == null ? patch : pod::status);
    }

    /** Deletes the pod once its last status is written. */
    void delete() {
        deletes = true;
        inSync = false;
        send();
    }

    /** Stops all further writes, because the pod no longer exists. */
    void close() {
        closed = true;
    }

    /** Sends what was held back while the node was suspended. */
    void resume() {
        send();
    }

    private void send() {
        if (!busy && !pod.node().isSuspended() && (next != null || deletes)) {
            busy = true;
            pod.node().context.podWrites().add(pod.pod().namespace(), this);
        }
    }

    /** Sends the pending write. Returns false if no request was sent. */
    boolean write() {
        if (closed || pod.node().isSuspended()) {
            busy = false;
            return false;
        }
        current = next;
        next = null;
        try {
            if (current != null) {
                api().patchPod(pod.node().index, pod.pod(), current.get());
            } else {
                api().deletePod(pod.node().index, pod.pod());
            }
            return true;
        } catch (RuntimeException | Error e) {
            current = null;
            // Deferred, because the caller may be in the middle of changing the pod's state.
            pod.after(0, () -> {
                busy = false;
                pod.abandon(e);
            });
            return false;
        }
    }

    private PodApi api() {
        return pod.node().context.api();
    }

    /** Handles the response to the in-flight write: an HTTP status code, or 0 if there was no response. */
    void answered(int code) {
        Supplier<ObjectNode> failed = current;
        current = null;
        if (ResponseCodes.isSuccess(code)) {
            busy = false;
            deletes &= failed != null;
            send();
        } else if (code == 404) {
            busy = false;
            next = null; // the watch reports the deletion
            deletes = false;
        } else if (failed != null && code == 413) {
            busy = false;
            next = null;
            pod.abandon("its status is too large to be stored");
            send();
        } else if (failed != null && (code == 400 || code == 422)) {
            busy = false; // a retry would be rejected too; the next status may not be
            send();
        } else {
            next = next == null ? failed : pod::status; // a partial patch might omit the fields of the failed one
            KubeletContext context = pod.node().context;
            context.wheel().after(context.jittered(RETRY_MILLIS, RETRY_JITTER), () -> {
                busy = false;
                send();
            });
        }
    }
}
