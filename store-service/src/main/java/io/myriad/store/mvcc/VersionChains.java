package io.myriad.store.mvcc;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Links versions that are read from disk in revision order to their predecessors. Only the newest version of each key
 * is sorted, because old versions of Lease objects can far outnumber the keys.
 */
final class VersionChains {
    private static final int MIN_SLOTS = 1 << 10;

    /** A hash table with linear probing, at most half full: the newest version of each key, and the hash of the key. */
    private KeyVersion[] newest = new KeyVersion[MIN_SLOTS];
    private int[] hashes = new int[MIN_SLOTS];
    private int keys;
    /** Random, because clients choose the keys and could otherwise provoke hash collisions. */
    private final long seed = ThreadLocalRandom.current().nextLong();

    /** Adds a version, which must be newer than all versions added before. */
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

    /** Returns the newest version of each key, in key order. This object must not be used afterwards. */
    KeyVersion[] newest() {
        int count = 0;
        for (KeyVersion version : newest) {
            if (version != null) {
                newest[count++] = version;
            }
        }
        KeyVersion[] unsorted = Arrays.copyOf(newest, count);
        newest = new KeyVersion[0];
        return KeySort.sorted(unsorted);
    }
}
