package io.myriad.apiserver.storage;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;

import io.myriad.store.api.CompactionRequest;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.store.api.mvcc.KeyValue;

/**
 * Compacts the history of the store once per interval, one API server at a time. The schedule is kept in the store:
 * {@link #TIME_KEY} holds the time of the last round, and its mod revision is the revision to compact one interval
 * later. Compaction therefore also happens if servers restart more often than the interval.
 *
 * <p>Like kube-apiserver, each round writes the compacted revision to {@link RevisionQuery#COMPACTION_KEY}, so that
 * both kinds of servers can share a store. After a round by a server that does not write the time, the interval
 * restarts.
 *
 * <p>A full store rejects these writes, so {@link #reclaim} compacts it without them.
 */
public final class Compactor {
    /** The key that holds the time of the last compaction round, in milliseconds since the epoch. */
    private static final ByteString TIME_KEY = ByteString.copyFromUtf8("compact_time_key");
    private static final ByteString REVISION_KEY = ByteString.copyFromUtf8(RevisionQuery.COMPACTION_KEY);

    /**
     * The result of a compaction round.
     *
     * @param compactedRevision the revision compacted by this or another server; 0 if there was no compaction yet
     * @param untilNext the delay until the next round
     */
    public record Round(long compactedRevision, Duration untilNext) {}

    private final KVGrpc.KVBlockingStub store;
    private final long timeoutMillis;
    private final Duration interval;
    private final InstantSource clock;
    private final SpacePressure pressure;
    /** The revision that the next call of {@link #reclaim} compacts, or 0. */
    private long reclaimable;

    Compactor(KVGrpc.KVBlockingStub store, long timeoutMillis, Duration interval, InstantSource clock,
            SpacePressure pressure) {
        this.store = store;
        this.timeoutMillis = timeoutMillis;
        this.interval = interval;
        this.clock = clock;
        this.pressure = pressure;
    }

    /**
     * Compacts the store if a compaction is due. May be called at any time.
     *
     * @throws io.myriad.api.StatusException if the store does not respond
     */
    public Round compactIfDue() {
        try {
            return tryCompact();
        } catch (StatusRuntimeException e) {
            if (EtcdErrors.isFull(e)) {
                pressure.rejected(false);
            }
            throw EtcdErrors.translate("compact", e, timeoutMillis);
        }
    }

    /**
     * Compacts all history of a full store, up to its revision at the previous call, which gives watches time to pass
     * that revision. To be called every few seconds, by one thread.
     *
     * @return the compacted revision, or 0 if there was no compaction
     */
    public long reclaim() {
        try {
            long compacted = reclaimable > 0 && compact(reclaimable) ? reclaimable : 0;
            reclaimable = pressure.take()
                    ? deadline().range(get(REVISION_KEY).getRequestRange()).getHeader().getRevision()
                    : 0;
            return compacted;
        } catch (StatusRuntimeException e) {
            throw EtcdErrors.translate("compact", e, timeoutMillis);
        }
    }

    /** Returns false if the store lacks the revision, because it was compacted further or restored. */
    private boolean compact(long revision) {
        try {
            deadline().compact(CompactionRequest.newBuilder().setRevision(revision).build());
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == io.grpc.Status.Code.OUT_OF_RANGE) {
                return false;
            }
            throw e;
        }
    }

    private Round tryCompact() {
        TxnResponse read = deadline()
                .txn(TxnRequest.newBuilder().addSuccess(get(REVISION_KEY)).addSuccess(get(TIME_KEY)).build());
        KeyValue revision = found(read.getResponses(0).getResponseRange());
        KeyValue time = found(read.getResponses(1).getResponseRange());
        long compacted = RevisionQuery.number(revision.getValue());
        long now = clock.millis();
        long last = RevisionQuery.number(time.getValue());
        Duration waited = Duration.ofMillis(now - last);
        // Ignore a timestamp far in the future: the clock has been set back.
        boolean timed = last > 0 && time.getModRevision() >= revision.getModRevision()
                && waited.plus(interval).isPositive();
        if (timed && waited.compareTo(interval) < 0) {
            return new Round(compacted, interval.minus(waited));
        }
        TxnRequest.Builder take = TxnRequest.newBuilder()
                .addCompare(ConditionalWrites.lastWrittenAt(REVISION_KEY, revision.getModRevision()))
                .addCompare(ConditionalWrites.lastWrittenAt(TIME_KEY, time.getModRevision()))
                .addSuccess(put(TIME_KEY, now));
        if (timed) {
            take.addSuccess(put(REVISION_KEY, time.getModRevision()));
        }
        if (deadline().txn(take.build()).getSucceeded() && timed) {
            compacted = time.getModRevision();
            compact(compacted);
        }
        return new Round(compacted, interval);
    }

    private static RequestOp get(ByteString key) {
        return RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)).build();
    }

    /** Returns the key-value in the response, or an empty one if the key does not exist. */
    private static KeyValue found(RangeResponse response) {
        return response.getKvsCount() == 0 ? KeyValue.getDefaultInstance() : response.getKvs(0);
    }

    private static RequestOp put(ByteString key, long number) {
        return RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFromUtf8(Long.toString(number))))
                .build();
    }

    private KVGrpc.KVBlockingStub deadline() {
        return store.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    }
}
