package io.myriad.store;

import java.io.IOException;
import java.util.Objects;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.restore.PrepareRequest;
import io.myriad.store.api.restore.RestoreRequest;
import io.myriad.store.api.restore.UploadRequest;
import io.myriad.store.disk.CompressedParts;
import io.myriad.store.disk.OwnerOnly;
import io.myriad.store.server.admin.RestoreService;
import io.myriad.store.server.maintenance.DiskSpace;
import io.myriad.store.server.member.InitialState;

/**
 * Builds a member's data from an uploaded snapshot in the staging area of its data directory, while the member keeps
 * serving. A step that fails leaves nothing behind.
 */
final class StagedRestore implements RestoreService.Steps {
    private static final Logger log = LoggerFactory.getLogger(StagedRestore.class);

    private final DataDirectory directory;
    private final ClusterOptions cluster;
    private final LongSupplier usableBytes;
    private final Runnable restart;
    private Phase phase = Phase.NONE;
    private long clusterId;
    /** The uploaded snapshot, until it has been imported. */
    private @Nullable CompressedParts snapshot;
    private long expectedBytes;

    private enum Phase {
        NONE, UPLOADING, PREPARED, COMMITTED
    }

    StagedRestore(DataDirectory directory, ClusterOptions cluster, LongSupplier usableBytes, Runnable restart) {
        this.directory = directory;
        this.cluster = cluster;
        this.usableBytes = usableBytes;
        this.restart = restart;
    }

    @Override
    public synchronized void upload(UploadRequest request) throws IOException {
        if (request.getOffset() == 0 && phase != Phase.COMMITTED) {
            begin(request);
        }
        require(request.getClusterId(), Phase.UPLOADING);
        CompressedParts file = Objects.requireNonNull(snapshot);
        try {
            if (file.size() != request.getOffset()) {
                throw new IOException("expected the part of the snapshot at offset " + file.size());
            }
            file.append(request.getBlob().asReadOnlyByteBuffer());
        } catch (IOException e) {
            discard();
            throw e;
        }
    }

    private void begin(UploadRequest request) throws IOException {
        discard();
        OwnerOnly.create(directory.staging());
        snapshot = new CompressedParts(directory.staging(),
                new DiskSpace(directory.staging(), usableBytes)::requireRoomFor);
        expectedBytes = request.getSize();
        clusterId = request.getClusterId();
        phase = Phase.UPLOADING;
    }

    @Override
    public synchronized void prepare(PrepareRequest request) throws IOException {
        require(request.getClusterId(), Phase.UPLOADING);
        try {
            if (request.getMembers() != cluster.members().size()) {
                throw new IOException("--initial-cluster has " + cluster.members().size() + " members, but "
                        + request.getMembers() + " are being restored");
            }
            CompressedParts file = Objects.requireNonNull(snapshot);
            if (file.size() != expectedBytes) {
                throw new IOException("received " + file.size() + " bytes of the snapshot instead of " + expectedBytes);
            }
            InitialState.make(file, request.getRevision(), directory.stagedRaft(), cluster.members(),
                    usableBytes, directory.current());
            file.delete();
            snapshot = null;
        } catch (IOException | RuntimeException e) {
            discard();
            throw e;
        }
        phase = Phase.PREPARED;
    }

    @Override
    public synchronized void commit(RestoreRequest request) throws IOException {
        require(request.getClusterId(), Phase.PREPARED);
        directory.commitStaged(
                new NewMember(new Identity(clusterId, cluster.self().id(), false, directory.current()),
                        cluster.members()));
        phase = Phase.COMMITTED;
        log.info("Restored a snapshot, restarting as a member of cluster {}", Long.toHexString(clusterId));
    }

    @Override
    public synchronized void abort(RestoreRequest request) throws IOException {
        if (request.getClusterId() == clusterId && phase != Phase.COMMITTED) {
            discard();
        }
    }

    @Override
    public synchronized void recover() throws IOException {
        if (phase == Phase.COMMITTED) {
            throw new IOException("a restore has been committed");
        }
        directory.requestRecovery();
        log.warn("Recovery requested, restarting as the only member of the cluster");
    }

    @Override
    public void restart() {
        restart.run();
    }

    private void require(long requested, Phase expected) throws IOException {
        if (phase != expected || requested != clusterId) {
            throw new IOException("the member has restarted, or another restore has begun");
        }
    }

    private void discard() throws IOException {
        phase = Phase.NONE;
        snapshot = null;
        directory.discardStaged();
    }
}
