package io.myriad.hollow.model;

/**
 * The share of the simulated nodes that belongs to one of several processes. Nodes are assigned by a consistent hash of
 * their names (Lamping and Veach's jump hash), so adding a process moves nodes only to that process.
 *
 * @param index the index of this process, from 0
 * @param count the number of processes
 */
public record Shard(int index, int count) {
    /** The shard of a process that simulates all nodes. */
    public static final Shard ALL = new Shard(0, 1);

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final long JUMP_MULTIPLIER = 2_862_933_555_777_941_757L;

    /** Whether the named Node belongs to this process. */
    public boolean owns(String node) {
        long key = FNV_OFFSET;
        for (int i = 0; i < node.length(); i++) {
            key = (key ^ node.charAt(i)) * FNV_PRIME;
        }
        long bucket = 0;
        for (long next = 0; next < count;) {
            bucket = next;
            key = key * JUMP_MULTIPLIER + 1;
            next = ((bucket + 1) << 31) / ((key >>> 33) + 1);
        }
        return bucket == index;
    }
}
