package io.myriad.scheduler.core;

import java.util.Arrays;

/**
 * A sum for each topology domain. The first domains, such as all zones, are in an array. The others are in an
 * open-addressing hash table, since an application's pods are on few of many hosts.
 */
final class DomainSums {
    private static final int DENSE_MAX = 64;
    private static final int INITIAL_SLOTS = 8;
    /** Marks a free slot. Domain 0 is never in the table. */
    private static final int FREE = 0;

    private long[] dense = new long[0];
    private int[] domains = new int[INITIAL_SLOTS];
    private long[] sums = new long[INITIAL_SLOTS];
    /** The slots in use. Those whose sum has returned to 0 are freed when the table is rebuilt. */
    private int used;

    /** Returns the sum of a domain, or 0 for {@link Topology#NO_DOMAIN}. */
    long get(int domain) {
        if (domain < DENSE_MAX) {
            return domain >= 0 && domain < dense.length ? dense[domain] : 0;
        }
        int slot = slot(domain);
        return domains[slot] == FREE ? 0 : sums[slot];
    }

    void add(int domain, long delta) {
        if (domain < DENSE_MAX) {
            if (domain >= dense.length) {
                dense = Arrays.copyOf(dense, domain + 1);
            }
            dense[domain] += delta;
            return;
        }
        int slot = slot(domain);
        sums[slot] += delta;
        if (domains[slot] == FREE) {
            domains[slot] = domain;
            if (++used * 2 > domains.length) {
                rebuild();
            }
        }
    }

    /** Returns the domain's slot, or the free one that it would take. */
    private int slot(int domain) {
        int mask = domains.length - 1;
        int slot = IntCounts.spread(domain) & mask;
        while (domains[slot] != FREE && domains[slot] != domain) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void rebuild() {
        int[] oldDomains = domains;
        long[] oldSums = sums;
        used = (int) Arrays.stream(oldSums).filter(sum -> sum != 0).count();
        domains = new int[Math.max(INITIAL_SLOTS, Integer.highestOneBit(used * 3) * 2)];
        sums = new long[domains.length];
        for (int i = 0; i < oldSums.length; i++) {
            if (oldSums[i] != 0) {
                int slot = slot(oldDomains[i]);
                domains[slot] = oldDomains[i];
                sums[slot] = oldSums[i];
            }
        }
    }
}
