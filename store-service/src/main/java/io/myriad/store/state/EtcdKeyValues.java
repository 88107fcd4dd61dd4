package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

import com.google.protobuf.ByteString;

import io.myriad.store.api.mvcc.KeyValue;
import io.myriad.store.bolt.BoltReader;
import io.myriad.store.bolt.BoltWriter;
import io.myriad.store.disk.MappedFile;
import io.myriad.store.mvcc.MvccStore;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads and writes the current key-values of an etcd database file, without history, leases or users. */
public final class EtcdKeyValues {
    private EtcdKeyValues() {}

    /**
     * Passes each key that has not been deleted to the visitor, with its newest value.
     *
     * @throws IOException if the file is truncated or corrupt
     */
    public static void read(Path path, BiConsumer<String, byte[]> visitor) throws IOException {
        try (MappedFile file = new MappedFile(path)) {
            BoltReader database = EtcdFile.open(file);
            SortedMap<String, ByteBuffer> newest = new TreeMap<>();
            database.visit(EtcdBuckets.KEY, (revision, value) -> {
                String key = parse(value).getKey().toStringUtf8();
                if (key.isEmpty() || EtcdBuckets.Revision.of(revision).tombstone()) {
                    newest.remove(key);
                } else {
                    newest.put(key, value);
                }
            });
            for (Map.Entry<String, ByteBuffer> entry : newest.entrySet()) {
                visitor.accept(entry.getKey(), parse(entry.getValue()).getValue().toByteArray());
            }
        }
    }

    private static KeyValue parse(ByteBuffer mapped) throws IOException {
        byte[] bytes = new byte[mapped.remaining()];
        mapped.get(mapped.position(), bytes);
        return KeyValue.parseFrom(bytes);
    }

    /** Writes a new file for {@code --initial-snapshot}. Each key has its own revision, and there is no history. */
    public static void write(Path path, SortedMap<String, byte[]> values) throws IOException {
        BoltWriter.write(out -> {
            out.bucket(EtcdBuckets.KEY);
            long revision = MvccStore.FIRST_REVISION;
            for (Map.Entry<String, byte[]> entry : values.entrySet()) {
                revision++;
                out.put(new EtcdBuckets.Revision(revision, 0, false).toBytes(),
                        KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(entry.getKey()))
                                .setCreateRevision(revision)
                                .setModRevision(revision).setVersion(1).setValue(ByteString.copyFrom(entry.getValue()))
                                .build().toByteArray());
            }
            out.bucket(EtcdBuckets.META);
            out.put(EtcdBuckets.FINISHED_COMPACTION.getBytes(UTF_8),
                    new EtcdBuckets.Revision(revision, 0, false).toBytes());
        }, Files.createFile(path));
    }
}
