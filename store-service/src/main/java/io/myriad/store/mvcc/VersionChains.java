package io.myriad.store.mvcc;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Links versions that are read from disk, in the order of their revisions, to the versions before them. Only the newest of
 * each key are sorted: old versions of Leases can be many times as many as there are keys.
 */
final class VersionChains {
    private static final int MIN_SLOTS = 1 << 10;

    /** A hash table with linear probing, at most half full: the newest version of each key, and the hash of the key. */
    private KeyVersion[] newest = new KeyVersion[MIN_SLOTS];
    private int[] hashes = new int[MIN_SLOTS];
    private int keys;
    /** Users choose the keys. */
    private final long seed = ThreadLocalRandom.current().nextLong();

    /** Adds a version that is newer than those before. */
    void add(KeyVersion version) {
        int hash = version.keyHash(seed);
        int slot = hash & newest.length - 1;
        KeyVersion known = newest[slot];
        while (known != null && (hashes[slot] != hash || !known.hasKeyOf(version))) {
            slot = slot + 1 & newest.length - 1;
            known = newest[slot];
        }
        newest[slot] = version;
        if (known != null) {
            version.follow(known);
            return;
        }
        hashes[slot] = hash;
        keys++;
        if (keys > newest.length / 2) {
            grow();
        }
    }

    private void grow() {
        KeyVersion[] versions = newest;
        int[] known = hashes;
        newest = new KeyVersion[2 * versions.length];
        hashes = new int[newest.length];
        for (int i = 0; i < versions.length; i++) {
            if (versions[i] != null) {
                int slot = known[i] & newest.length - 1;
                while (newest[slot] != null) {
                    slot = slot + 1 & newest.length - 1;
                }
                newest[slot] = versions[i];
                hashes[slot] = known[i];
            }
        }
    }

    /** The newest version of each key, in the order of keys. Ends the use of this object. */
    KeyVersion[] newest() {
        int count = 0;
        for (KeyVersion version : newest) {
            if (version != null) {
                newest[count++] = version;
            }
        }
        KeyVersion[] sorted = Arrays.copyOf(newest, count);
        newest = new KeyVersion[0];
        Arrays.parallelSort(sorted, KeyVersion::compareKeys);
        return sorted;
    }
}
