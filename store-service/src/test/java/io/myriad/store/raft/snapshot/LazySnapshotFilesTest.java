package io.myriad.store.raft.snapshot;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.io.FileReader;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import com.alipay.sofa.jraft.util.Endpoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class LazySnapshotFilesTest {

    private static final String FILE = "state";

    @TempDir
    Path directory = Path.of("");

    private final CountDownLatch ended = new CountDownLatch(1);
    private byte[] content = new byte[0];
    private volatile boolean fails;

    @BeforeEach
    void list() throws IOException {
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        table.setMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(7).setLastIncludedTerm(1).build());
        table.addFile(FILE, LocalFileMeta.getDefaultInstance());
        assertThat(table.saveToFile(directory.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE).toString())).isTrue();
    }

    private LazySnapshotFiles open() {
        RaftOptions options = new RaftOptions();
        LocalSnapshotReader snapshot = new LocalSnapshotReader(
                new LocalSnapshotStorage(directory.toString(), null, options), null, new Endpoint("127.0.0.1", 1),
                options, directory.toString());
        assertThat(snapshot.init(null)).isTrue();
        return new LazySnapshotFiles(snapshot, options, new TestState(), new SnapshotRateLimiter(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 9, ExportPipe.CHUNK_BYTES, 7 * ExportPipe.CHUNK_BYTES + 1})
    void streamsTheStateAndRepeatsAChunkOnRequest(int length) throws Exception {
        content = new byte[length];
        new Random(1).nextBytes(content);
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try (LazySnapshotFiles files = open()) {
            for (int count = 0; count != FileReader.EOF;) {
                ByteBufferCollector chunk = ByteBufferCollector.allocate();
                read(files, ByteBufferCollector.allocate(), received.size());
                count = read(files, chunk, received.size());
                received.write(chunk.getBuffer().array(), 0, chunk.getBuffer().position());
            }
        }
        assertThat(Arrays.mismatch(received.toByteArray(), content)).isEqualTo(-1);
        assertThat(directory.resolve(FILE)).doesNotExist();
    }

    @Test
    void anAbandonedTransferEndsTheExport() throws Exception {
        content = new byte[10 * ExportPipe.CHUNK_BYTES];
        try (LazySnapshotFiles files = open()) {
            read(files, ByteBufferCollector.allocate(), 0);
        }
        assertThat(ended.await(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void reportsAFailedExport() {
        fails = true;
        try (LazySnapshotFiles files = open()) {
            assertThatThrownBy(() -> read(files, ByteBufferCollector.allocate(), 0)).hasMessageContaining("bad page");
        }
    }

    private static int read(LazySnapshotFiles files, ByteBufferCollector target, long offset) throws Exception {
        for (int attempt = 0;; attempt++) {
            try {
                return files.readFile(target, FILE, offset, 1 << 20);
            } catch (RetryAgainException e) {
                assertThat(attempt).isLessThan(10);
            }
        }
    }

    private final class TestState implements FullState {
        @Override
        public long exportBytes() {
            return content.length;
        }

        @Override
        public void export(OutputStream target) throws IOException {
            if (fails) {
                throw new IOException("bad page");
            }
            try {
                target.write(content);
            } finally {
                ended.countDown();
            }
        }

        @Override
        public void install(Path snapshot, InputStream export, long bytes) {
            throw new AssertionError();
        }
    }
}
