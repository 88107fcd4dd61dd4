package io.myriad.scheduler.core;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The topology domains of one topology key. Each label value gets a dense domain ID, and each node the ID of its value,
 * so reading the count of a node's domain takes two array reads. IDs of unused values are recycled.
 */
final class Topology {
    /** The domain ID of a node without the label. */
    static final int NO_DOMAIN = -1;

    final String key;
    private final Map<String, Integer> domains = new HashMap<>();
    private String[] values = new String[4];
    private int[] nodes = new int[4];
    private int[] domainOf = new int[0];
    private int used;
    private int users;

    Topology(String key) {
        this.key = key;
    }

    int domainOf(int node) {
        return node < domainOf.length ? domainOf[node] : NO_DOMAIN;
    }

    /** Returns the exclusive upper bound of the domain IDs. */
    int bound() {
        return used;
    }

    /** Sets a node's label value, or null if it lacks the label. */
    void set(int node, @Nullable String value) {
        if (node >= domainOf.length) {
            int old = domainOf.length;
            domainOf = Arrays.copyOf(domainOf, Math.max(node + 1, old * 2));
            Arrays.fill(domainOf, old, domainOf.length, NO_DOMAIN);
        }
        int before = domainOf[node];
        int after = value == null ? NO_DOMAIN : domains.computeIfAbsent(value, this::allocate);
        domainOf[node] = after;
        if (after != NO_DOMAIN) {
            nodes[after]++;
        }
        if (before != NO_DOMAIN && --nodes[before] == 0) {
            domains.remove(values[before]);
        }
    }

    private int allocate(String value) {
        int domain = 0;
        if (used == domains.size()) {
            domain = used++; // no ID to recycle
        } else {
            while (nodes[domain] > 0) {
                domain++;
            }
        }
        if (domain >= nodes.length) {
            nodes = Arrays.copyOf(nodes, domain * 2);
            values = Arrays.copyOf(values, domain * 2);
        }
        values[domain] = value;
        return domain;
    }

    /** Adjusts the reference count, and returns whether the topology is still in use. */
    boolean used(int delta) {
        users += delta;
        return users > 0;
    }
}
