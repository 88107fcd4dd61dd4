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
 * Compacts the history of the store once per interval, one API server at a time. The store says when: {@link #TIME_KEY} has
 * the time of the last turn, and so was written at the revision that can go one interval later. Servers that are restarted more
 * often than that compact all the same.
 *
 * <p>As kube-apiserver does, each turn writes the compacted revision to {@link RevisionQuery#COMPACTION_KEY}, so that both
 * kinds of servers can take turns. After a turn of a server that writes no time, the interval begins anew.
 */
public final class Compactor {
    /** Its value is in milliseconds since 1970. */
    private static final ByteString TIME_KEY = ByteString.copyFromUtf8("compact_time_key");
    private static final ByteString REVISION_KEY = ByteString.copyFromUtf8(RevisionQuery.COMPACTION_KEY);

    /**
     * What a turn has found or done.
     *
     * @param compactedRevision up to where this or another server has compacted; 0 when none has
     * @param untilNext when the next turn is due
     */
    public record Turn(long compactedRevision, Duration untilNext) {}

    private final KVGrpc.KVBlockingStub store;
    private final long timeoutMillis;
    private final Duration interval;
    private final InstantSource clock;

    Compactor(KVGrpc.KVBlockingStub store, long timeoutMillis, Duration interval, InstantSource clock) {
        this.store = store;
        this.timeoutMillis = timeoutMillis;
        this.interval = interval;
        this.clock = clock;
    }

    /**
     * Compacts if it is due. May be called at any time.
     *
     * @throws io.myriad.api.StatusException when the store does not answer
     */
    public Turn turn() {
        try {
            return tryTurn();
        } catch (StatusRuntimeException failure) {
            throw EtcdErrors.translate("compact", failure, timeoutMillis);
        }
    }

    private Turn tryTurn() {
        TxnResponse read = deadline()
                .txn(TxnRequest.newBuilder().addSuccess(get(REVISION_KEY)).addSuccess(get(TIME_KEY)).build());
        KeyValue revision = found(read.getResponses(0).getResponseRange());
        KeyValue time = found(read.getResponses(1).getResponseRange());
        long compacted = RevisionQuery.number(revision.getValue());
        long now = clock.millis();
        long last = RevisionQuery.number(time.getValue());
        Duration waited = Duration.ofMillis(now - last);
        // A time far ahead is from a clock that was set back.
        boolean timed = last > 0 && time.getModRevision() >= revision.getModRevision()
                && waited.plus(interval).isPositive();
        if (timed && waited.compareTo(interval) < 0) {
            return new Turn(compacted, interval.minus(waited));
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
            deadline().compact(CompactionRequest.newBuilder().setRevision(compacted).build());
        }
        return new Turn(compacted, interval);
    }

    private static RequestOp get(ByteString key) {
        return RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)).build();
    }

    /** Without value and revision if there is no such key. */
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
