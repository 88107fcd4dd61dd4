package io.myriad.store.mvcc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

/**
 * A checksum of the history of all keys up to a revision, computed like etcd's HashKV: CRC-32C of the bucket name and
 * then, in revision order, of each revision's key (revision, {@code _}, sub-revision, {@code t} for a tombstone;
 * big-endian) and stored key-value. All members get the same result, regardless of how far each has cleaned up
 * compacted versions.
 *
 * <p>From compacted history, only the newest version of each key at the compact revision is included, unless it is a
 * tombstone. If no key exists at that revision, the versions that compaction has left are used.
 *
 * @param status {@link RevisionStatus#AVAILABLE}, or the reason why there is no checksum
 * @param hash the checksum
 * @param compactedRevision the compact revision at the time of hashing; 0 if the store was never compacted
 * @param revision the last revision included
 */
public record RevisionHash(RevisionStatus status, int hash, long compactedRevision, long revision) {

    /** Maximum number of attempts when concurrent compactions invalidate the hash. */
    private static final int MAX_ATTEMPTS = 10;
    private static final byte[] BUCKET = "key".getBytes(StandardCharsets.US_ASCII);

    /**
     * Computes the hash. Thread-safe; it reads the whole history, so it must not run on an event loop.
     *
     * @param views supplies the newest view
     * @param revision the last revision to include; 0 for the current one
     */
    public static RevisionHash of(Supplier<StoreView> views, long revision) {
        RevisionHash failed = new RevisionHash(RevisionStatus.COMPACTED, 0, 0, revision);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            StoreView view = views.get();
            long compacted = view.compactedRevision();
            long target = revision == 0 ? view.revision() : revision;
            RevisionStatus status = view.status(target);
            if (status != RevisionStatus.AVAILABLE) {
                return new RevisionHash(status, 0, compacted, target);
            }
            List<KeyVersion> versions = collect(view, target, compacted);
            // The hash is invalid if a compaction truncated version chains during the traversal.
            if (view.compactedRevision() == compacted) {
                try {
                    return new RevisionHash(status, hash(versions), compacted, target);
                } catch (CompactedException e) {
                    // A concurrent compaction removed an evicted value: retry.
                }
            }
        }
        return failed;
    }

    private static List<KeyVersion> collect(StoreView view, long revision, long compacted) {
        List<KeyVersion> counted = new ArrayList<>();
        List<KeyVersion> left = new ArrayList<>();
        boolean[] anyLives = new boolean[1];
        view.forEachNewest(newest -> {
            KeyVersion current = newest.at(revision);
            anyLives[0] |= current != null && !current.isTombstone();
            @Nullable
            KeyVersion version = current;
            for (; version != null && version.modRevision() > compacted; version = version.previous()) {
                counted.add(version);
            }
            if (version != null && !version.isTombstone()) {
                (version == current ? counted : left).add(version);
            }
        });
        if (!anyLives[0]) {
            counted.addAll(left);
        }
        counted.sort(KeyVersion::compareRevisions);
        return counted;
    }

    private static int hash(List<KeyVersion> versions) {
        CRC32C crc = new CRC32C();
        crc.update(BUCKET);
        ByteBuffer revision = ByteBuffer.allocate(18);
        for (KeyVersion version : new LoadingVersions(versions)) {
            revision.clear().putLong(version.modRevision()).put((byte) '_').putLong(version.subRevision());
            if (version.isTombstone()) {
                revision.put((byte) 't');
            }
            crc.update(revision.flip());
            // For a tombstone etcd stores only the key, which is the first field.
            Slice key = version.keySlice();
            byte[] keyValue = version.keyValue();
            crc.update(keyValue, 0, version.isTombstone() ? key.offset() + key.length() : keyValue.length);
        }
        return (int) crc.getValue();
    }
}
