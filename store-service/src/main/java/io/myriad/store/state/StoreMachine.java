package io.myriad.store.state;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.WireReader;
import io.myriad.store.lease.LeaseClock;
import io.myriad.store.lease.LeaseTable;
import io.myriad.store.mvcc.CompactedException;
import io.myriad.store.mvcc.Footprint;
import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.mvcc.MvccStore;
import io.myriad.store.mvcc.RangeResult;
import io.myriad.store.mvcc.ResultTooLargeException;
import io.myriad.store.mvcc.RevisionStatus;
import io.myriad.store.mvcc.StoreView;
import io.myriad.store.mvcc.ValueBudget;
import io.myriad.store.mvcc.ValueCacheStats;
import io.myriad.store.mvcc.ValueSource;
import io.myriad.store.mvcc.WriteView;
import io.myriad.store.operation.Authorized;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.LeaseCheckpoint;
import io.myriad.store.operation.LeaseRequest;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.OperationDecoder;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.ResponseHeader;
import io.myriad.store.operation.Responses;
import io.myriad.store.operation.StoreError;
import io.myriad.store.state.auth.AuthOperation;
import io.myriad.store.state.auth.AuthRules;
import io.myriad.store.state.auth.AuthState;
import io.myriad.store.value.ValueStoreUnavailableException;

/**
 * The replicated state machine: applies operations to keys, leases, members, users and alarms. One thread applies;
 * {@link #view}, {@link #leases} and {@link #readTxn} are thread-safe.
 *
 * <p>An operation is validated completely before it changes anything, so it is atomic.
 */
public final class StoreMachine {

    /**
     * Minimum TTL in seconds; shorter ones are raised to it. As in etcd: one and a half election timeouts, rounded up.
     */
    public static final long MIN_TTL_SECONDS = 2;

    private final ResponseHeader header;
    private final LeaseClock clock;
    private final LongSupplier nanoTime;
    private volatile Membership membership = Membership.UNKNOWN;
    private volatile MvccStore store = new MvccStore();
    private volatile LeaseTable leases = new LeaseTable();
    private final Alarms alarms = new Alarms();
    private volatile AuthState auth = AuthState.EMPTY;
    private final OperationCounts counts = new OperationCounts();
    private volatile KeyOperations keys = new KeyOperations(leases, counts);
    private LongSupplier keptRevision = () -> Long.MAX_VALUE;
    private MvccStore.Removals removals = (_, _, _) -> {};
    private final ValueCacheStats valueFigures = new ValueCacheStats();
    private @Nullable BlockingValueSource valueSource;
    private ValueBudget valueBudget = ValueBudget.UNLIMITED;

    public StoreMachine(ResponseHeader header, LeaseClock clock, LongSupplier nanoTime) {
        this.header = header;
        this.clock = clock;
        this.nanoTime = nanoTime;
    }

    /** The published state of all keys. */
    public StoreView view() {
        return store.view();
    }

    public LeaseTable leases() {
        return leases;
    }

    /** The active alarms. Thread-safe. */
    public Alarms alarms() {
        return alarms;
    }

    /** Users and roles, and whether authentication is enabled. Thread-safe. */
    public AuthState auth() {
        return auth;
    }

    /** Operation counters since the process started. */
    public OperationCounts counts() {
        return counts;
    }

    public ResponseHeader header() {
        return header;
    }

    /** Size of all versions, as of the last published change. Thread-safe. */
    public Footprint footprint() {
        return store.footprint();
    }

    /** Size of the values evicted from memory. Thread-safe. */
    public long savedBytes() {
        return store.savedBytes();
    }

    /** Counters of the value cache. */
    public ValueCacheStats valueFigures() {
        return valueFigures;
    }

    /** Allows values that are stored elsewhere to be evicted from memory. To be called before anything is applied. */
    void keepValuesIn(ValueSource source, ValueBudget budget) {
        valueSource = new BlockingValueSource(source);
        valueBudget = budget;
        store.keepValuesIn(valueSource, budget, valueFigures);
    }

    /** Makes {@link #apply} throw instead of waiting for a value that cannot be read. Thread-safe. */
    public void endWaiting() {
        if (valueSource != null) {
            valueSource.end();
        }
    }

    /** Loads the versions of a store that will replace this machine's. */
    MvccStore.Loader loader(long revision, long compactedRevision, long storedBytes) {
        return valueSource == null
                ? new MvccStore.Loader(revision, compactedRevision)
                : new MvccStore.Loader(revision, compactedRevision, valueSource, valueBudget, valueFigures,
                        storedBytes);
    }

    /** Keeps events after the supplied revision in spite of compaction; see {@link MvccStore#keepHistoryAfter}. */
    public void keepHistoryAfter(LongSupplier revision) {
        keptRevision = revision;
        store.keepHistoryAfter(revision);
    }

    /** See {@link MvccStore#onRemoval}. */
    void onRemoval(MvccStore.Removals consumer) {
        removals = consumer;
        store.onRemoval(consumer);
    }

    /** See {@link MvccStore#removeCompacted}. */
    public boolean removeCompacted(int maxVersions) {
        return store.removeCompacted(maxVersions);
    }

    /** See {@link MvccStore#hasVersionsToRemove}. */
    public boolean hasVersionsToRemove(long compaction) {
        return store.hasVersionsToRemove(compaction);
    }

    /** See {@link MvccStore#versionsToRemove}. */
    public long versionsToRemove() {
        return store.versionsToRemove();
    }

    /** Makes applied changes visible to readers. */
    public void publish() {
        store.publish();
    }

    MvccStore store() {
        return store;
    }

    /** Replaces the whole state with that of a snapshot. */
    void restore(MvccStore restoredStore, LeaseTable restoredLeases, StateSections sections) {
        alarms.restore(sections.alarms());
        auth = sections.auth();
        membership = sections.membership();
        restoredStore.keepHistoryAfter(keptRevision);
        restoredStore.onRemoval(removals);
        store = restoredStore;
        leases = restoredLeases;
        keys = new KeyOperations(leases, counts);
    }

    /**
     * Applies one operation.
     *
     * @param decoded the payload as a key operation; null: it is decoded from the payload
     * @param term the term of the log entry
     * @param answered whether a client of this member waits for the reply; if not, values that only the reply needs are
     *         not read
     */
    public Reply apply(Command command, byte[] payload, @Nullable Operation decoded, long term, boolean answered) {
        if (valueSource != null) {
            valueSource.applying();
        }
        // A member that has not applied AUTH_ENABLE yet still proposes unauthenticated requests; they are rejected
        // here.
        boolean secretMissing = command == Command.AUTH_ENABLE && auth.secret().isEmpty();
        return auth.enabled() && isClientCommand(command) && !secretMissing
                ? StoreError.USER_EMPTY
                : applyPermitted(command, payload, decoded, term, answered);
    }

    /** Whether a command comes from clients and not from members themselves. */
    private static boolean isClientCommand(Command command) {
        return switch (command) {
            case COMPACT, LEASE_EXPIRE, LEASE_CHECKPOINT, MEMBER_ALARM, AUTHORIZED, MEMBER_PUBLISH, MEMBERS_INITIAL,
                    MEMBER_ADD, MEMBER_REMOVE, MEMBER_UPDATE, MEMBER_PROMOTE, FORCE_NEW_CLUSTER ->
                false;
            default -> true;
        };
    }

    private Reply applyPermitted(Command command, byte[] payload, @Nullable Operation decoded, long term,
            boolean answered) {
        if (changesKeys(command) && alarms.isRaised(Alarms.Type.CORRUPT)) {
            return StoreError.CORRUPT;
        }
        return switch (command) {
            case PUT, DELETE_RANGE, TXN -> {
                Operation operation = decoded != null ? decoded : OperationDecoder.operation(command, payload);
                yield change(answered ? operation : operation.unanswered(), term);
            }
            case COMPACT -> compact(payload, term);
            case LEASE_GRANT -> grant(payload, term);
            case LEASE_REVOKE -> revoke(LeaseRequest.read(payload).first(), term);
            case LEASE_EXPIRE -> {
                LeaseRequest request = LeaseRequest.read(payload);
                yield request.second() == term ? revoke(request.first(), term) : StoreError.EARLIER_TERM;
            }
            case LEASE_CHECKPOINT -> checkpoint(LeaseCheckpoint.read(payload), term);
            case MEMBER_PUBLISH, MEMBERS_INITIAL, MEMBER_ADD, MEMBER_REMOVE, MEMBER_UPDATE, MEMBER_PROMOTE,
                    FORCE_NEW_CLUSTER ->
                changeMembers(command, payload, term);
            case ALARM, MEMBER_ALARM -> AlarmOperation.apply(alarms, payload, command == Command.MEMBER_ALARM,
                    header.field(store.latest().revision(), term));
            case AUTHORIZED -> authorized(Authorized.read(payload), decoded, term, answered);
            case AUTH_ENABLE, AUTH_DISABLE, USER_ADD, USER_DELETE, USER_CHANGE_PASSWORD, USER_GRANT_ROLE,
                    USER_REVOKE_ROLE, ROLE_ADD, ROLE_DELETE, ROLE_GRANT_PERMISSION, ROLE_REVOKE_PERMISSION ->
                changeAuth(command, payload, term);
        };
    }

    private Reply authorized(Authorized authorized, @Nullable Operation decoded, long term, boolean answered) {
        if (authorized.command() == Command.AUTHORIZED) {
            throw new IllegalStateException("nested authorized operation");
        }
        StoreError error = AuthRules.check(auth, leases, authorized, decoded);
        return error != null
                ? error
                : applyPermitted(authorized.command(), authorized.payload(), decoded, term, answered);
    }

    private Reply change(Operation operation, long term) {
        return switch (operation) {
            case Operation.Put put -> put(put, term);
            case Operation.DeleteRange delete -> deleteRange(delete, term);
            case Operation.Txn txn -> txn(txn, term);
            case Operation.Range range -> throw new IllegalStateException("unexpected range in the log");
            case Operation.Empty empty -> throw new IllegalStateException("unexpected empty operation in the log");
        };
    }

    private Reply changeAuth(Command command, byte[] payload, long term) {
        return switch (AuthOperation.apply(auth, command, payload)) {
            case AuthOperation.Outcome.Refused refused -> refused.error();
            case AuthOperation.Outcome.Next next -> {
                auth = next.state();
                yield Reply.of(Responses.headerOnly(header.field(store.latest().revision(), term)));
            }
        };
    }

    /** Whether a command changes keys or leases. Such commands are rejected while the CORRUPT alarm is active. */
    private static boolean changesKeys(Command command) {
        return switch (command) {
            case PUT, DELETE_RANGE, TXN, COMPACT, LEASE_GRANT, LEASE_REVOKE, LEASE_EXPIRE -> true;
            default -> false;
        };
    }

    /**
     * Returns the error for operations that add data while the NOSPACE alarm is active, or null. Operations that remove
     * data are still allowed.
     */
    private @Nullable StoreError noSpaceError() {
        return alarms.isRaised(Alarms.Type.NO_SPACE) ? StoreError.NO_SPACE : null;
    }

    private Reply put(Operation.Put put, long term) {
        StoreError refusal = noSpaceError();
        StoreError error = refusal != null ? refusal : keys.check(put, store.latest());
        if (error != null) {
            return error;
        }
        WriteView write = store.begin();
        KeyVersion before = keys.put(put, write);
        write.commit();
        return Reply.of(Responses.put(header.field(store.latest().revision(), term), put.previous() ? before : null));
    }

    private Reply deleteRange(Operation.DeleteRange delete, long term) {
        WriteView write = store.begin();
        KeyVersion[] deleted = keys.delete(delete.keys(), write);
        write.commit();
        return Reply
                .of(Responses.deleteRange(header.field(store.latest().revision(), term), deleted, delete.previous()));
    }

    private Reply txn(Operation.Txn txn, long term) {
        if (noSpaceError() != null && txn.mayPut()) {
            return StoreError.NO_SPACE;
        }
        TxnPlan plan = TxnPlan.of(txn, store.latest());
        StoreError error = keys.check(plan, store.latest());
        if (error != null) {
            return error;
        }
        WriteView write = store.begin();
        List<Responses.TxnPart> parts = keys.execute(plan, write, write);
        write.commit();
        return Reply.of(Responses.txn(header.field(store.latest().revision(), term), plan.succeeded(), parts));
    }

    /** Executes a read-only transaction on the newest view. */
    public Reply readTxn(Operation.Txn txn, long term) {
        return read(view -> {
            TxnPlan plan = TxnPlan.of(txn, view);
            StoreError error = keys.check(plan, view);
            if (error == null && BytesToRead.of(plan.operations(), view) > valueBudget.resultBytes()) {
                error = StoreError.RESPONSE_TOO_LARGE;
            }
            return error != null
                    ? error
                    : Reply.of(Responses.txn(header.field(view.revision(), term), plan.succeeded(),
                            keys.execute(plan, view, null)));
        });
    }

    /**
     * Whether there is enough memory for the reply to an operation, according to the newest view. To be checked before
     * the operation is proposed: once it is in the log, all members execute it and the client needs a reply.
     * Thread-safe.
     */
    public boolean hasRoomForAnswer(Operation operation) {
        return hasRoomForAnyAnswer() || BytesToRead.of(operation, view()) <= valueBudget.resultBytes();
    }

    /** Whether so few values are evicted that there is enough memory for any reply. Thread-safe. */
    public boolean hasRoomForAnyAnswer() {
        return store.savedBytes() <= valueBudget.resultBytes();
    }

    /** Executes a range on the newest view. */
    public Reply range(Operation.Range range, long term) {
        counts.ranges().increment();
        return read(view -> {
            RangeResult result = view.range(range.query());
            if (result.status() == RevisionStatus.COMPACTED && range.query().revision() <= 0) {
                throw new CompactedException("the view");
            }
            StoreError error = errorOf(result.status());
            return error != null
                    ? error
                    : Reply.of(
                            KeyOperations.rangeResponse(header.field(result.revision(), term), range.query(), result));
        });
    }

    /** If the view is compacted while it is read, the query is retried on a newer one. */
    private Reply read(Function<StoreView, Reply> query) {
        StoreView view = view();
        while (true) {
            try {
                return query.apply(view);
            } catch (ResultTooLargeException e) {
                return StoreError.RESPONSE_TOO_LARGE;
            } catch (UncheckedIOException e) {
                if (e.getCause() instanceof ValueStoreUnavailableException) {
                    return StoreError.VALUES_UNAVAILABLE;
                }
                throw e;
            } catch (CompactedException e) {
                StoreView newer = view();
                if (newer == view) {
                    throw new IllegalStateException("value is missing", e);
                }
                view = newer;
            }
        }
    }

    /** Returns the error for an unreadable revision, or null if it is available. */
    public static @Nullable StoreError errorOf(RevisionStatus status) {
        return switch (status) {
            case AVAILABLE -> null;
            case COMPACTED -> StoreError.COMPACTED;
            case FUTURE -> StoreError.FUTURE_REVISION;
        };
    }

    private Reply compact(byte[] payload, long term) {
        long revision = 0;
        WireReader reader = new WireReader(payload);
        while (reader.next()) {
            if (reader.fieldNumber() == 1) {
                revision = reader.number();
            }
        }
        StoreError error = errorOf(store.compact(revision));
        return error != null ? error : Reply.of(Responses.headerOnly(header.field(store.latest().revision(), term)));
    }

    private Reply changeMembers(Command command, byte[] payload, long term) {
        return switch (MembershipOperation.apply(membership, command, payload)) {
            case MembershipOperation.Outcome.Refused refused -> refused.error();
            case MembershipOperation.Outcome.Next next -> {
                membership = next.state();
                yield Reply.of(Responses.headerOnly(header.field(store.latest().revision(), term)));
            }
        };
    }

    /** The members of the cluster. Thread-safe. */
    public Membership membership() {
        return membership;
    }

    private Reply grant(byte[] payload, long term) {
        StoreError refusal = noSpaceError();
        if (refusal != null) {
            return refusal;
        }
        LeaseRequest request = LeaseRequest.read(payload);
        long ttl = request.first();
        long id = request.second();
        if (id == 0) {
            return StoreError.LEASE_NOT_FOUND;
        }
        if (ttl > LeaseTable.MAX_TTL_SECONDS) {
            return StoreError.LEASE_TTL_TOO_LARGE;
        }
        if (leases.get(id) != null) {
            return StoreError.LEASE_EXISTS;
        }
        LeaseTable.Lease lease = leases.grant(id, Math.max(ttl, MIN_TTL_SECONDS));
        clock.granted(id, lease.ttlSeconds(), nanoTime.getAsLong());
        return Reply
                .of(LeaseRequest.grantResponse(header.field(store.latest().revision(), term), id, lease.ttlSeconds()));
    }

    private Reply checkpoint(LeaseCheckpoint checkpoint, long term) {
        if (checkpoint.term() != term) {
            // A later leader may have renewed the leases since.
            return StoreError.EARLIER_TERM;
        }
        checkpoint.leases().forEach(leases::checkpoint);
        return Reply.of(Responses.headerOnly(header.field(store.latest().revision(), term)));
    }

    private Reply revoke(long id, long term) {
        LeaseTable.Lease lease = leases.get(id);
        if (lease == null) {
            return StoreError.LEASE_NOT_FOUND;
        }
        WriteView write = store.begin();
        for (byte[] key : lease.sortedKeys()) {
            write.deleteRange(KeyRange.single(key));
        }
        write.commit();
        leases.remove(id);
        clock.revoked(id);
        return Reply.of(Responses.headerOnly(header.field(store.latest().revision(), term)));
    }
}
