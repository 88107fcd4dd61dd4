package io.myriad.apiserver.http.call;

import io.netty.channel.Channel;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.storage.WatchCursor;

/**
 * The points at which the server of the test library records requests and injects faults. Only that server registers a
 * bean of this type, so no flag or request can enable this elsewhere.
 */
public interface RequestInterceptor {
    /** Does nothing. */
    RequestInterceptor NONE = new RequestInterceptor() {};

    /** Whether to serve a new connection. Called on its event loop. */
    default boolean accepts(Channel connection) {
        return true;
    }

    /** Called when the effective user of a request is known. */
    default void authenticated(HttpCall call, RequestInfo info, User user) {}

    /** Called before an authorized request is served. May block, or throw a StatusException to reject it. */
    default void authorized(HttpCall call, RequestInfo info) {}

    /** Whether a write may proceed that requires a further permission, such as {@code create} for an apply. */
    default boolean allowsWrite(Authorizer.Attributes permission, boolean granted) {
        return granted;
    }

    /** Whether a write may proceed for which OwnerReferencesPermissionEnforcement requires a permission. */
    default boolean allowsOwnerReference(Authorizer.Attributes permission, boolean granted) {
        return granted;
    }

    /**
     * Returns the cursor from which a new watch is served.
     *
     * @param onReady makes the watch poll its cursor
     */
    default WatchCursor watching(HttpCall call, RequestInfo info, WatchCursor cursor, Runnable onReady) {
        return cursor;
    }
}
