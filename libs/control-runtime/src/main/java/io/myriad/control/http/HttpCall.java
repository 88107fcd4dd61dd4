package io.myriad.control.http;

/** An in-flight request. */
public interface HttpCall {
    /** Cancels the request. The receiver gets no further calls, except for one already in progress. */
    void cancel();
}
