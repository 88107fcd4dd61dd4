package io.myriad.apiserver.http.call;

import io.netty.channel.Channel;

import io.myriad.api.Status;

/** Handles requests, each on its own virtual thread. May block. */
public interface CallHandler {
    /** Whether to serve a new connection. Called on its event loop. */
    default boolean accepts(Channel connection) {
        return true;
    }

    /** Handles the request, responding now or later. An exception results in a 500 response. */
    void handle(HttpCall call);

    /** Responds to a request with a failure instead of serving it. It is authenticated and audited like any other. */
    default void reject(HttpCall call, Status status) {
        call.respond(status.code(), new byte[0]);
    }

    /**
     * Authenticates a request before its large body is read, so that the body's memory is charged to the user. Called
     * on a virtual thread; may block.
     *
     * @param head the request without its body; must not be responded to
     * @throws io.myriad.api.StatusException if authentication fails; the request is rejected with this status
     */
    default String caller(HttpCall head) {
        return "somebody";
    }
}
