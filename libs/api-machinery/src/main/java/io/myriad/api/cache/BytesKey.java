package io.myriad.api.cache;

import java.util.Arrays;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

/** A range of bytes as the key of a cache. Keys are equal if their bytes are, which must not be modified. */
public final class BytesKey {
    private final byte[] data;
    private final int from;
    private final int to;
    private final int hash;

    public BytesKey(byte[] data, int offset, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(data, offset, length);
        this.data = data;
        this.from = offset;
        this.to = offset + length;
        this.hash = (int) checksum.getValue();
    }

    /** Returns an equal key that does not retain the surrounding array. */
    public BytesKey copy() {
        return new BytesKey(Arrays.copyOfRange(data, from, to), 0, to - from);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof BytesKey key && Arrays.equals(data, from, to, key.data, key.from, key.to);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
