package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;

import com.github.luben.zstd.ZstdCompressCtx;
import org.jspecify.annotations.Nullable;

import io.myriad.store.lease.LeaseTable;
import io.myriad.store.mvcc.MvccStore;

/**
 * Encodes the store's state as entries of a page file. The first byte of a key is the entry's type; numbers are
 * big-endian, so that versions sort by revision. Sizes are in bytes.
 *
 * <table>
 * <tr><th>Key</th><th>Value</th></tr>
 * <tr><td>0, number (1)</td><td>one of the {@link Dictionaries}</td></tr>
 * <tr><td>1</td><td>revision (8), compacted revision (8)</td></tr>
 * <tr><td>2, lease ID (8)</td><td>TTL in seconds (8); remaining TTL (8) if the lease has a checkpoint</td></tr>
 * <tr><td>3</td><td>nothing; the file has a {@link VersionIndex}</td></tr>
 * <tr><td>3, revision (8), sub-revision (4)</td><td>as for a version, with the reference form of any long value</td></tr>
 * <tr><td>4, section number (1)</td><td>a section of {@link StateSections}</td></tr>
 * <tr><td>5, revision (8), sub-revision (4)</td><td>flags (1; 1 = tombstone, 2 = the value is in the value store,
 * 4 = compressed; the upper five bits are the number of the dictionary, 0 for none), then the {@code mvccpb.KeyValue},
 * its reference form or a {@link CompressedKeyValue}</td></tr>
 * </table>
 */
final class StateEntries {

    private static final byte DICTIONARY = 0;
    private static final byte REVISIONS = 1;
    private static final byte LEASE = 2;
    private static final byte INDEX = 3;
    private static final byte SECTION = 4;
    private static final byte VERSION = 5;
    private static final byte TOMBSTONE_FLAG = 1;
    private static final byte REFERENCE_FLAG = 2;
    private static final byte COMPRESSED_FLAG = 4;
    private static final int DICTIONARY_SHIFT = 3;

    private StateEntries() {}

    static byte[] dictionaryKey(int number) {
        return new byte[]{DICTIONARY, (byte) number};
    }

    /** Whether an entry's key is that of a dictionary. */
    static boolean isDictionary(ByteBuffer key) {
        return key.get(key.position()) == DICTIONARY;
    }

    static int dictionaryNumber(ByteBuffer key) {
        return key.get(key.position() + 1);
    }

    static byte[] revisionsKey() {
        return new byte[]{REVISIONS};
    }

    static byte[] revisions(long revision, long compactedRevision) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(revision).putLong(compactedRevision).array();
    }

    static byte[] leaseKey(long id) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(LEASE).putLong(id).array();
    }

    static byte[] lease(StoredLease lease) {
        return lease.remainingSeconds() == 0
                ? ByteBuffer.allocate(Long.BYTES).putLong(lease.ttlSeconds()).array()
                : ByteBuffer.allocate(2 * Long.BYTES).putLong(lease.ttlSeconds()).putLong(lease.remainingSeconds())
                        .array();
    }

    private static StoredLease lease(long id, ByteBuffer value) {
        return new StoredLease(id, value.getLong(), value.hasRemaining() ? value.getLong() : 0);
    }

    static byte[] sectionKey(byte number) {
        return new byte[]{SECTION, number};
    }

    /** Returns the lower bound of lease keys.  */
    static byte[] firstLease() {
        return new byte[]{LEASE};
    }

    /** Returns the key that marks an index. It follows the leases, and precedes the index. */
    static byte[] firstIndex() {
        return new byte[]{INDEX};
    }

    /** Returns the lower bound of section keys, which follow the index. */
    static byte[] firstSection() {
        return new byte[]{SECTION};
    }

    static byte[] indexKey(long modRevision, int subRevision) {
        byte[] key = versionKey(modRevision, subRevision);
        key[0] = INDEX;
        return key;
    }

    /** Returns the lower bound of version keys, which sort after all others. */
    static byte[] firstVersion() {
        return new byte[]{VERSION};
    }

    static byte[] versionKey(long modRevision, int subRevision) {
        return ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES).put(VERSION).putLong(modRevision).putInt(subRevision)
                .array();
    }

    /** Encodes the entry value of a version. It reuses the given buffer if that is large enough. */
    static ByteBuffer version(byte[] keyValue, boolean tombstone, ByteBuffer buffer) {
        return flagged(tombstone ? TOMBSTONE_FLAG : 0, keyValue, buffer);
    }

    /**
     * Like {@link #version}, but compresses the key-value if that saves enough.
     *
     * @param dictionary the number of the dictionary that the compressor uses
     */
    static ByteBuffer compressedVersion(byte[] keyValue, ZstdCompressCtx compressor, int dictionary,
            ByteBuffer buffer) {
        ByteBuffer value = cleared(buffer, 1 + CompressedKeyValue.maxBytes(keyValue.length))
                .put(compressedFlags(dictionary));
        return CompressedKeyValue.write(keyValue, compressor, value) ? value.flip() : version(keyValue, false, value);
    }

    /** Encodes the entry value of a version from its {@link CompressedKeyValue}, which is consumed. */
    static ByteBuffer compressedVersion(ByteBuffer compressed, int dictionary, ByteBuffer buffer) {
        return cleared(buffer, 1 + compressed.remaining()).put(compressedFlags(dictionary)).put(compressed).flip();
    }

    private static byte compressedFlags(int dictionary) {
        return (byte) (COMPRESSED_FLAG | dictionary << DICTIONARY_SHIFT);
    }

    /** Encodes the entry value of a version whose value is in the value store. */
    static ByteBuffer reference(byte[] reference, ByteBuffer buffer) {
        return flagged(REFERENCE_FLAG, reference, buffer);
    }

    private static ByteBuffer flagged(byte flags, byte[] bytes, ByteBuffer buffer) {
        return cleared(buffer, 1 + bytes.length).put(flags).put(bytes).flip();
    }

    private static ByteBuffer cleared(ByteBuffer buffer, int capacity) {
        return buffer.capacity() >= capacity ? buffer.clear() : ByteBuffer.allocate(capacity);
    }

    /** Whether an entry's key is that of a version. */
    static boolean isVersion(ByteBuffer key) {
        return key.get(key.position()) == VERSION;
    }

    /** Whether an entry is a version whose value is in the value store. */
    static boolean isReference(ByteBuffer key, ByteBuffer value) {
        return isVersion(key) && isReference(value);
    }

    /** Whether the entry value of a version is a reference to the value store. */
    static boolean isReference(ByteBuffer value) {
        return (value.get(value.position()) & REFERENCE_FLAG) != 0;
    }

    /** Whether the entry value of a version is compressed. */
    static boolean isCompressed(ByteBuffer value) {
        return (value.get(value.position()) & COMPRESSED_FLAG) != 0;
    }

    /** Whether the entry value of a version is a tombstone. */
    static boolean isTombstone(ByteBuffer value) {
        return (value.get(value.position()) & TOMBSTONE_FLAG) != 0;
    }

    static long modRevision(ByteBuffer versionKey) {
        return versionKey.getLong(versionKey.position() + 1);
    }

    static int subRevision(ByteBuffer versionKey) {
        return versionKey.getInt(versionKey.position() + 1 + Long.BYTES);
    }

    /** Returns the number of the dictionary with which the entry value of a version is compressed; 0 for none. */
    static int dictionary(ByteBuffer value) {
        return Byte.toUnsignedInt(value.get(value.position())) >>> DICTIONARY_SHIFT;
    }

    /** Returns what follows the flags in the entry value of a version. */
    static ByteBuffer content(ByteBuffer value) {
        return value.slice(value.position() + 1, value.remaining() - 1);
    }

    /** Copies the remaining bytes of a buffer. */
    static byte[] bytes(ByteBuffer value) {
        byte[] bytes = new byte[value.remaining()];
        value.get(bytes);
        return bytes;
    }

    /** Collects entries in key order and restores a state machine from them. */
    static final class Collector {
        private final LeaseTable leases = new LeaseTable();
        private final StoreMachine machine;
        private final long storedBytes;
        private StateSections sections = StateSections.NONE;
        private MvccStore.@Nullable Loader loader;

        private final boolean allowsReferences;

        /**
         * @param storedBytes approximate total size of the versions to load
         * @param allowsReferences whether entries may refer to a value store
         */
        Collector(StoreMachine machine, long storedBytes, boolean allowsReferences) {
            this.machine = machine;
            this.storedBytes = storedBytes;
            this.allowsReferences = allowsReferences;
        }

        /** Adds the entry whose key and value are the buffers' remaining bytes. */
        void add(ByteBuffer key, ByteBuffer value) throws IOException {
            switch (key.get()) {
                case DICTIONARY -> {} // read together with the values that need it
                case REVISIONS -> loader = machine.loader(value.getLong(), value.getLong(), storedBytes);
                case LEASE -> lease(key.getLong(), value).addTo(leases);
                case INDEX -> {} // the versions follow
                case SECTION -> sections = sections.with(key.get(), bytes(value));
                case VERSION -> {
                    byte flags = value.get();
                    if ((flags & REFERENCE_FLAG) != 0) {
                        if (!allowsReferences) {
                            throw new IOException("--value-store is required: values are kept in a value store");
                        }
                        started().addReference(bytes(value), key.getLong(), key.getInt());
                    } else if ((flags & COMPRESSED_FLAG) != 0) {
                        started().addReference(CompressedKeyValue.reference(value), key.getLong(), key.getInt());
                    } else {
                        started().add(value, key.getLong(), key.getInt(), (flags & TOMBSTONE_FLAG) != 0);
                    }
                }
                default -> throw new IOException("unknown entry type: written by a newer version");
            }
        }

        /** Adds an entry of a state whose versions are taken from its index. */
        void addIndexed(ByteBuffer key, ByteBuffer value) throws IOException {
            if (key.get(key.position()) != INDEX) {
                add(key, value);
            } else if (key.remaining() > 1 && isReference(value)) {
                started().addReference(bytes(content(value)), modRevision(key), subRevision(key));
            } else if (key.remaining() > 1) {
                started().add(content(value), modRevision(key), subRevision(key), isTombstone(value));
            }
        }

        private MvccStore.Loader started() throws IOException {
            if (loader == null) {
                throw new IOException("missing store revision");
            }
            return loader;
        }

        /** Replaces the machine's state; returns the revision. */
        long restore() throws IOException {
            MvccStore store = started().build();
            if (leases.size() > 0) {
                store.forEachLeasedKey((key, lease) -> leases.move(key, 0, lease));
            }
            machine.restore(store, leases, sections);
            return store.view().revision();
        }
    }
}
