package io.myriad.apiserver.http.call;

/** Handles requests, each on its own virtual thread. May block. */
public interface CallHandler {
    /** Answers the call, now or later; whatever it throws ends the call with 500. */
    void handle(HttpCall call);

    /**
     * Who sends a request, asked before a long body is taken from them; callers of one name share the memory for bodies.
     * Called on a virtual thread; may block.
     *
     * @param head the request without its body, not to be answered
     * @throws io.myriad.api.StatusException when nobody vouches for them: the request is refused with this
     */
    default String caller(HttpCall head) {
        return "somebody";
    }
}
