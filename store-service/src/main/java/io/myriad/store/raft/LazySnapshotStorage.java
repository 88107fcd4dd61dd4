package io.myriad.store.raft;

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
 * Extends JRaft's snapshot storage so that the full state is added to a snapshot only when another member requests it
 * ({@link LazySnapshotFiles}).
 */
final class LazySnapshotStorage extends LocalSnapshotStorage {

    private final ReplicatedState state;
    private final RaftOptions options;
    private final SnapshotPolicy policy;
    private final SnapshotRateLimiter limiter;
    private @Nullable Endpoint address;
    /** Whether a snapshot is being received from another member. */
    private volatile boolean receiving;

    LazySnapshotStorage(String uri, @Nullable String temporaryUri, RaftOptions options, ReplicatedState state,
            SnapshotPolicy policy, SnapshotRateLimiter limiter) {
        super(uri, temporaryUri, options);
        this.options = options;
        this.state = state;
        this.policy = policy;
        this.limiter = limiter;
    }

    @Override
    public void setServerAddr(Endpoint address) {
        super.setServerAddr(address);
        this.address = address;
    }

    @Override
    public @Nullable SnapshotReader open() {
        if (receiving) {
            receiving = false;
            Failpoint.RAFT_AFTER_SAVE_SNAP.hit();
        }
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
        receiving = true;
        return super.startToCopyFrom(uri, given);
    }

    /** A snapshot that other members can download. */
    private final class Reader extends LocalSnapshotReader {
        private long number;

        Reader(String path) {
            super(LazySnapshotStorage.this, null, address, options, path);
        }

        /** Called while the leader holds the node's lock, so it must not do any I/O. */
        @Override
        public String generateURIForCopy() {
            if (number == 0) {
                number = FileService.getInstance().addReader(new LazySnapshotFiles(this, options, state, limiter));
                policy.transferStarted();
            }
            return REMOTE_SNAPSHOT_URI_SCHEME + address + "/" + number;
        }

        @Override
        public void close() throws IOException {
            if (number != 0) {
                FileService.getInstance().removeReader(number);
                number = 0;
                policy.transferEnded();
            }
            super.close();
        }
    }
}
