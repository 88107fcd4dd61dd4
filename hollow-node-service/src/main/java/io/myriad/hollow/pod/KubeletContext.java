package io.myriad.hollow.pod;

import java.time.InstantSource;
import java.util.random.RandomGenerator;

import io.myriad.hollow.api.PodApi;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.time.TimingWheel;

/** Dependencies shared by all simulated kubelets. */
public record KubeletContext(NodeProfile profile, PodApi api, TimingWheel wheel, InstantSource clock,
        RandomGenerator random,
        ReferencedObjects objects, VolumeMounts mounts, PodWriteQueue podWrites, CommandResults commands) {
    /** Creates a context that allows at most {@code podCallsMax} in-flight pod writes. */
    public static KubeletContext of(NodeProfile profile, PodApi api, TimingWheel wheel, InstantSource clock,
            RandomGenerator random, int podCallsMax) {
        ReferencedObjects objects = new ReferencedObjects(api, wheel, profile.kubemark());
        return new KubeletContext(profile, api, wheel, clock, random, objects, new VolumeMounts(objects, wheel),
                new PodWriteQueue(podCallsMax, clock), new CommandResults(api));
    }

    /** Makes exclusive mounts wait for the pods of the first nodes, which existed when the process started. */
    public void awaitPods(int nodes) {
        mounts.awaitPods(nodes);
    }

    /** Returns the number of in-flight pod writes. Thread-safe. */
    public int podCalls() {
        return podWrites.calls();
    }

    /** Returns the number of pods with a queued write. Thread-safe. */
    public int podsWaiting() {
        return podWrites.length();
    }

    /** Returns for how many seconds the oldest write of a pod has been queued. Thread-safe. */
    public double podWriteDelaySeconds() {
        return podWrites.delaySeconds();
    }

    /** Adds random jitter to a duration, so that nodes do not act in lockstep. */
    public long jittered(long millis, double part) {
        return millis + (long) (millis * part * random.nextDouble());
    }
}
