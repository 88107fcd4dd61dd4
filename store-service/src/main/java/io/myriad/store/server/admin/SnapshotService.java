package io.myriad.store.server.admin;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

import io.grpc.stub.ServerCallStreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.disk.OwnerOnly;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Identities;
import io.myriad.store.server.rpc.Statuses;
import io.myriad.store.state.EtcdExport;
import io.myriad.store.wire.WireMessage;

/**
 * Implements {@code Maintenance.Snapshot}: sends this member's state as an etcd database. It is written to an unnamed
 * temporary file and sent from there as fast as the client reads, while entries are applied and requests served. As in
 * etcd, it is the local state, whether or not there is a leader.
 */
final class SnapshotService {

    /** Maximum number of concurrent snapshots. Each needs as much disk space as the state. */
    static final int MAX_SNAPSHOTS = 4;

    private static final long FILE_MINIMUM_BYTES = 1 << 20;
    private static final Logger log = LoggerFactory.getLogger(SnapshotService.class);

    private final StoreMember member;
    private final Semaphore slots = new Semaphore(MAX_SNAPSHOTS);
    /** Only one snapshot is written at a time, because it uses a CPU core and the disk. */
    private final ReentrantLock writing = new ReentrantLock();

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
            SnapshotStream stream = new SnapshotStream(member.readers(), responses, slots::release);
            Thread.ofPlatform().name("store-etcd-snapshot").daemon().start(() -> write(stream));
        }
    }

    private void write(SnapshotStream stream) {
        writing.lock();
        try {
            // Each version needs some space in addition to its key-value.
            if (!member.disk().hasRoomFor(FILE_MINIMUM_BYTES + 2 * member.footprint().keyValueBytes())) {
                stream.fail(Statuses.of(StoreError.NO_SPACE));
                return;
            }
            stream.send(file());
        } catch (IOException | RuntimeException e) {
            log.error("Failed to write snapshot: {}", e.toString());
            stream.fail(Statuses.internal());
        } finally {
            writing.unlock();
        }
    }

    private FileChannel file() throws IOException {
        Path path = member.bootstrap().raftDirectory().resolve("etcd-" + UUID.randomUUID());
        // On Linux the file is unlinked as soon as it is open, so that a crash leaves nothing behind.
        FileChannel file = OwnerOnly.open(path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE));
        try (EtcdExport state = member.export()) {
            state.write(file);
            return file;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }
}
