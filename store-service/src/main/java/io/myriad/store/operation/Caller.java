package io.myriad.store.operation;

/**
 * The user that makes a request.
 *
 * @param name the user name; empty if not authenticated
 * @param authRevision the auth revision at which the user was authenticated
 */
public record Caller(String name, long authRevision) {

    /** An unauthenticated caller. */
    public static final Caller ANONYMOUS = new Caller("", 0);
}
