package io.myriad.store.raft.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import com.google.protobuf.ByteString;

/**
 * Serves the files of a snapshot to one other member. The full state is no file: it is exported while that member
 * reads it. Its metadata is its approximate length.
 */
final class LazySnapshotFiles extends SnapshotFileReader implements AutoCloseable {

    /** How long a request waits for its chunk. After that the member is told to retry. */
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ExportPipe export;
    private final SnapshotRateLimiter limiter;
    private volatile boolean requested;

    /** Serves the files of an open snapshot. */
    LazySnapshotFiles(SnapshotReader snapshot, RaftOptions options, FullState state, SnapshotRateLimiter limiter) {
        super(snapshot.getPath(), null);
        this.export = new ExportPipe(state);
        this.limiter = limiter;
        LocalFileMeta length = LocalFileMeta.newBuilder()
                .setUserMeta(ByteString.copyFromUtf8(Long.toString(state.exportBytes()))).build();
        LocalSnapshotMetaTable files = new LocalSnapshotMetaTable(options);
        files.setMeta(snapshot.load());
        for (String file : snapshot.listFiles()) {
            files.addFile(file, file.equals(FullState.FILE) ? length : LocalFileMeta.getDefaultInstance());
        }
        setMetaTable(files);
    }

    @Override
    public int readFile(ByteBufferCollector target, String file, long offset, long maxCount)
            throws IOException, RetryAgainException {
        requested = true;
        if (!file.equals(FullState.FILE)) {
            return super.readFile(target, file, offset, maxCount);
        }
        ByteBuffer chunk = export.read(offset, WAIT_NANOS);
        if (chunk == null) {
            throw new RetryAgainException("snapshot is not ready yet");
        }
        limiter.await(chunk.position());
        target.setBuffer(chunk);
        return chunk.hasRemaining() ? EOF : chunk.position();
    }

    boolean wasRequested() {
        return requested;
    }

    @Override
    public void close() {
        export.close();
    }
}
