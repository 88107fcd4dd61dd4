package io.myriad.hollow.stats;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiObject;
import io.myriad.control.serving.ComponentPages.Page;
import io.myriad.metrics.MetricsText;

/**
 * The statistics endpoints of all nodes of this process. A node gets its counters at its first scrape, so that nodes
 * that nobody monitors cost nothing. Thread-safe.
 */
public final class NodePages {
    private static final long SWEEP_SECONDS = 60;
    private static final Map<String, Function<NodeStats, Page>> PAGES = Map.of(
            "stats/summary", stats -> new Page(200, "application/json", SummaryPage.of(stats).toString()),
            "metrics", stats -> text(KubeletPage.of(stats)),
            "metrics/cadvisor", stats -> text(CadvisorPage.of(stats)),
            "metrics/resource", stats -> text(ResourcePage.of(stats)),
            "metrics/probes", stats -> text(KubeletPage.probes(stats)));

    private final Map<String, NodeCounters> counters = new ConcurrentHashMap<>();
    private final Predicate<String> simulated;
    private final InstantSource clock;
    private volatile Instant nextSweep = Instant.MIN;

    /** @param simulated tests whether this process simulates the named node */
    public NodePages(Predicate<String> simulated, InstantSource clock) {
        this.simulated = simulated;
        this.clock = clock;
    }

    private static Page text(String metrics) {
        return new Page(200, MetricsText.TYPE, metrics);
    }

    /**
     * Returns a page of a node, or null if there is none at the path.
     *
     * @param path the path without its leading slash
     * @param pods lists the node's pods
     */
    public @Nullable Page page(String path, JsonNode node, Supplier<List<ObjectNode>> pods) {
        Function<NodeStats, Page> page = PAGES.get(path);
        if (page == null) {
            return null;
        }
        Instant requested = clock.instant();
        if (requested.isAfter(nextSweep)) {
            nextSweep = requested.plusSeconds(SWEEP_SECONDS);
            counters.keySet().removeIf(simulated.negate());
        }
        NodeCounters ofNode = counters.computeIfAbsent(node.path("metadata").path("name").asString(""),
                name -> new NodeCounters(clock));
        return page.apply(ofNode.scrape(node, pods.get(), requested));
    }

    /** Accounts for a new version of a pod, so that changes between two scrapes count from the time they happen. */
    public void podChanged(String node, ApiObject pod) {
        NodeCounters ofNode = counters.get(node);
        if (ofNode != null) {
            ofNode.podChanged(pod.content());
        }
    }

    /** Accounts for a pod's usage up to its deletion. */
    public void podDeleted(String node, String uid) {
        NodeCounters ofNode = counters.get(node);
        if (ofNode != null) {
            ofNode.podDeleted(uid);
        }
    }
}
