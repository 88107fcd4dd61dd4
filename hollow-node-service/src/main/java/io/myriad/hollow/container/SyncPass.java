package io.myriad.hollow.container;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.command.ContainerOutcome;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.Reference;
import io.myriad.hollow.preflight.Refusal;

/**
 * One pass over a pod as its containers see it. The pass gives them their inputs, and collects whether the status has
 * changed and when the next pass is due. Times are epoch milliseconds.
 */
public interface SyncPass {
    /** The delay after which a kubelet syncs a pod again whose containers have exited or failed to start. */
    long PERIOD_MILLIS = 1_000;

    // ---- inputs

    /** Returns the time of the pass. */
    long now();

    /** Returns the last observed state of the pod. */
    PodView pod();

    /** Returns the pod's spec with the allocated resources. */
    PodSpec spec();

    /** Returns the pod's primary IP, or empty. */
    String address();

    /** Whether the image is on the node: by the pod's annotation, or because a pod there pulls it. */
    boolean nodeHasImage(String image);

    /** Returns how long a process takes to exit on SIGTERM. */
    long stopMillis();

    /** Returns what the commands of a container's run do, or null until they are interpreted. Another pass follows. */
    @Nullable
    ContainerOutcome outcome(Container container, int restarts);

    /**
     * Returns the kubelet's message for the first unresolved reference, or empty if there is none. Returns null while
     * the objects are being read; another pass follows.
     *
     * @param owner the name of the container that has the references, or empty for the pod's volumes
     */
    @Nullable
    String unresolved(String owner, List<Reference> references);

    /** Returns the message of a refusal of the named container or, for an empty name, of the sandbox. */
    String message(Refusal refusal, String container);

    /** Whether the resolved references of a container's variables have a value that no process can be given. */
    boolean hasUnfitValue(List<Reference> references);

    /** Whether the pass has stopped to read referenced objects. */
    boolean awaitsLookup();

    // ---- effects

    /**
     * Has the pod's checks and commands evaluated again if their outcome rests on values that may have changed.
     *
     * @param always whether the pod's own values count even if the outcome is shared with its replicas
     */
    void reevaluate(boolean always);

    /** Whether the time has come. If not, another pass follows at that time. */
    boolean isDue(long time);

    /** Requests another pass at the given time. */
    void wakeAt(long time);

    /** Notes that the pod's status has changed. */
    void change();

    /** Records a Normal event about a container. */
    void normal(Container container, String reason, String message);

    /** Records a Warning event about a container. */
    void warning(Container container, String reason, String message);
}
