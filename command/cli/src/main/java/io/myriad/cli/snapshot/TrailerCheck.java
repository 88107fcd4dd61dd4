package io.myriad.cli.snapshot;

import java.util.Arrays;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;

/** Verifies, while an etcd snapshot passes by, that it ends with the SHA-256 of all that precedes it. */
final class TrailerCheck {
    private static final int HASH_BYTES = 32;

    private final Hasher hasher = Hashing.sha256().newHasher();
    private byte[] last = new byte[0];

    void add(byte[] part) {
        byte[] pending = Bytes.concat(last, part);
        int hashed = Math.max(0, pending.length - HASH_BYTES);
        hasher.putBytes(pending, 0, hashed);
        last = Arrays.copyOfRange(pending, hashed, pending.length);
    }

    /** Whether the snapshot is complete. It can be asked only once. */
    boolean matches() {
        return Arrays.equals(hasher.hash().asBytes(), last);
    }
}
