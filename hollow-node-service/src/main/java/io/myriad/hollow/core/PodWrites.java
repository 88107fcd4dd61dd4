package io.myriad.hollow.core;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The writes of one pod, of which at most one is in flight. A newer status replaces one that still waits, and the deletion
 * comes last. Used by the thread of {@link NodeLoop}.
 */
final class PodWrites {
    private static final long RETRY_MILLIS = 500;
    private static final double RETRY_JITTER = 0.5;

    private final PodWorker pod;
    /** A write is in the queue or in flight, or waits to be retried. */
    private boolean busy;
    /** Makes the status in flight; null while there is none, or when it is the deletion. */
    private @Nullable Supplier<ObjectNode> current;
    private @Nullable Supplier<ObjectNode> next;
    private boolean deletes;
    private boolean closed;

    PodWrites(PodWorker pod) {
        this.pod = pod;
    }

    /** Whether there is something to write or in flight. */
    boolean isPending() { return busy || next != null; }

    /** Patches the whole status, as it is when it is sent. */
    void patch(Supplier<ObjectNode> patch) {
        next = patch;
        send();
    }

    /** Patches a part of the status, or all of it when that would otherwise drop a patch that still waits. */
    void patchPart(Supplier<ObjectNode> patch) {
        patch(next == null ? patch : pod::status);
    }

    /** Deletes the pod once its last status is written. */
    void delete() {
        deletes = true;
        send();
    }

    /** The pod no longer exists: sends nothing more. */
    void close() {
        closed = true;
    }

    private void send() {
        if (!busy && (next != null || deletes)) {
            busy = true;
            pod.kubelet().context.podWrites().add(this);
        }
    }

    /** Sends what there is to write. Returns false if that is nothing any more. */
    boolean write() {
        if (closed) {
            return false;
        }
        current = next;
        next = null;
        try {
            if (current != null) {
                api().patchPod(pod.kubelet().index, pod.pod(), current.get());
            } else {
                api().deletePod(pod.kubelet().index, pod.pod());
            }
            return true;
        } catch (RuntimeException | Error e) {
            current = null;
            // Later, because the caller may be in the middle of changing the pod.
            pod.after(0, () -> {
                busy = false;
                pod.abandon(e);
            });
            return false;
        }
    }

    private NodeApi api() {
        return pod.kubelet().context.api();
    }

    /** The write in flight was answered with this HTTP code, 0 for no answer. */
    void answered(int code) {
        Supplier<ObjectNode> failed = current;
        current = null;
        if (Kubelet.isSuccess(code)) {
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
            next = next == null ? failed : pod::status; // a partial patch might miss what failed
            KubeletContext context = pod.kubelet().context;
            context.wheel().after(context.jittered(RETRY_MILLIS, RETRY_JITTER), () -> {
                busy = false;
                send();
            });
        }
    }
}
