package io.myriad.store.server.watch;

import java.nio.charset.StandardCharsets;

import io.grpc.stub.ServerCallStreamObserver;
import org.jspecify.annotations.Nullable;

import io.myriad.store.failpoint.Failpoint;
import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.mvcc.WatchSink;
import io.myriad.store.mvcc.Watcher;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.options.RequestLimits;
import io.myriad.store.wire.Wire;
import io.myriad.store.wire.WireMessage;

/**
 * Encodes {@code WatchResponse} messages. Events contain the stored bytes of their key-values; field numbers are those
 * of {@code rpc.proto}.
 */
final class WatchResponses implements WatchSink {

    private static final int EVENTS_FIELD = 11;

    private final StoreMember member;
    private final ServerCallStreamObserver<WireMessage> responses;

    WatchResponses(StoreMember member, ServerCallStreamObserver<WireMessage> responses) {
        this.member = member;
        this.responses = responses;
    }

    @Override
    public boolean isReady() { return responses.isReady(); }

    @Override
    public void created(long watchId, long revision) {
        send(control(watchId, revision, true, false, 0, ""));
    }

    @Override
    public void refused(String reason, long revision) {
        send(control(-1, revision, true, true, 0, reason));
    }

    @Override
    public void cancelled(long watchId, long revision) {
        send(control(watchId, revision, false, true, 0, ""));
    }

    @Override
    public void compacted(long watchId, long compactedRevision, long revision) {
        send(control(watchId, 0, false, true, compactedRevision, "")); // as in etcd, the header has no revision here
    }

    @Override
    public void progress(long watchId, long revision) {
        send(control(watchId, revision, false, false, 0, ""));
    }

    private void send(WireMessage message) {
        if (!responses.isCancelled()) {
            Failpoint.BEFORE_SEND_WATCH_RESPONSE.hit();
            responses.onNext(message);
        }
    }

    private WireMessage control(long watchId, long revision, boolean created, boolean cancelled, long compactedRevision,
            String reason) {
        WireMessage.Builder response = new WireMessage.Builder(2)
                .fields(member.machine().header().field(revision, member.term())).varint(2, watchId)
                .varint(3, created ? 1 : 0).varint(4, cancelled ? 1 : 0).varint(5, compactedRevision);
        if (!reason.isEmpty()) {
            response.bytes(6, reason.getBytes(StandardCharsets.UTF_8));
        }
        return response.build();
    }

    @Override
    public void events(Watcher watcher, KeyVersion[] events, int count, long revision) {
        byte[] header = member.machine().header().field(revision, member.term());
        boolean previous = watcher.spec().previous();
        WireMessage all = message(header, watcher.id(), events, 0, count, previous, false);
        long limit = member.options().requests().bytes() + (long) RequestLimits.MESSAGE_OVERHEAD_BYTES;
        if (!watcher.spec().fragment() || all.size() < limit || count < 2) {
            send(all);
            return;
        }
        int from = 0;
        while (from < count) {
            long size = header.length + 16L;
            int to = from;
            do {
                size += fieldSize(events[to], previous);
                to++;
            } while (to < count && size + fieldSize(events[to], previous) < limit);
            send(message(header, watcher.id(), events, from, to, previous, to < count));
            from = to;
        }
    }

    /** Encodes one watcher's events from index {@code from} to {@code to} as a response. */
    private static WireMessage message(byte[] header, long watchId, KeyVersion[] events, int from, int to,
            boolean withPrevious, boolean fragment) {
        WireMessage.Builder response = new WireMessage.Builder((withPrevious ? 2 : 1) * (to - from) + 1)
                .fields(header).varint(2, watchId).varint(7, fragment ? 1 : 0);
        byte[] @Nullable [] previous = withPrevious
                ? KeyVersion.keyValuesBefore(events, from, to)
                : new byte[to - from][];
        for (int i = from; i < to; i++) {
            KeyVersion event = events[i];
            // Read the bytes once: the value may be evicted between sizing and writing.
            byte[] keyValue = event.keyValue();
            byte[] before = previous[i - from];
            response.prefix(EVENTS_FIELD,
                    (event.isTombstone() ? 2 : 0) + Wire.bytesFieldSize(keyValue.length)
                            + (before == null ? 0 : Wire.bytesFieldSize(before.length)))
                    .varint(1, event.isTombstone() ? 1 : 0).bytes(2, keyValue);
            if (before != null) {
                response.bytes(3, before);
            }
        }
        return response.build();
    }

    /** Estimated size of an event; smaller if the previous key-value is compacted meanwhile. */
    private static int fieldSize(KeyVersion event, boolean withPrevious) {
        KeyVersion before = withPrevious ? event.previous() : null;
        return Wire.bytesFieldSize((event.isTombstone() ? 2 : 0) + Wire.bytesFieldSize(event.size())
                + (before == null || before.isTombstone() ? 0 : Wire.bytesFieldSize(before.size())));
    }
}
