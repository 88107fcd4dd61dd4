package io.myriad.hollow.core;

import java.time.InstantSource;
import java.util.random.RandomGenerator;

/** Dependencies shared by all simulated kubelets. */
record KubeletContext(NodeProfile profile, PodApi api, TimingWheel wheel, InstantSource clock, RandomGenerator random,
        ReferencedObjects objects, VolumeMounts mounts, PodWriteQueue podWrites, CommandResults commands) {
    /** @param podCallsMax the maximum number of in-flight pod writes */
    static KubeletContext of(NodeProfile profile, PodApi api, TimingWheel wheel, InstantSource clock,
            RandomGenerator random, int podCallsMax) {
        ReferencedObjects objects = new ReferencedObjects(api, wheel);
        return new KubeletContext(profile, api, wheel, clock, random, objects, new VolumeMounts(objects, wheel),
                new PodWriteQueue(podCallsMax), new CommandResults(api));
    }

    /** Makes exclusive mounts wait for the pods of the first nodes, which existed when the process started. */
    void awaitPods(int nodes) {
        mounts.awaitPods(nodes);
    }

    /** Returns the number of in-flight pod writes. Thread-safe. */
    int podCalls() {
        return podWrites.calls();
    }

    /** Returns the number of pods with a queued write. Thread-safe. */
    int podsWaiting() {
        return podWrites.length();
    }

    /** Adds random jitter to a duration, so that nodes do not act in lockstep. */
    long jittered(long millis, double part) {
        return millis + (long) (millis * part * random.nextDouble());
    }
}
