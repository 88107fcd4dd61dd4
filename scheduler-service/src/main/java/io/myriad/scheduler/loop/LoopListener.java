package io.myriad.scheduler.loop;

import io.myriad.scheduler.core.ExtensionPoint;
import io.myriad.scheduler.queue.QueuedPod;
import io.myriad.scheduler.queue.SchedulingQueue;

/** Receives the scheduling loop's measurements for metrics. Called on the loop's thread. */
public interface LoopListener {
    /** Records the duration of the scheduling algorithm. */
    void decided(long nanos);

    /** Records the duration and status of an extension point. */
    void passed(ExtensionPoint point, String profile, boolean success, long nanos);

    /** Records a failed scheduling attempt, with the result {@code unschedulable} or {@code error}. */
    void attempted(String result, QueuedPod pod, long nanos);

    /**
     * Records a bound pod.
     *
     * @param nanos the time from the scheduling cycle until the binding was written
     */
    void bound(QueuedPod pod, long nanos, long nowMillis);

    /**
     * Records how long a pod waited for a device's binding conditions.
     *
     * @param profile the pod's scheduler name
     * @param status {@code success}, {@code failure} or {@code timeout}
     */
    void prepared(String profile, String driver, String status, long millis);

    /** Records a preemption attempt and its number of victims. */
    void preempted(int victims);

    /** Reports the queue and cache sizes after a step of the loop. */
    void stepped(SchedulingQueue queue, int pods, int assumed, int nodes, int classes);
}
