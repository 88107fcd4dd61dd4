package io.myriad.store.grpc;

/**
 * Implemented by a stream tracer that wants the duration of its calls. The server keeps the start time, so all calls of
 * a method can share one tracer.
 */
public interface CallTimer {
    /** Called once per call, when it has been closed or cancelled. */
    void callTook(long nanos);
}
