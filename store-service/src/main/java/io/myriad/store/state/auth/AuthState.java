package io.myriad.store.state.auth;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.auth.Permission;
import io.myriad.store.api.auth.Role;
import io.myriad.store.api.auth.User;
import io.myriad.store.operation.Caller;
import io.myriad.store.operation.StoreError;
import io.myriad.store.state.StoreMachine;

/**
 * Users, roles and permissions at one auth revision. Immutable; the {@link StoreMachine} holds the current one. As in
 * etcd, {@code root} is both the superuser and its role.
 *
 * @param enabled whether authentication is enabled
 * @param revision the auth revision; starts at 1 and grows by one with each change
 * @param secret signs simple tokens, the same on all members. Empty while authentication is disabled, and in a state
 *             imported from etcd until the first token is requested. Must never be logged
 * @param users by name
 * @param roles by name
 */
public record AuthState(boolean enabled, long revision, ByteString secret, SortedMap<String, Account> users,
        SortedMap<String, Role> roles, Map<String, KeyPermissions> cache) {

    /** The name of the superuser and of its role. */
    public static final String ROOT = "root";

    /** Authentication is disabled and there are no users. */
    public static final AuthState EMPTY = new AuthState(false, 1, ByteString.EMPTY, new TreeMap<>(), new TreeMap<>());

    /**
     * A user account.
     *
     * @param user the user, including the password hash
     * @param since the auth revision of the last password change; tokens issued before it are invalid
     */
    public record Account(User user, long since) {

        /** Omits the password hash. */
        @Override
        public String toString() {
            return user.getName().toStringUtf8() + user.getRolesList();
        }

        boolean hasRole(String role) {
            return user.getRolesList().contains(role);
        }

        /** Whether the user has no password and can authenticate only with a client certificate. */
        public boolean hasNoPassword() {
            return user.getOptions().getNoPassword();
        }
    }

    /** Omits the token secret. */
    @Override
    public String toString() {
        return (enabled ? "enabled" : "disabled") + ", revision " + revision + ", " + users.size() + " users, "
                + roles.size() + " roles";
    }

    /** Creates a state with an empty permission cache. */
    public AuthState(boolean enabled, long revision, ByteString secret, SortedMap<String, Account> users,
            SortedMap<String, Role> roles) {
        this(enabled, revision, secret, users, roles, new ConcurrentHashMap<>());
    }

    /** The account of a user, null if there is none. */
    public @Nullable Account account(String user) {
        return users.get(user);
    }

    /** Returns the names of a user's roles; empty if the user does not exist. */
    public List<String> rolesOf(String user) {
        Account account = users.get(user);
        return account == null ? List.of() : account.user.getRolesList();
    }

    /** Returns an error unless the caller is an existing user or authentication is disabled; otherwise null. */
    public @Nullable StoreError checkUser(Caller caller) {
        if (!enabled) {
            return null;
        }
        if (caller.name().isEmpty()) {
            return StoreError.USER_EMPTY;
        }
        return users.containsKey(caller.name()) ? null : StoreError.PERMISSION_DENIED;
    }

    /** Returns an error unless the caller has the root role or authentication is disabled; otherwise null. */
    public @Nullable StoreError checkRoot(Caller caller) {
        StoreError error = checkUser(caller);
        return error != null || !enabled || rolesOf(caller.name()).contains(ROOT)
                ? error
                : StoreError.PERMISSION_DENIED;
    }

    /**
     * Returns an error if the caller is not an existing user or was authenticated at an older auth revision; otherwise,
     * or if authentication is disabled, null.
     */
    @Nullable
    StoreError checkCurrent(Caller caller) {
        if (!enabled) {
            return null;
        }
        if (caller.name().isEmpty()) {
            return StoreError.USER_EMPTY;
        }
        if (caller.authRevision() < revision) {
            return StoreError.AUTH_OLD_REVISION;
        }
        return users.containsKey(caller.name()) ? null : StoreError.PERMISSION_DENIED;
    }

    /** Returns the key permissions of a user. The result is cached. */
    KeyPermissions permissions(String user) {
        KeyPermissions known = cache.get(user);
        if (known != null) {
            return known;
        }
        List<String> names = rolesOf(user);
        KeyPermissions computed = names.contains(ROOT)
                ? KeyPermissions.ALL
                : KeyPermissions.of(names.stream().filter(roles::containsKey)
                        .flatMap(role -> role(role).getKeyPermissionList().stream()).toList());
        if (users.containsKey(user)) {
            cache.put(user, computed);
        }
        return computed;
    }

    private Role role(String name) {
        return Objects.requireNonNull(roles.get(name));
    }

    /**
     * Returns the permissions of a role as reported to clients, or null if the role does not exist. The root role's
     * full access is implicit and not stored.
     */
    public @Nullable List<Permission> permissionsOf(String role) {
        Role found = roles.get(role);
        if (found == null) {
            return null;
        }
        return role.equals(ROOT)
                ? List.of(Permission.newBuilder().setPermType(Permission.Type.READWRITE)
                        .setRangeEnd(ByteString.copyFrom(new byte[]{0})).build())
                : found.getKeyPermissionList();
    }
}
