package io.myriad.store.server.admin;

import java.io.IOException;
import java.util.concurrent.Semaphore;

import io.grpc.stub.ServerCallStreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.operation.StoreError;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Identities;
import io.myriad.store.server.rpc.Statuses;
import io.myriad.store.state.EtcdExport;
import io.myriad.store.wire.WireMessage;

/**
 * Implements {@code Maintenance.Snapshot}: sends this member's state as an etcd database. It is encoded as fast as the client
 * reads, without a temporary file, while entries are applied and requests served. As in etcd, it is the local state,
 * whether or not there is a leader.
 */
final class SnapshotService {

    /** Maximum number of concurrent snapshots. Each has a thread, and a reference to every version. */
    static final int MAX_SNAPSHOTS = 4;

    private static final Logger log = LoggerFactory.getLogger(SnapshotService.class);

    private final StoreMember member;
    private final Semaphore slots = new Semaphore(MAX_SNAPSHOTS);

    SnapshotService(StoreMember member) {
        this.member = member;
    }

    void call(byte[] request, ServerCallStreamObserver<WireMessage> responses) {
        StoreError denied = member.machine().auth().checkRoot(Identities.current().caller());
        if (denied != null) {
            responses.onError(Statuses.of(denied));
        } else if (!slots.tryAcquire()) {
            responses.onError(Statuses.of(StoreError.TOO_MANY_REQUESTS));
        } else {
            SnapshotStream stream = new SnapshotStream(responses, SnapshotStream.MAX_STALL);
            Thread.ofPlatform().name("store-etcd-snapshot").daemon().start(() -> send(stream, responses));
        }
    }

    private void send(SnapshotStream stream, ServerCallStreamObserver<WireMessage> responses) {
        try {
            try (EtcdExport state = member.export()) {
                state.write(stream, stream::expect);
                stream.finish();
            } finally {
                slots.release();
            }
            responses.onCompleted();
        } catch (IOException | RuntimeException e) {
            if (!stream.isCancelled()) {
                log.error("Failed to send snapshot: {}", e.toString());
                responses.onError(Statuses.unknown("failed to send the snapshot: " + e.getMessage()));
            }
        }
    }
}
