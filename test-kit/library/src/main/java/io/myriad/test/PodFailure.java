package io.myriad.test;

/** How the pods of {@link ClusterScope#failPods} fail. */
public enum PodFailure {
    /** The containers exit with code 1 after each start, which leads to {@code CrashLoopBackOff}. */
    CRASH,
    /** The containers run, but fail their readiness probes. */
    NEVER_READY,
    /** The images cannot be pulled: {@code ErrImagePull}, then {@code ImagePullBackOff}. */
    IMAGE_PULL,
    /** The containers are {@code OOMKilled} one second after each start. */
    OUT_OF_MEMORY
}
