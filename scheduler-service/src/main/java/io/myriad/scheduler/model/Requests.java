package io.myriad.scheduler.model;

/**
 * The resource requests of a pod.
 *
 * @param resources the effective requests that must fit: the maximum of the containers' sum and the init containers'
 *         needs, with pod-level requests and overhead applied
 * @param scoredMilliCpu the non-zero CPU request: a container without one counts as {@link #DEFAULT_MILLI_CPU}
 * @param scoredMemoryBytes the non-zero memory request: a container without one counts as {@link #DEFAULT_MEMORY_BYTES}
 * @param ownMilliCpu {@code scoredMilliCpu} without pod-level requests, which upstream uses to score the incoming pod
 * @param ownMemoryBytes {@code scoredMemoryBytes} without pod-level requests
 */
public record Requests(Resources resources, long scoredMilliCpu, long scoredMemoryBytes, long ownMilliCpu,
        long ownMemoryBytes) {
    /** The CPU request assumed in scoring for a container without one. */
    public static final long DEFAULT_MILLI_CPU = 100;
    /** The memory request assumed in scoring for a container without one. */
    public static final long DEFAULT_MEMORY_BYTES = 200L * 1024 * 1024;
}
