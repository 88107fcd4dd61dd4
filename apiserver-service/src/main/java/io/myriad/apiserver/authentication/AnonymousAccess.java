package io.myriad.apiserver.authentication;

import java.util.Set;

/**
 * The configuration of anonymous authentication.
 *
 * @param allowed whether anonymous requests are enabled
 * @param paths the exact paths that allow them; empty for all paths
 */
public record AnonymousAccess(boolean allowed, Set<String> paths) {
    public AnonymousAccess {
        paths = Set.copyOf(paths);
    }

    /** Enables or disables anonymous requests for all paths. */
    public static AnonymousAccess of(boolean allowed) {
        return new AnonymousAccess(allowed, Set.of());
    }

    boolean allows(String path) {
        return allowed && (paths.isEmpty() || paths.contains(path));
    }
}
