package io.myriad.hollow.core;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.preflight.Refusal;
import io.myriad.hollow.shell.ContainerOutcome;
import io.myriad.hollow.shell.PodOutcome;

/**
 * One pass over a pod, which brings its sandbox and containers up to date with the current time. The pass gives them
 * their inputs, and collects whether the status has changed and when the next pass is due.
 */
final class PodSync {
    /** A time that is never reached. */
    static final long NEVER = Long.MAX_VALUE;
    /** The delay after which a kubelet syncs a pod again whose containers have exited or failed to start. */
    static final long PERIOD_MILLIS = 1_000;

    /** The time of the pass, in epoch milliseconds. */
    final long now;
    private final PodRuntime runtime;
    private long next = NEVER;
    private boolean changed;
    private boolean awaitsLookup;

    PodSync(PodRuntime runtime, long now) {
        this.runtime = runtime;
        this.now = now;
    }

    /** Converts seconds from a spec, limited so that adding them to a time cannot overflow. */
    static long millis(long seconds) {
        return Math.clamp(seconds, 0, Integer.MAX_VALUE) * 1_000L;
    }

    /** Returns the time after a delay, or {@link #NEVER} if that overflows. */
    static long after(long time, long delayMillis) {
        return delayMillis > NEVER - time ? NEVER : time + delayMillis;
    }

    // ---- inputs

    PodView pod() {
        return runtime.worker().pod();
    }

    /** Returns the pod's spec with the allocated resources. */
    PodSpec spec() {
        return runtime.allocated();
    }

    String address() {
        return runtime.address();
    }

    /** Whether the image is on the node: by the pod's annotation, or because a pod there pulls it. */
    boolean nodeHasImage(String image) {
        return spec().behavior().imagesLoaded() || runtime.worker().node().pulls(image);
    }

    /** Returns how long a process takes to exit on SIGTERM. */
    long stopMillis() {
        return runtime.worker().node().context.profile().podStopMillis();
    }

    /** Returns what the commands of a container's run do, or null until they are interpreted. Another pass follows. */
    @Nullable
    ContainerOutcome outcome(Container container, int restarts) {
        PodCommandState commands = runtime.commands();
        if (commands == null) {
            return ContainerOutcome.ENTRYPOINT;
        }
        PodOutcome outcome = commands.outcome(this);
        return outcome == null ? null : outcome.of(container.name(), restarts);
    }

    /**
     * Returns the kubelet's message for the first unresolved reference, or empty if there is none. Returns null while
     * the objects are being read; another pass follows.
     *
     * @param owner the name of the container that has the references, or empty for the pod's volumes
     */
    @Nullable
    String unresolved(String owner, List<Reference> references) {
        String problem = references.isEmpty() ? "" : runtime.lookups().take(owner, references);
        awaitsLookup |= problem == null;
        return problem;
    }

    /** Returns the message of a refusal of the named container or, for an empty name, of the sandbox. */
    String message(Refusal refusal, String container) {
        return refusal.message(pod().uid(), Digest.of(pod().uid() + container));
    }

    /** Whether the resolved references of a container's variables have a value that no process can be given. */
    boolean hasUnfitValue(List<Reference> references) {
        return runtime.worker().node().context.objects().hasUnfitValue(references);
    }

    // ---- effects

    /**
     * Has the pod's checks and commands evaluated again if their outcome rests on values that may have changed.
     *
     * @param always whether the pod's own values count even if the outcome is shared with its replicas
     */
    void reevaluate(boolean always) {
        runtime.reevaluate(always);
    }

    /** Whether the time has come. If not, another pass follows at that time. */
    boolean isDue(long time) {
        if (time > now) {
            wakeAt(time);
        }
        return time <= now;
    }

    /** Requests another pass at the given time. */
    void wakeAt(long time) {
        next = Math.min(next, time);
    }

    /** Notes that the pod's status has changed. */
    void change() {
        changed = true;
    }

    /** Records a Normal event about a container. */
    void normal(Container container, String reason, String message) {
        runtime.worker().node().events.record(pod(), container, EventType.NORMAL, reason, message);
    }

    /** Records a Warning event about a container. */
    void warning(Container container, String reason, String message) {
        runtime.worker().node().events.record(pod(), container, EventType.WARNING, reason, message);
    }

    // ---- results

    /** Returns when the next pass is due, or {@link #NEVER}. */
    long next() {
        return next;
    }

    boolean hasChanged() {
        return changed;
    }

    /** Whether the pass has stopped to read referenced objects. */
    boolean awaitsLookup() {
        return awaitsLookup;
    }
}
