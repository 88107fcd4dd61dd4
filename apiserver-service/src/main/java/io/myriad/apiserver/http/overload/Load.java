package io.myriad.apiserver.http.overload;

/**
 * A measurement of the server's load, or a threshold for it.
 *
 * @param buffersPercent the memory used by request and response buffers, as a percentage of its limit
 * @param queueMillis how long a request waits for a thread
 * @param lagMillis the event loop lag
 * @param heapPercent the heap usage after garbage collection, in percent
 */
public record Load(int buffersPercent, long queueMillis, long lagMillis, int heapPercent) {
    static final Load NONE = new Load(0, 0, 0, 0);

    /** Whether any measurement exceeds its threshold. */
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
