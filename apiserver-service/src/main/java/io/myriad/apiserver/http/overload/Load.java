package io.myriad.apiserver.http.overload;

/**
 * How loaded a server is, or may be.
 *
 * @param buffersPercent bytes in flight, those of requests and answers, as a part of the memory for them
 * @param queueMillis how long a request waits for a thread
 * @param lagMillis how long an event loop takes to turn to a connection
 * @param heapPercent what garbage collections leave in the heap, as a part of it
 */
public record Load(int buffersPercent, long queueMillis, long lagMillis, int heapPercent) {
    static final Load NONE = new Load(0, 0, 0, 0);

    /** Whether any of the figures is above that of a threshold. */
    boolean exceeds(Load threshold) {
        return buffersPercent > threshold.buffersPercent || queueMillis > threshold.queueMillis
                || lagMillis > threshold.lagMillis || heapPercent > threshold.heapPercent;
    }

    @Override
    public String toString() {
        return "buffers " + buffersPercent + " %, queue " + queueMillis + " ms, event loop " + lagMillis + " ms, heap "
                + heapPercent + " %";
    }
}
