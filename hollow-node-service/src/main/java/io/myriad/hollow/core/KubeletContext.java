package io.myriad.hollow.core;

import java.time.InstantSource;
import java.util.random.RandomGenerator;

/** Dependencies shared by all simulated kubelets. */
record KubeletContext(NodeProfile profile, PodApi api, TimingWheel wheel, InstantSource clock, RandomGenerator random,
        ReferencedObjects objects, VolumeMounts mounts, PodWriteQueue podWrites, CommandResults commands) {
    /** Adds random jitter to a duration, so that nodes do not act in lockstep. */
    long jittered(long millis, double part) {
        return millis + (long) (millis * part * random.nextDouble());
    }
}
