package io.myriad.store.raft.snapshot;

import java.io.IOException;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import org.jspecify.annotations.Nullable;

import io.myriad.store.failpoint.Failpoint;

/**
 * Extends JRaft's snapshot storage so that the full state is exported only when another member requests it
 * ({@link LazySnapshotFiles}), and installed while it arrives ({@link SnapshotDownload}).
 */
public final class LazySnapshotStorage extends LocalSnapshotStorage {

    private final FullState state;
    private final RaftOptions options;
    private final SnapshotPolicy policy;
    private final SnapshotRateLimiter limiter;
    private @Nullable Endpoint address;
    private volatile @Nullable SnapshotDownload download;

    /** Snapshots are sent at a limited number of bytes per second, unless that is 0. */
    public LazySnapshotStorage(String uri, @Nullable String temporaryUri, RaftOptions options, FullState state,
            SnapshotPolicy policy, long bytesPerSecond) {
        super(uri, temporaryUri, options);
        this.options = options;
        this.state = state;
        this.policy = policy;
        this.limiter = new SnapshotRateLimiter(bytesPerSecond);
    }

    @Override
    public void setServerAddr(Endpoint address) {
        super.setServerAddr(address);
        this.address = address;
    }

    @Override
    public @Nullable SnapshotReader open() {
        SnapshotReader opened = super.open();
        if (opened == null) {
            return null;
        }
        // The new reader takes over the opened reader's reference to the directory, so that one is not closed.
        Reader reader = new Reader(opened.getPath());
        return reader.init(null) ? reader : opened;
    }

    @Override
    public SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions given) {
        Failpoint.RAFT_BEFORE_SAVE_SNAP.hit();
        SnapshotDownload started = new SnapshotDownload(uri, given, this, state);
        download = started;
        started.start();
        return started;
    }

    /** Returns the progress of the snapshot that is being received; null if there is none. */
    public @Nullable SnapshotProgress progress() {
        SnapshotDownload latest = download;
        return latest == null ? null : latest.progress();
    }

    /** A snapshot that other members can download. */
    private final class Reader extends LocalSnapshotReader {
        private long number;
        private @Nullable LazySnapshotFiles files;

        Reader(String path) {
            super(LazySnapshotStorage.this, null, address, options, path);
        }

        /** Called while the leader holds the node's lock, so it must not do any I/O. */
        @Override
        public String generateURIForCopy() {
            if (files == null) {
                files = new LazySnapshotFiles(this, options, state, limiter);
                number = FileService.getInstance().addReader(files);
                policy.transferStarted();
            }
            return REMOTE_SNAPSHOT_URI_SCHEME + address + "/" + number;
        }

        @Override
        public void close() throws IOException {
            if (files != null) {
                FileService.getInstance().removeReader(number);
                files.close();
                policy.transferEnded(files.wasRequested());
                files = null;
            }
            super.close();
        }
    }
}
