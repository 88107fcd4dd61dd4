package io.myriad.control.http;

/** A request under way. */
public interface HttpCall {
    /** Gives it up: the receiver hears nothing more, except for what is being delivered now. */
    void cancel();
}
