package io.myriad.apiserver.flowcontrol;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authorization.Authorizer.Attributes;
import io.myriad.apiserver.flowcontrol.Flow.Level;
import io.myriad.apiserver.flowcontrol.PriorityLevelConfiguration.Queuing;
import io.myriad.model.flow.Throttle;

/**
 * Classifies requests into priority levels, and divides the server's concurrency limit among the levels in seats. A
 * request occupies one or more seats while it executes. Levels lend unused seats to each other. Thread-safe.
 */
public final class FlowControl {
    private record MetricsKey(String level, String schema) {}

    private final int seats;
    private final LongSupplier nanoTime;
    private final long salt;
    private final MeterRegistry registry;
    private final Map<MetricsKey, FlowMetrics> metrics = new HashMap<>();
    private Map<String, Level> levels = Map.of();
    private volatile double fairFraction;
    private volatile List<Flow> flows = List.of();
    private volatile Runnable onConfigured = () -> {};

    /** @param seats the server's concurrency limit in seats, not counting exempt requests */
    public FlowControl(int seats, FlowConfiguration configuration, LongSupplier nanoTime, RandomGenerator random,
            MeterRegistry registry) {
        this.seats = seats;
        this.nanoTime = nanoTime;
        this.salt = random.nextLong();
        this.registry = registry;
        Gauge.builder("apiserver_flowcontrol_seat_fair_frac", this, control -> control.fairFraction)
                .register(registry);
        configure(configuration);
    }

    /** Returns the flow schema that a request belongs to, and its priority level. */
    public Flow classify(Attributes request) {
        List<Flow> all = flows;
        int last = all.size() - 1;
        for (int i = 0; i < last; i++) {
            if (all.get(i).schema().matches(request)) {
                return all.get(i);
            }
        }
        return all.get(last);
    }

    /** Sets the action that runs after each new configuration has taken effect. */
    public void onConfigured(Runnable action) {
        onConfigured = action;
    }

    /** Returns a line for each FlowSchema that limits CPU time. */
    public List<String> throttles() {
        return flows.stream().map(Flow::schema)
                .flatMap(schema -> schema.cpuLimit().stream()
                        .map(cpu -> String.join(", ", schema.subjects()) + " is " + Throttle.describe(cpu)
                                + " by the FlowSchema " + schema.name() + "; see 'myriad throttle --help'"))
                .toList();
    }

    /** Returns the subjects of the FlowSchemas that limit or block their flows. */
    public Set<String> throttledUsers() {
        return flows.stream().filter(flow -> flow.terms().limitCores() < Double.POSITIVE_INFINITY)
                .flatMap(flow -> flow.schema().subjects().stream()).collect(Collectors.toSet());
    }

    /** Returns the debug table {@code dump_priority_levels}. */
    public String levelTable() {
        return tables().levels();
    }

    /** Returns the debug table {@code dump_queues}. */
    public String queueTable() {
        return tables().queues();
    }

    /**
     * Returns the debug table {@code dump_requests}, with the waiting and executing requests.
     *
     * @param withDetails whether to include the request attributes
     */
    public String requestTable(Instant now, boolean withDetails) {
        return tables().requests(now, withDetails);
    }

    private synchronized FlowTables tables() {
        return new FlowTables(levels.values());
    }

    /** Applies a new configuration. Waiting requests remain queued. */
    public synchronized void configure(FlowConfiguration configuration) {
        Map<String, Level> old = levels;
        Map<String, Level> configured = new HashMap<>();
        long shares = configuration.levels().stream().mapToLong(PriorityLevelConfiguration::shares).sum();
        for (PriorityLevelConfiguration level : configuration.levels()) {
            configured.put(level.name(), configured(old.get(level.name()), level, shares));
        }
        old.forEach((name, level) -> {
            if (!configured.containsKey(name)) {
                level.seats().close(); // the level itself lives on until its remaining requests finish
            }
        });
        levels = configured;
        divideSeats();
        Map<MetricsKey, FlowMetrics> unused = new HashMap<>(metrics);
        List<Flow> all = new ArrayList<>();
        for (FlowSchema schema : configuration.schemas()) {
            Level level = configured.get(schema.level());
            if (level != null) {
                MetricsKey key = new MetricsKey(schema.level(), schema.name());
                unused.remove(key);
                all.add(new Flow(schema, level, metrics.computeIfAbsent(key,
                        added -> new FlowMetrics(registry, added.level, added.schema)), salt));
            }
        }
        flows = List.copyOf(all);
        unused.forEach((key, gone) -> {
            metrics.remove(key);
            gone.close();
        });
        onConfigured.run();
    }

    private Level configured(@Nullable Level known, PriorityLevelConfiguration configuration, long shares) {
        Level level = known == null
                ? new Level(configuration, new PriorityLevel(nanoTime), new LevelSeats(registry, configuration.name()),
                        new RetryDelay(nanoTime))
                : new Level(configuration, known.queueSet(), known.seats(), known.delay());
        Queuing queuing = configuration.queuing();
        level.queueSet().configure(configuration);
        level.seats().configure(LevelSeats.Bounds.of(configuration, seats, shares),
                queuing == null ? 0 : queuing.handSize());
        return level;
    }

    /** Recomputes each level's current concurrency limit from its seat demand in the last period. */
    public synchronized void divideSeats() {
        int all = 0;
        int min = 0;
        int kept = 0;
        int exempt = 0;
        List<Level> limited = new ArrayList<>();
        for (Level level : levels.values()) {
            LevelSeats wants = level.seats();
            wants.recordDemand(level.queueSet().demand());
            all += wants.bounds().nominal();
            if (level.configuration().exempt()) {
                int used = Math.max(wants.bounds().min(), wants.highest());
                exempt += used;
                assign(level, used);
            } else {
                limited.add(level);
                min += wants.bounds().min();
                kept += wants.retainedSeats();
            }
        }
        int left = all - exempt;
        if (left <= kept) {
            // Exempt requests use so many seats that the levels get less than their recent demand.
            double part = kept == min ? 0 : Math.max(0, (double) (left - min) / (kept - min));
            fairFraction = 0;
            for (Level level : limited) {
                int lowest = level.seats().bounds().min();
                assign(level, lowest + (int) Math.round((level.seats().retainedSeats() - lowest) * part));
            }
            return;
        }
        List<SeatDivision.Claim> claims = limited.stream().map(level -> level.seats().claim()).toList();
        double fraction = SeatDivision.fraction(all, claims);
        fairFraction = fraction;
        for (int i = 0; i < claims.size(); i++) {
            assign(limited.get(i), (int) Math.round(claims.get(i).seats(fraction)));
        }
    }

    private static void assign(Level level, int seats) {
        level.seats().current(seats);
        level.queueSet().limit(seats);
    }
}
