package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

import io.myriad.store.bolt.BoltReader;
import io.myriad.store.disk.ByteSource;

/**
 * An etcd database file: written by {@code etcdctl snapshot save}, with a SHA-256 appended, or a copy of a member's
 * file without one. As in {@code etcdutl}, the length tells which: a database is a multiple of the sector size.
 */
final class EtcdFile {

    private static final int SECTOR_BYTES = 512;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Algorithm of the digest that is appended to a snapshot. */
    static final String ALGORITHM = "SHA-256";

    static final int HASH_BYTES = 32;

    private EtcdFile() {}

    /** Opens a database file, after verifying its hash if it has one. */
    static BoltReader open(ByteSource file) throws IOException {
        long size = file.size();
        if (size == 0) {
            throw new IOException("file is empty");
        }
        int rest = (int) (size % SECTOR_BYTES);
        if (rest != 0 && rest != HASH_BYTES) {
            throw new IOException("invalid file size of " + size
                    + " bytes: the file is truncated");
        }
        if (rest != 0) {
            checkHash(file, size - rest);
        }
        BoltReader database = new BoltReader(file, size - rest);
        if (!database.buckets().contains(EtcdBuckets.KEY)) {
            throw new IOException("not an etcd database, or corrupt: it has no bucket " + EtcdBuckets.KEY);
        }
        return database;
    }

    private static void checkHash(ByteSource file, long databaseBytes) throws IOException {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance(ALGORITHM);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(ALGORITHM + " is not available", e);
        }
        for (long offset = 0; offset < databaseBytes; offset += BUFFER_BYTES) {
            digest.update(file.read(offset, (int) Math.min(BUFFER_BYTES, databaseBytes - offset)));
        }
        if (!ByteBuffer.wrap(digest.digest()).equals(file.read(databaseBytes, HASH_BYTES))) {
            throw new IOException("SHA-256 mismatch: the file is corrupt");
        }
    }
}
