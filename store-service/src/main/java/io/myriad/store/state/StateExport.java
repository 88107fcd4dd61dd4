package io.myriad.store.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

import org.jspecify.annotations.Nullable;

import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.page.PageReader;
import io.myriad.store.page.PageTransaction;

/**
 * The state of a page file as one stream, as sent to another member: magic, format, applied index, entries in key order,
 * each preceded by the lengths of key and value, then a length of -1 and a checksum of everything before. It has no
 * index. In format 1 the values are not compressed; format 2 has the dictionaries and versions as they are stored.
 */
final class StateExport {

    private static final int MAGIC = 0x4D595245;
    private static final int PLAIN = 1;
    private static final int AS_STORED = 2;

    private StateExport() {}

    /** Receives the page file entries of a state. */
    @FunctionalInterface
    interface Sink {
        void accept(ByteBuffer key, ByteBuffer value) throws IOException;

        /** Announces that the values come as their sender has stored them: compressed, if that saves space. */
        default void asStored() {}
    }

    /**
     * Writes a state with all its values, including those in a value store.
    *
    * @param asStored whether the receiver accepts compressed values; the state must then have no value store
    */
    static void write(PageReader state, CheckpointValues values, boolean asStored, OutputStream target)
            throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(target, new CRC32C());
        DataOutputStream out = new DataOutputStream(checked);
        WritableByteChannel bytes = Channels.newChannel(out);
        Sink entries = (key, value) -> {
            out.writeInt(key.remaining());
            out.writeInt(value.remaining());
            bytes.write(key);
            bytes.write(value);
        };
        out.writeInt(MAGIC);
        out.writeInt(asStored ? AS_STORED : PLAIN);
        out.writeLong(state.appliedIndex());
        if (asStored) {
            visit(state, new byte[0], entries);
        } else {
            try (VersionReader reader = new VersionReader(state)) {
                PlainEntries plain = new PlainEntries(state, reader, values, entries);
                visit(state, StateEntries.revisionsKey(), plain);
                plain.resolve();
            }
        }
        out.writeInt(-1);
        out.writeLong(checked.getChecksum().getValue());
        out.flush();
    }

    /** Passes on the entries from a key, except for the index. */
    private static void visit(PageReader state, byte[] from, Sink sink) throws IOException {
        PageReader.Visitor visitor = (key, value) -> {
            sink.accept(key, value);
            return true;
        };
        state.visit(from, StateEntries.firstIndex(), visitor);
        state.visit(StateEntries.firstSection(), null, visitor);
    }

    /** Forwards entries in order. It decompresses values, and replaces references by values that it reads in batches. */
    private static final class PlainEntries implements Sink {
        private static final int MAX_REFERENCES = 512;
        private static final int MAX_BYTES = 4 << 20;

        private final PageReader state;
        private final VersionReader reader;
        private final CheckpointValues values;
        private final Sink target;
        private final long[] modRevisions = new long[MAX_REFERENCES];
        private final int[] subRevisions = new int[MAX_REFERENCES];
        private ByteBuffer buffer = ByteBuffer.allocate(0);
        private int count;
        private long bytes;

        PlainEntries(PageReader state, VersionReader reader, CheckpointValues values, Sink target) {
            this.state = state;
            this.reader = reader;
            this.values = values;
            this.target = target;
        }

        @Override
        public void accept(ByteBuffer key, ByteBuffer value) throws IOException {
            if (!StateEntries.isVersion(key)) {
                resolve();
                target.accept(key, value);
                return;
            }
            long revision = StateEntries.modRevision(key);
            if (!StateEntries.isReference(value)) {
                resolve();
                target.accept(key,
                        StateEntries.isCompressed(value) ? uncompressed(reader.keyValue(revision, value)) : value);
                return;
            }
            modRevisions[count] = revision;
            subRevisions[count++] = StateEntries.subRevision(key);
            bytes += KeyVersion.sizeOf(reader.keyValue(revision, value));
            if (count == MAX_REFERENCES || bytes >= MAX_BYTES) {
                resolve();
            }
        }

        void resolve() throws IOException {
            if (count == 0) {
                return;
            }
            byte[][] found = values.read(state, Arrays.copyOf(modRevisions, count), Arrays.copyOf(subRevisions, count));
            for (int i = 0; i < count; i++) {
                byte @Nullable [] keyValue = found[i];
                if (keyValue == null) {
                    throw new IOException("value of revision " + modRevisions[i] + " is missing");
                }
                target.accept(ByteBuffer.wrap(StateEntries.versionKey(modRevisions[i], subRevisions[i])),
                        uncompressed(keyValue));
            }
            count = 0;
            bytes = 0;
        }

        private ByteBuffer uncompressed(byte[] keyValue) {
            buffer = StateEntries.version(keyValue, false, buffer);
            return buffer;
        }
    }

    /** The applied index of a state. */
    static long appliedIndex(Path source) throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(source))) {
            readFormat(source.toString(), in);
            return in.readLong();
        }
    }

    private static int readFormat(String source, DataInputStream in) throws IOException {
        if (in.readInt() != MAGIC) {
            throw new IOException(source + " is not a snapshot of this store");
        }
        int format = in.readInt();
        if (format != PLAIN && format != AS_STORED) {
            throw new IOException(
                    source + " has format " + format + ", this version reads " + PLAIN + " and " + AS_STORED);
        }
        return format;
    }

    /**
     * Reads a state and returns its applied index. The entries passed to the sink are correct only if this returns
     * normally, and their buffers are reused.
     *
     * @param source names the stream in errors
     */
    static long read(String source, InputStream raw, Sink sink) throws IOException {
        CheckedInputStream checked = new CheckedInputStream(raw, new CRC32C());
        byte[] value = new byte[0];
        DataInputStream in = new DataInputStream(checked);
        int format = readFormat(source, in);
        long appliedIndex = in.readLong();
        if (format == AS_STORED) {
            sink.asStored();
        }
        for (int keyLength; (keyLength = in.readInt()) != -1;) {
            int valueLength = in.readInt();
            if (keyLength < 1 || valueLength < 0 || keyLength > PageTransaction.MAX_KEY_BYTES
                    || valueLength > PageTransaction.MAX_VALUE_BYTES) {
                throw new IOException(
                        source + " is corrupt: invalid entry lengths " + keyLength + " and " + valueLength);
            }
            byte[] key = new byte[keyLength];
            value = value.length < valueLength ? new byte[valueLength] : value;
            in.readFully(key);
            in.readFully(value, 0, valueLength);
            ByteBuffer entryKey = ByteBuffer.wrap(key);
            ByteBuffer entryValue = ByteBuffer.wrap(value, 0, valueLength);
            if (format == PLAIN) {
                requireUncompressed(source, entryKey, entryValue);
            }
            sink.accept(entryKey, entryValue);
        }
        long expected = checked.getChecksum().getValue();
        if (in.readLong() != expected) {
            throw new IOException(source + " is corrupt: checksum mismatch");
        }
        return appliedIndex;
    }

    private static void requireUncompressed(String source, ByteBuffer key, ByteBuffer value) throws IOException {
        if (StateEntries.isVersion(key) && value.hasRemaining() && StateEntries.isCompressed(value)) {
            throw new IOException(source + " has a compressed value at revision " + StateEntries.modRevision(key)
                    + ", so it is corrupt or from a newer version; use another snapshot, or upgrade this store");
        }
    }
}
