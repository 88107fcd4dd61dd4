package io.myriad.store.raft.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.disk.DurableFile;
import io.myriad.store.failpoint.Failpoint;

/**
 * Downloads the leader's snapshot. Unlike JRaft's copier, it installs the full state while that arrives, without a
 * temporary file. The state is thus durable before the snapshot is, as with this member's own snapshots.
 */
final class SnapshotDownload extends SnapshotCopier {

    private static final int REQUEST_TIMEOUT_MILLIS = 30_000;
    /** Delay before a failure is reported, because the leader starts over at once. */
    private static final long FAILURE_DELAY_SECONDS = 1;
    private static final Logger log = LoggerFactory.getLogger(SnapshotDownload.class);

    private final LocalSnapshotStorage storage;
    private final FullState state;
    private final SnapshotCopierOptions options;
    private final Endpoint leader;
    private final long readerId;
    private final CountDownLatch ended = new CountDownLatch(1);
    /** Fails when the download is canceled, and with it all in-flight requests. */
    private final CompletableFuture<@Nullable GetFileResponse> aborted = new CompletableFuture<>();
    private final RemoteFile export;
    private volatile long expectedBytes;
    private volatile @Nullable SnapshotReader reader;

    /** The URI has the form {@code remote://MEMBER:PORT/READER}. */
    SnapshotDownload(String uri, SnapshotCopierOptions options, LocalSnapshotStorage storage, FullState state) {
        int slash = uri.lastIndexOf('/');
        this.leader = PeerId.parsePeer(uri.substring(Snapshot.REMOTE_SNAPSHOT_URI_SCHEME.length(), slash))
                .getEndpoint();
        this.readerId = Long.parseLong(uri.substring(slash + 1));
        this.options = options;
        this.storage = storage;
        this.state = state;
        this.export = open(FullState.FILE);
    }

    /** Returns null if the download has ended. */
    @Nullable
    SnapshotProgress progress() {
        return ended.getCount() == 0
                ? null
                : new SnapshotProgress(export.receivedBytes(), expectedBytes, export.isComplete());
    }

    @Override
    public void start() {
        Thread.ofPlatform().name("store-snapshot-download").daemon().start(this::run);
    }

    private void run() {
        long start = System.nanoTime();
        log.info("Receiving a snapshot from {}", leader.getIp());
        try {
            download();
            Failpoint.RAFT_AFTER_SAVE_SNAP.hit();
            reader = storage.open();
            log.info("Installed a snapshot of {} MiB in {} ms", export.receivedBytes() >> 20,
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
        } catch (IOException | RuntimeException e) {
            log.warn("Failed to receive a snapshot from {}: {}", leader.getIp(), e.toString());
            // Not reported as an I/O error, because JRaft would stop the node.
            setError(RaftError.ECANCELED, "%s", e.toString());
            backOff();
        } finally {
            ended.countDown();
        }
    }

    private void backOff() {
        var _ = aborted.exceptionally(_ -> null).completeOnTimeout(null, FAILURE_DELAY_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private void download() throws IOException {
        LocalSnapshotMetaTable files = new LocalSnapshotMetaTable(options.getRaftOptions());
        if (!files.loadFromIoBufferAsRemote(ByteBuffer.wrap(open(Snapshot.JRAFT_SNAPSHOT_META_FILE).readAllBytes()))) {
            throw new IOException("invalid list of files");
        }
        expectedBytes = Long.parseLong(files.getFileMeta(FullState.FILE).getUserMeta().toStringUtf8());
        try (SnapshotWriter writer = storage.create()) {
            if (writer == null) {
                throw new IOException("failed to create the snapshot's directory");
            }
            try {
                copy(files, writer);
            } catch (IOException | RuntimeException | Error e) {
                writer.setError(RaftError.ECANCELED, "incomplete"); // or closing would publish the snapshot
                throw e;
            }
        }
    }

    private void copy(LocalSnapshotMetaTable files, SnapshotWriter writer) throws IOException {
        Path directory = Path.of(writer.getPath());
        for (String name : files.listFiles()) {
            if (!name.matches("\\w+")) {
                throw new IOException("invalid file name " + name);
            }
            if (!name.equals(FullState.FILE)) {
                DurableFile.replace(directory.resolve(name), open(name).readAllBytes());
            }
            writer.addFile(name);
        }
        state.install(directory, export, expectedBytes);
        writer.saveMeta(files.getMeta());
    }

    private RemoteFile open(String name) {
        return new RemoteFile((offset, bytes) -> request(name, offset, bytes), ExportPipe.CHUNK_BYTES);
    }

    private CompletableFuture<@Nullable GetFileResponse> request(String name, long offset, int bytes) {
        if (aborted.isDone()) {
            return aborted;
        }
        CompletableFuture<@Nullable GetFileResponse> response = new CompletableFuture<>();
        GetFileRequest request = GetFileRequest.newBuilder().setReaderId(readerId).setFilename(name).setOffset(offset)
                .setCount(bytes).setReadPartly(true).build();
        var _ = options.getRaftClientService().getFile(leader, request, REQUEST_TIMEOUT_MILLIS,
                new RpcResponseClosureAdapter<>() {
                    @Override
                    public void run(Status status) {
                        if (status.isOk() || status.getRaftError() == RaftError.EAGAIN) {
                            response.complete(getResponse());
                        } else {
                            response.completeExceptionally(new IOException(status.getErrorMsg()));
                        }
                    }
                });
        return response.applyToEither(aborted, Function.identity());
    }

    @Override
    public void cancel() {
        aborted.completeExceptionally(new IOException("the leader has changed, or this member is stopping"));
    }

    @Override
    public void join() throws InterruptedException {
        ended.await();
    }

    @Override
    public @Nullable SnapshotReader getReader() { return reader; }

    @Override
    public void close() {
        cancel();
    }
}
