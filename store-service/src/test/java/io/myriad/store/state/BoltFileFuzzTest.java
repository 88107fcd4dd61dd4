package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

import com.google.protobuf.ByteString;

import io.myriad.store.api.mvcc.KeyValue;
import io.myriad.store.bolt.BoltWriter;
import io.myriad.store.disk.MappedFile;
import io.myriad.testing.FuzzTarget;

/** Imports a snapshot of etcd, as {@code --initial-snapshot} does. */
class BoltFileFuzzTest extends FuzzTarget {
    private static final int PAGE_BYTES = 4096;

    private final Path file = Files.createTempFile("snapshot", ".db");

    BoltFileFuzzTest() throws IOException {
        file.toFile().deleteOnExit();
    }

    @Override
    protected void accept(byte[] input) throws IOException {
        // Whole pages, since any other length is rejected before the file is parsed.
        Files.write(file, Arrays.copyOf(input, Math.ceilDiv(input.length, PAGE_BYTES) * PAGE_BYTES));
        try {
            read();
        } catch (IOException corrupt) {
            // The documented error.
        }
    }

    private void read() throws IOException {
        try (MappedFile mapped = new MappedFile(file)) {
            EtcdImport.read(mapped, 0, (key, value) -> {});
        }
    }

    @Override
    protected List<byte[]> binaryExamples() throws IOException {
        return List.of(database(1), database(120));
    }

    private byte[] database(int versions) throws IOException {
        BoltWriter.write(writer -> {
            writer.bucket(EtcdBuckets.ALARM);
            writer.put(new byte[]{8, 1, 16, 1}, new byte[0]);
            writer.bucket(EtcdBuckets.AUTH);
            writer.put(bytes(EtcdBuckets.AUTH_ENABLED), new byte[]{1});
            writer.bucket(EtcdBuckets.AUTH_ROLES);
            writer.put(bytes("r"), new byte[]{10, 1, 'r', 18, 5, 8, 2, 18, 1, 'k'});
            writer.bucket(EtcdBuckets.AUTH_USERS);
            writer.put(bytes("u"), new byte[]{10, 1, 'u', 26, 1, 'r'});
            writer.bucket(EtcdBuckets.KEY);
            for (int revision = 2; revision < 2 + versions; revision++) {
                writer.put(new EtcdBuckets.Revision(revision, 0, false).toBytes(),
                        KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("k" + revision))
                                .setCreateRevision(revision)
                                .setModRevision(revision).setVersion(1).setLease(7).build().toByteArray());
            }
            writer.bucket(EtcdBuckets.LEASE);
            writer.put(ByteBuffer.allocate(Long.BYTES).putLong(7).array(), new byte[]{8, 7, 16, 60});
            writer.bucket(EtcdBuckets.META);
            writer.put(bytes(EtcdBuckets.FINISHED_COMPACTION), new EtcdBuckets.Revision(2, 0, false).toBytes());
            writer.put(bytes(EtcdBuckets.STORAGE_VERSION), bytes(EtcdBuckets.VERSION));
        }, file);
        read(); // it is valid
        return Files.readAllBytes(file);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
