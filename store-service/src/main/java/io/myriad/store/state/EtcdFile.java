package io.myriad.store.state;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * An etcd database file: written by {@code etcdctl snapshot save}, with a SHA-256 appended, or a copy of a member's
 * file without one. As in {@code etcdutl}, the length tells which: a database is a multiple of the sector size.
 *
 * @param databaseBytes length of the database
 */
record EtcdFile(Path path, long databaseBytes) {

    private static final int SECTOR_BYTES = 512;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Algorithm of the digest that is appended to a snapshot. */
    static final String ALGORITHM = "SHA-256";

    static final int HASH_BYTES = 32;

    /** Inspects a database file and verifies its hash if it has one. */
    static EtcdFile open(Path path) throws IOException {
        long size = Files.size(path);
        if (size == 0) {
            throw new IOException("file is empty");
        }
        int rest = (int) (size % SECTOR_BYTES);
        if (rest != 0 && rest != HASH_BYTES) {
            throw new IOException("invalid file size of " + size
                    + " bytes: the file is truncated");
        }
        EtcdFile file = new EtcdFile(path, size - rest);
        if (rest != 0) {
            file.checkHash();
        }
        return file;
    }

    private void checkHash() throws IOException {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance(ALGORITHM);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(ALGORITHM + " is not available", e);
        }
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(path)) {
            for (long left = databaseBytes; left > 0;) {
                int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
                if (read < 0) {
                    throw new IOException("file was truncated while it was read");
                }
                digest.update(buffer, 0, read);
                left -= read;
            }
            if (!Arrays.equals(digest.digest(), in.readNBytes(HASH_BYTES))) {
                throw new IOException("SHA-256 mismatch: the file is corrupt");
            }
        }
    }
}
