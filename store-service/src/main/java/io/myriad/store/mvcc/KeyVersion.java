package io.myriad.store.mvcc;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.Varints;
import io.myriad.api.codec.WireReader;
import io.myriad.store.wire.Wire;

/**
 * One version of a key, written by a put or a delete. It is stored as the encoded {@code mvccpb.KeyValue} that clients
 * receive, so serving it is a plain copy; key, revisions and lease are read from those bytes on demand.
 *
 * <p>The versions of a key form a chain from the newest to the oldest retained one. Compaction truncates the chain by
 * clearing a version's link to its predecessor; the version itself never changes. Example: put(1) put(2) delete(3)
 * put(4) gives {@code 4 -> 3† -> 2 -> 1}; compaction at 3 clears the links of 1, 2 and 3, which leaves {@code 4 -> 3†},
 * and a compaction at 4 leaves {@code 4}.
 *
 * <p>A value that has been persisted can be evicted ({@link ValueCache}). The bytes are then replaced by a
 * <em>reference</em>: a message with the key in field 15 (14 once compaction has removed the version), revisions and
 * lease in their usual fields, and the length of the value in field 13. The two forms can be swapped at any time, so a
 * reader must load the bytes only once. The key is at the same offset in both, so comparing versions need not
 * distinguish them.
 */
public final class KeyVersion {

    private static final int TOMBSTONE = 1 << 31;
    /**
     * Reference bit of the clock algorithm: the value was read since the clock hand last passed. It is updated without
     * synchronization, so updates may be lost.
     */
    private static final int MARKED = 1 << 30;
    private static final byte KEY_TAG = (byte) Wire.tag(1, Wire.LENGTH_DELIMITED);
    private static final byte EVICTED_KEY_TAG = (byte) Wire.tag(15, Wire.LENGTH_DELIMITED);
    private static final byte REMOVED_KEY_TAG = (byte) Wire.tag(14, Wire.LENGTH_DELIMITED);
    private static final int VALUE_LENGTH_FIELD = 13;
    /** Shorter values are never evicted, because that would save almost no memory. */
    private static final int MIN_EVICTED_BYTES = 64;
    private static final VarHandle EIGHT_BYTES = MethodHandles.byteArrayViewVarHandle(long[].class,
            ByteOrder.nativeOrder());
    /** Multiplier for Fibonacci hashing: 2^64 divided by the golden ratio, an odd number with evenly spread bits. */
    private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;
    private static final VarHandle BYTES;

    static {
        try {
            BYTES = MethodHandles.lookup().findVarHandle(KeyVersion.class, "bytes", byte[].class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private byte[] bytes;
    private final long modRevision;
    private int order;
    private @Nullable KeyVersion previous;
    /** The cache that reloads the value after eviction. Set before the bytes are replaced by the evicted form. */
    private @Nullable ValueCache cache;

    KeyVersion(byte[] keyValue, long modRevision, int subRevision, boolean tombstone, @Nullable KeyVersion previous) {
        this.bytes = keyValue;
        this.modRevision = modRevision;
        this.order = tombstone ? subRevision | TOMBSTONE : subRevision;
        this.previous = previous;
    }

    /** Creates the version written by a put. A {@code lease} of 0 means no lease. */
    static KeyVersion value(byte[] key, long createRevision, long modRevision, int subRevision, long version,
            Slice value, long lease,
            @Nullable KeyVersion previous) {
        int size = Wire.bytesFieldSize(key.length) + Wire.varintFieldSize(createRevision)
                + Wire.varintFieldSize(modRevision)
                + Wire.varintFieldSize(version) + (value.length() == 0 ? 0 : Wire.bytesFieldSize(value.length()))
                + Wire.varintFieldSize(lease);
        byte[] bytes = new byte[size];
        int at = Wire.putBytesField(bytes, 0, 1, key, 0, key.length);
        at = Wire.putVarintField(bytes, at, 2, createRevision);
        at = Wire.putVarintField(bytes, at, 3, modRevision);
        at = Wire.putVarintField(bytes, at, 4, version);
        if (value.length() > 0) {
            at = Wire.putBytesField(bytes, at, 5, value.array(), value.offset(), value.length());
        }
        Wire.putVarintField(bytes, at, 6, lease);
        return new KeyVersion(bytes, modRevision, subRevision, false, previous);
    }

    /** Creates the version written by a delete: only key and revision, as watchers receive it. */
    static KeyVersion tombstone(byte[] key, long modRevision, int subRevision, KeyVersion previous) {
        byte[] bytes = new byte[Wire.bytesFieldSize(key.length) + Wire.varintFieldSize(modRevision)];
        int at = Wire.putBytesField(bytes, 0, 1, key, 0, key.length);
        Wire.putVarintField(bytes, at, 3, modRevision);
        return new KeyVersion(bytes, modRevision, subRevision, true, previous);
    }

    private byte[] bytes() {
        return (byte[]) BYTES.getAcquire(this);
    }

    /** Whether encoded bytes are a whole key-value, and not its evicted form. */
    public static boolean isResident(byte[] bytes) {
        return bytes[0] == KEY_TAG;
    }

    /**
     * Returns the encoded {@code mvccpb.KeyValue}. The array is shared and must not be modified. An evicted value is
     * read from storage on each call; this throws {@link CompactedException} if it was compacted, and
     * {@link java.io.UncheckedIOException} if the read fails.
     */
    public byte[] keyValue() {
        byte[] now = bytes();
        return isResident(now) ? now : cache().read(this);
    }

    /** Returns the length of {@link #keyValue} without loading an evicted value. */
    public int size() {
        byte[] now = bytes();
        return isResident(now) ? now.length : sizeOf(now);
    }

    /**
     * Replaces the versions whose values are evicted by copies that include them, reading all values in one batch.
     * Throws the same exceptions as {@link #keyValue}.
     */
    public static void load(KeyVersion[] versions, int count) {
        ValueCache.load(versions, count, false);
    }

    /**
     * Returns the previous key-value ({@code prev_kv}) of each event, reading evicted values in one batch. An element
     * is null if there was no previous key-value or it was compacted.
     *
     * @param from index of the first event (inclusive)
     * @param to index of the last event (exclusive)
     */
    public static byte[] @Nullable [] keyValuesBefore(KeyVersion[] events, int from, int to) {
        KeyVersion[] versions = new KeyVersion[to - from];
        int[] indexes = new int[to - from];
        int count = 0;
        for (int i = from; i < to; i++) {
            KeyVersion before = events[i].previous;
            if (before != null && !before.isTombstone()) {
                indexes[count] = i - from;
                versions[count++] = before;
            }
        }
        try {
            load(versions, count);
        } catch (CompactedException e) {
            // At least one value was compacted; the loop below reads each one separately.
        }
        byte[] @Nullable [] keyValues = new byte[to - from][];
        for (int i = 0; i < count; i++) {
            try {
                keyValues[indexes[i]] = versions[i].keyValue();
            } catch (CompactedException e) {
                // A compacted previous key-value is reported as null.
            }
        }
        return keyValues;
    }

    /** The {@code mvccpb.KeyValue} without its value. */
    public byte[] withoutValue(boolean withLease) {
        byte[] now = bytes();
        int head = now.length;
        long lease = 0;
        WireReader reader = new WireReader(now);
        while (reader.next()) {
            int field = reader.fieldNumber();
            if (field == 6) {
                lease = reader.number();
            }
            if (field == 5 || field == 6 || field == VALUE_LENGTH_FIELD) {
                head = Math.min(head, reader.fieldOffset());
            }
        }
        byte[] stripped = Arrays.copyOf(now, head + (withLease ? Wire.varintFieldSize(lease) : 0));
        stripped[0] = KEY_TAG;
        if (withLease) {
            Wire.putVarintField(stripped, head, 6, lease);
        }
        return stripped;
    }

    /** Returns the value, reading it from storage if it is evicted, like {@link #keyValue}. */
    public Slice value() {
        byte[] full = keyValue();
        WireReader reader = new WireReader(full);
        while (reader.next()) {
            if (reader.fieldNumber() == 5) {
                return new Slice(full, reader.offset(), reader.length());
            }
        }
        return Slice.EMPTY;
    }

    boolean isResident() { return isResident(bytes()); }

    boolean isMarked() { return (order & MARKED) != 0; }

    void mark() {
        if ((order & MARKED) == 0) {
            order |= MARKED;
        }
    }

    /** Clears the reference bit and returns whether it was set. */
    boolean unmark() {
        if ((order & MARKED) == 0) {
            return false;
        }
        order &= ~MARKED;
        return true;
    }

    ValueCache cache() {
        ValueCache known = cache;
        if (known == null) {
            throw new IllegalStateException(this + " is a tombstone and has no value");
        }
        return known;
    }

    /** Returns the bytes of memory saved by evicting a value of the given length. */
    static int savedBytes(int valueLength) {
        return valueLength < MIN_EVICTED_BYTES
                ? 0
                : Wire.bytesFieldSize(valueLength) - Wire.varintFieldSize(valueLength);
    }

    /** Returns the bytes of memory saved by evicting this version's value, whether or not it is evicted now. */
    int savedBytes() {
        return isTombstone() ? 0 : savedBytes(valueLength(bytes()));
    }

    private static int valueLength(byte[] bytes) {
        WireReader reader = new WireReader(bytes);
        while (reader.next()) {
            if (reader.fieldNumber() == 5) {
                return reader.length();
            }
            if (reader.fieldNumber() == VALUE_LENGTH_FIELD) {
                return (int) reader.number();
            }
        }
        return 0;
    }

    /** Evicts the value if it is in memory and large enough; returns the bytes saved. */
    int evict(ValueCache from) {
        byte[] full = bytes();
        byte[] rest = isTombstone() || !isResident(full) ? full : reference(full);
        if (rest == full) {
            return 0;
        }
        cache = from;
        return BYTES.compareAndSet(this, full, rest) ? full.length - rest.length : 0;
    }

    /**
     * Returns the evicted form of a key-value (key and metadata without the value), or the key-value itself if its
     * value is too short to evict.
     */
    public static byte[] reference(byte[] keyValue) {
        byte[] reference = reference(keyValue, keyValue.length);
        return reference == null ? keyValue : reference;
    }

    /**
     * Returns the evicted form of the key-value in the first {@code length} bytes of the array, or null if its value is
     * too short to evict.
     */
    static byte @Nullable [] reference(byte[] keyValue, int length) {
        WireReader reader = new WireReader(keyValue, 0, length);
        while (reader.next() && isResident(keyValue)) {
            if (reader.fieldNumber() == 5 && savedBytes(reader.length()) > 0) {
                byte[] rest = Arrays.copyOf(keyValue, length - savedBytes(reader.length()));
                rest[0] = EVICTED_KEY_TAG;
                int behindValue = length - reader.end();
                System.arraycopy(keyValue, reader.end(), rest, reader.fieldOffset(), behindValue);
                Wire.putVarintField(rest, reader.fieldOffset() + behindValue, VALUE_LENGTH_FIELD, reader.length());
                return rest;
            }
        }
        return null;
    }

    /** Returns the {@linkplain #reference evicted form} of a version that compaction has not removed, without loading it. */
    public byte[] smallestForm() {
        return reference(bytes());
    }

    /** Returns the length of the full key-value, given its evicted form. */
    public static int sizeOf(byte[] reference) {
        return reference.length + savedBytes(valueLength(reference));
    }

    /** Creates a version from an evicted form read from disk. It is not linked to its predecessor yet. */
    static KeyVersion referred(byte[] reference, long modRevision, int subRevision, ValueCache cache) {
        if (reference.length < 3 || reference[0] != EVICTED_KEY_TAG || savedBytes(valueLength(reference)) == 0) {
            throw new IllegalStateException("invalid value reference in snapshot: key expected first");
        }
        KeyVersion version = new KeyVersion(reference, modRevision, subRevision, false, null);
        version.cache = cache;
        return version;
    }

    /**
     * Caches an evicted value again, unless it is already in memory or the version was compacted; returns the bytes of
     * memory added.
     */
    int admit(byte[] full) {
        byte[] rest = bytes();
        return rest[0] == EVICTED_KEY_TAG && BYTES.compareAndSet(this, rest, full) ? full.length - rest.length : 0;
    }

    /**
     * Marks a compacted version so that its value is never cached again; returns the bytes that its eviction had saved.
     */
    int leaveCache() {
        byte[] rest;
        byte[] last;
        do {
            rest = bytes();
            if (rest[0] != EVICTED_KEY_TAG) {
                return 0;
            }
            last = rest.clone();
            last[0] = REMOVED_KEY_TAG;
        } while (!BYTES.compareAndSet(this, rest, last));
        return savedBytes(valueLength(rest));
    }

    /** Returns a copy of this version with the given full key-value. */
    KeyVersion with(byte[] full) {
        return new KeyVersion(full, modRevision, subRevision(), isTombstone(), previous);
    }

    /** The revision that wrote this version. */
    public long modRevision() {
        return modRevision;
    }

    /** Returns the sub-revision: the position of this change within its revision, starting at 0. */
    public int subRevision() {
        return order & ~(TOMBSTONE | MARKED);
    }

    /** Whether this version records a deletion of the key. */
    public boolean isTombstone() { return order < 0; }

    /** The version before this one, null when it was the first or was compacted away. */
    public @Nullable KeyVersion previous() {
        return previous;
    }

    void cut() {
        previous = null;
    }

    private static int keyOffset(byte[] bytes) {
        int at = 1;
        while (bytes[at++] < 0) {}
        return at;
    }

    private static int keyLength(byte[] bytes) {
        return (int) Varints.get(bytes, 1);
    }

    /** Returns a copy of the key of an encoded {@code mvccpb.KeyValue}. */
    public static byte[] keyOf(byte[] keyValue) {
        int offset = keyOffset(keyValue);
        return Arrays.copyOfRange(keyValue, offset, offset + keyLength(keyValue));
    }

    /** The key, without a copy. */
    Slice keySlice() {
        byte[] now = bytes();
        return new Slice(now, keyOffset(now), keyLength(now));
    }

    /** A copy of the key. */
    public byte[] key() {
        return keySlice().toBytes();
    }

    /** Compares this version's key with {@code key} as unsigned bytes. */
    public int compareKey(byte[] key) {
        byte[] now = bytes();
        int offset = keyOffset(now);
        return Arrays.compareUnsigned(now, offset, offset + keyLength(now), key, 0, key.length);
    }

    /**
     * The newest version of this chain that is not newer than {@code revision}; null if the key did not exist then or
     * was compacted away.
     */
    @Nullable
    KeyVersion at(long revision) {
        KeyVersion candidate = this;
        while (candidate != null && candidate.modRevision > revision) {
            candidate = candidate.previous;
        }
        return candidate;
    }

    /** Decodes all numeric fields of the key-value in one pass. */
    public Fields fields() {
        long create = 0;
        long version = 0;
        long lease = 0;
        WireReader reader = new WireReader(bytes());
        while (reader.next()) {
            switch (reader.fieldNumber()) {
                case 2 -> create = reader.number();
                case 4 -> version = reader.number();
                case 6 -> lease = reader.number();
                default -> {
                }
            }
        }
        return new Fields(create, modRevision, version, lease);
    }

    /** Creates a version from a key-value read from disk. It is not linked to its predecessor yet. */
    static KeyVersion restored(byte[] keyValue, long modRevision, int subRevision, boolean tombstone) {
        if (keyValue.length < 3 || keyValue[0] != KEY_TAG) {
            throw new IllegalStateException("invalid key-value in snapshot: key expected first");
        }
        return new KeyVersion(keyValue, modRevision, subRevision, tombstone, null);
    }

    /** Links this version to the previous version of its key while a store is restored. */
    void follow(KeyVersion before) {
        previous = before;
    }

    /** Compares the keys of two versions as unsigned bytes. */
    static int compareKeys(KeyVersion a, KeyVersion b) {
        return a.keySlice().compareTo(b.keySlice());
    }

    /** Whether another version has the same key. */
    boolean hasKeyOf(KeyVersion other) {
        return compareKeys(this, other) == 0;
    }

    /** Hashes the key eight bytes at a time, because keys are long and share prefixes. */
    int keyHash(long seed) {
        byte[] now = bytes();
        int at = keyOffset(now);
        int end = at + keyLength(now);
        long hash = seed + end - at;
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            hash = (hash ^ (long) EIGHT_BYTES.get(now, at)) * HASH_FACTOR;
            hash ^= hash >>> 32;
        }
        for (; at < end; at++) {
            hash = (hash ^ now[at]) * HASH_FACTOR;
        }
        return (int) (hash * HASH_FACTOR >>> 32); // only the high bits of the product depend on all input bits
    }

    /** Compares two versions by revision, then by sub-revision. */
    static int compareRevisions(KeyVersion a, KeyVersion b) {
        int order = Long.compare(a.modRevision, b.modRevision);
        return order != 0 ? order : Integer.compare(a.subRevision(), b.subRevision());
    }

    @Override
    public String toString() {
        return new String(key(), StandardCharsets.UTF_8) + "@" + modRevision + "." + subRevision()
                + (isTombstone() ? "†" : "");
    }

    /** The numeric fields of a key-value. */
    public record Fields(long createRevision, long modRevision, long version, long lease) {
        /** The fields that a transaction compares against when the key does not exist. */
        public static final Fields ABSENT = new Fields(0, 0, 0, 0);
    }
}
