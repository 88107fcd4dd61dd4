package io.myriad.scheduler.core;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Counts matching pods per topology domain, on the eligible nodes of a {@link EligibleNodes}. With {@code minimum} it
 * also tracks the number of eligible domains and their minimum count, without searching: it keeps a histogram of
 * domains by count and moves the minimum along it.
 *
 * <p>Example: zones a, b, c with 2, 2, 3 pods are two domains of count 2 and one of count 3. A pod leaves a: there is
 * one domain each of counts 1, 2 and 3, and the minimum becomes 1. The pod joins c: the counts are 1, 2 and 4, and the
 * minimum stays until no domain has count 1.
 */
final class DomainCounter {
    final Topology topology;
    private final @Nullable EligibleNodes gate;
    private final boolean minimum;
    private final DomainSums counts = new DomainSums();
    private int[] gateNodes = new int[0];
    private int[] domainsByCount = new int[4];
    private int domains;
    private int min;
    private long total;

    DomainCounter(Topology topology, @Nullable EligibleNodes gate, boolean minimum) {
        this.topology = topology;
        this.gate = gate;
        this.minimum = minimum;
    }

    /** Returns the number of pods in the node's domain, or 0 if the node has no domain. */
    int inDomainOf(int node) {
        return count(topology.domainOf(node));
    }

    private int count(int domain) {
        return (int) counts.get(domain);
    }

    /** Returns the number of pods in all domains. */
    long total() {
        return total;
    }

    /** Returns the number of eligible domains. */
    int domains() {
        return domains;
    }

    /** Returns the minimum pod count over the eligible domains, or 0 if there are none. */
    int min() {
        return domains == 0 ? 0 : min;
    }

    void add(int node, int delta) {
        int domain = topology.domainOf(node);
        if (domain < 0 || gate != null && !gate.isOpen(node)) {
            return;
        }
        reach(domain);
        int before = count(domain);
        counts.add(domain, delta);
        total += delta;
        if (minimum && gateNodes[domain] > 0) {
            move(before, -1);
            move(before + delta, 1);
            settle();
        }
    }

    /** Adds an eligible node to its domain, or removes it. Its pods are counted separately. */
    void join(int node, int sign) {
        int domain = topology.domainOf(node);
        if (!minimum || domain < 0 || gate == null || !gate.isOpen(node)) {
            return;
        }
        reach(domain);
        int before = gateNodes[domain];
        gateNodes[domain] = before + sign;
        if (before == 0) {
            domains++;
            move(count(domain), 1);
            settle();
        } else if (before + sign == 0) {
            domains--;
            move(count(domain), -1);
            settle();
        }
    }

    private void move(int count, int sign) {
        if (count >= domainsByCount.length) {
            domainsByCount = Arrays.copyOf(domainsByCount, Math.max(count + 1, domainsByCount.length * 2));
        }
        domainsByCount[count] += sign;
        if (sign > 0 && (count < min || domains == 1)) {
            min = count;
        }
    }

    private void settle() {
        while (domains > 0 && domainsByCount[min] == 0) {
            min++;
        }
    }

    private void reach(int domain) {
        if (minimum && domain >= gateNodes.length) {
            gateNodes = Arrays.copyOf(gateNodes, Math.max(domain + 1, topology.bound()));
        }
    }

    @Nullable
    EligibleNodes gate() {
        return gate;
    }
}
