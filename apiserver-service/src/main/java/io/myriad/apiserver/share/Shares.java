package io.myriad.apiserver.share;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;

/** The shares of all flows, and the choice of the flows that an overloaded server sheds. Thread-safe. */
public final class Shares {
    /** Several flows for each node of a large cluster. A flow that is dropped begins again without a load. */
    private static final int MAX_FLOWS = 65_536;
    /** The load from which a flow counts as active. */
    private static final double ACTIVE_CORES = 1e-5;

    private record Key(String schema, String distinguisher, Share.Terms terms) {}

    private final LongSupplier nanoTime;
    private final Cache<Key, Share> byFlow = Caches.withMaximumSize(MAX_FLOWS);
    private final List<Share> shed = new ArrayList<>();
    private volatile boolean shedsAll;

    public Shares(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the share of the flow that a FlowSchema and a distinguisher identify. */
    public Share of(String schema, String distinguisher, Share.Terms terms) {
        return byFlow.get(new Key(schema, distinguisher, terms),
                _ -> new Share(schema + "/" + distinguisher, terms, nanoTime));
    }

    /**
     * Sheds the flow that most exceeds its part of its priority level. Each further call doubles the number of such
     * flows, until all are shed.
     */
    public synchronized void shedMore() {
        long now = nanoTime.getAsLong();
        Map<Share, Double> loads = byFlow.asMap().values().stream()
                .collect(Collectors.toMap(share -> share, share -> share.load(now)));
        loads.values().removeIf(load -> load < ACTIVE_CORES);
        Map<String, Long> flows = loads.keySet().stream()
                .collect(Collectors.groupingBy(share -> share.terms().level(), Collectors.counting()));
        List<Share> next = loads.keySet().stream().filter(share -> !share.isShed() && share.terms().levelSeats() > 0)
                .sorted(Comparator.<Share>comparingDouble(share -> loads.getOrDefault(share, 0.0)
                        * (double) flows.getOrDefault(share.terms().level(), 1L) / share.terms().levelSeats())
                        .reversed())
                .limit(Math.max(1, shed.size())).toList();
        next.forEach(share -> share.shed(true));
        shed.addAll(next);
        shedsAll = shedsAll || next.isEmpty();
    }

    /** Ends the shedding of all flows. */
    public synchronized void shedNone() {
        shed.forEach(share -> share.shed(false));
        shed.clear();
        shedsAll = false;
    }

    public boolean isShed(Share share) {
        return shedsAll || share.isShed();
    }
}
