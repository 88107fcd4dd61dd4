package io.myriad.store.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import org.jspecify.annotations.Nullable;

/**
 * Serves the files of a snapshot to another member. The full state is written only when the first file is requested,
 * on its own thread, because that takes as long as reading the whole state. Until then the other member is told to
 * retry.
 */
final class LazySnapshotFiles extends SnapshotFileReader {

    /**
     * How long a request waits for the files to be written. After that the member is told to retry, which it does a
     * second later.
     */
    private static final long WAIT_MILLIS = 2000;

    private final Path directory;
    private final ReplicatedState state;
    private final SnapshotRateLimiter limiter;
    private @Nullable CompletableFuture<Void> fullState;

    /** Serves the files of an open snapshot. */
    LazySnapshotFiles(SnapshotReader snapshot, RaftOptions options, ReplicatedState state,
            SnapshotRateLimiter limiter) {
        super(snapshot.getPath(), null);
        this.directory = Path.of(snapshot.getPath());
        this.state = state;
        this.limiter = limiter;
        LocalSnapshotMetaTable files = new LocalSnapshotMetaTable(options);
        files.setMeta(snapshot.load());
        for (String file : snapshot.listFiles()) {
            files.addFile(file, (LocalFileMeta) snapshot.getFileMeta(file));
        }
        setMetaTable(files);
    }

    @Override
    public int readFile(ByteBufferCollector target, String file, long offset, long maxCount)
            throws IOException, RetryAgainException {
        if (!file.equals(Snapshot.JRAFT_SNAPSHOT_META_FILE)) {
            awaitFullState();
            limiter.await(maxCount);
        }
        return super.readFile(target, file, offset, maxCount);
    }

    private void awaitFullState() throws IOException, RetryAgainException {
        try {
            prepare().get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new RetryAgainException("snapshot is not ready yet");
        } catch (ExecutionException e) {
            throw new IOException("failed to prepare snapshot: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while preparing a snapshot", e);
        }
    }

    private synchronized CompletableFuture<Void> prepare() {
        CompletableFuture<Void> begun = fullState;
        if (begun == null || begun.isCompletedExceptionally()) {
            begun = CompletableFuture.runAsync(() -> {
                try {
                    state.addFullState(directory);
                } catch (IOException e) {
                    throw new CompletionException(e);
                }
            }, task -> Thread.ofPlatform().name("store-snapshot-export").daemon().start(task));
            fullState = begun;
        }
        return begun;
    }
}
