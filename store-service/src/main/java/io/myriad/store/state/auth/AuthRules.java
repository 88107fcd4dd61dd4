package io.myriad.store.state.auth;

import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.myriad.store.lease.LeaseTable;
import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.operation.Authorized;
import io.myriad.store.operation.Caller;
import io.myriad.store.operation.LeaseRequest;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.StoreError;

/**
 * Authorizes requests with etcd's rules. Permissions are checked per key. Revoking or renewing a lease affects its keys
 * and requires write permission for all of them. Cluster-wide operations require the root role.
 */
public final class AuthRules {

    private AuthRules() {}

    /**
     * Authorizes a key operation; returns the error, or null if it is permitted. Both branches of a transaction are
     * checked, regardless of its comparisons.
     */
    public static @Nullable StoreError check(AuthState auth, LeaseTable leases, Caller caller, Operation operation) {
        if (!auth.enabled()) {
            return null;
        }
        StoreError error = auth.checkCurrent(caller);
        if (error != null) {
            return error;
        }
        return permits(auth.permissions(caller.name()), leases, operation) ? null : StoreError.PERMISSION_DENIED;
    }

    /** Authorizes reading a key range; returns the error, or null if it is permitted. */
    public static @Nullable StoreError checkRead(AuthState auth, Caller caller, KeyRange keys) {
        StoreError error = auth.checkCurrent(caller);
        return error != null || !auth.enabled() || auth.permissions(caller.name()).mayRead(keys)
                ? error
                : StoreError.PERMISSION_DENIED;
    }

    private static boolean permits(KeyPermissions permissions, LeaseTable leases, Operation operation) {
        if (permissions == KeyPermissions.ALL) {
            return true; // skips checking a lease's keys, of which there may be many
        }
        return switch (operation) {
            case Operation.Range range -> permissions.mayRead(range.query().keys());
            case Operation.Put put -> permitsPut(permissions, leases, put);
            case Operation.DeleteRange delete -> permissions.mayWrite(delete.keys())
                    && (!delete.previous() || permissions.mayRead(delete.keys()));
            case Operation.Txn txn ->
                txn.comparisons().stream().allMatch(comparison -> permissions.mayRead(comparison.keys()))
                        && permits(permissions, leases, txn.success()) && permits(permissions, leases, txn.failure());
            case Operation.Empty empty -> true;
        };
    }

    private static boolean permits(KeyPermissions permissions, LeaseTable leases, List<Operation> operations) {
        return operations.stream().allMatch(operation -> permits(permissions, leases, operation));
    }

    private static boolean permitsPut(KeyPermissions permissions, LeaseTable leases, Operation.Put put) {
        KeyRange key = KeyRange.single(put.key());
        return permissions.mayWrite(key) && (!put.previous() || permissions.mayRead(key))
                && (put.lease() == 0 || all(leases.get(put.lease()), permissions::mayWrite));
    }

    /** Checks that the caller may write all keys of a lease; returns the error or null. A missing lease has no keys. */
    public static @Nullable StoreError checkLeaseWrite(AuthState auth, LeaseTable leases, Caller caller, long lease) {
        return checkLease(auth, leases, caller, lease, true);
    }

    /** Checks that the caller may read all keys of a lease; returns the error or null. */
    public static @Nullable StoreError checkLeaseRead(AuthState auth, LeaseTable leases, Caller caller, long lease) {
        return checkLease(auth, leases, caller, lease, false);
    }

    private static @Nullable StoreError checkLease(AuthState auth, LeaseTable leases, Caller caller, long lease,
            boolean write) {
        StoreError error = auth.checkCurrent(caller);
        if (error != null || !auth.enabled()) {
            return error;
        }
        KeyPermissions permissions = auth.permissions(caller.name());
        return permissions == KeyPermissions.ALL
                || all(leases.get(lease), write ? permissions::mayWrite : permissions::mayRead)
                        ? null
                        : StoreError.PERMISSION_DENIED;
    }

    private static boolean all(LeaseTable.@Nullable Lease lease, Predicate<KeyRange> permitted) {
        if (lease == null) {
            return true;
        }
        for (byte[] key : lease.sortedKeys()) {
            if (!permitted.test(KeyRange.single(key))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Authorizes a replicated operation for the user who proposed it; returns the error or null. For the apply thread.
     */
    public static @Nullable StoreError check(AuthState auth, LeaseTable leases, Authorized authorized,
            @Nullable Operation decoded) {
        Caller caller = authorized.caller();
        return switch (authorized.command()) {
            case PUT, DELETE_RANGE, TXN -> check(auth, leases, caller, authorized.operation(decoded));
            case LEASE_GRANT -> auth.checkUser(caller);
            case LEASE_REVOKE ->
                checkLeaseWrite(auth, leases, caller, LeaseRequest.read(authorized.payload()).first());
            default -> auth.checkRoot(caller);
        };
    }
}
