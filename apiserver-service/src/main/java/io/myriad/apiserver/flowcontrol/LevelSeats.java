package io.myriad.apiserver.flowcontrol;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;

/** The concurrency limits of a priority level: its configured bounds, its current limit, and its seat demand. */
final class LevelSeats {
    /** The smoothing coefficient of the seat demand, which gives a half-life of five minutes. */
    private static final double SMOOTHING = 0.977;
    /** The largest fraction of a queuing level's seats that one request may occupy. */
    private static final double MAX_SEATS_FRACTION = 0.15;

    /**
     * The bounds of a level's concurrency limit, in seats.
     *
     * @param nominal its share of the server's seats
     * @param min the limit after lending the maximum
     * @param max the limit after borrowing the maximum
     */
    record Bounds(int nominal, int min, int max) {
        /** @param shares the sum of the nominal concurrency shares of all levels */
        static Bounds of(PriorityLevelConfiguration level, int seats, long shares) {
            int nominal = shares == 0 ? 0 : (int) Math.ceilDiv((long) seats * level.shares(), shares);
            Integer borrowing = level.borrowingLimitPercent();
            return new Bounds(nominal, nominal - percent(nominal, level.lendablePercent()),
                    nominal + (borrowing == null ? seats : percent(nominal, borrowing)));
        }

        private static int percent(int seats, int percent) {
            return (int) Math.min(Math.round((double) seats * percent / 100), Integer.MAX_VALUE / 2);
        }
    }

    private final MeterRegistry registry;
    private final List<Meter> meters = new ArrayList<>();
    private volatile Bounds bounds = new Bounds(0, 0, 0);
    private volatile SeatDemand.Period demand = new SeatDemand.Period(0, 0, 0);
    private volatile double smoothed;
    private volatile int current;
    private volatile int maxSeats;

    LevelSeats(MeterRegistry registry, String level) {
        this.registry = registry;
        gauge("nominal_limit_seats", level, seats -> seats.bounds.nominal);
        gauge("lower_limit_seats", level, seats -> seats.bounds.min);
        gauge("upper_limit_seats", level, seats -> seats.bounds.max);
        gauge("current_limit_seats", level, seats -> seats.current);
        gauge("demand_seats_average", level, seats -> seats.demand.average());
        gauge("demand_seats_stdev", level, seats -> seats.demand.deviation());
        gauge("demand_seats_high_watermark", level, seats -> seats.demand.highest());
        gauge("demand_seats_smoothed", level, seats -> seats.smoothed);
        gauge("target_seats", level, LevelSeats::target);
    }

    private void gauge(String name, String level, ToDoubleFunction<LevelSeats> value) {
        meters.add(Gauge.builder("apiserver_flowcontrol_" + name, this, value).tag("priority_level", level)
                .register(registry));
    }

    /** @param handSize the number of queues per flow; 0 if the level does not queue */
    void configure(Bounds configured, int handSize) {
        bounds = configured;
        maxSeats = handSize == 0
                ? Integer.MAX_VALUE
                : (int) Math.max(1,
                        Math.min(Math.ceil(MAX_SEATS_FRACTION * configured.nominal), configured.nominal / handSize));
    }

    int maxSeats() {
        return maxSeats;
    }

    Bounds bounds() {
        return bounds;
    }

    /** Records the seat demand of the period that just ended. */
    void recordDemand(SeatDemand.Period period) {
        double peak = period.average() + period.deviation();
        demand = period;
        smoothed = Math.max(peak, SMOOTHING * smoothed + (1 - SMOOTHING) * peak);
    }

    /**
     * Returns the seats that the level does not lend: its recent peak demand, between its minimum and nominal limits.
     */
    int retainedSeats() {
        return Math.max(bounds.min, Math.min(bounds.nominal, demand.highest()));
    }

    int highest() {
        return demand.highest();
    }

    double target() {
        return Math.max(retainedSeats(), smoothed);
    }

    SeatDivision.Claim claim() {
        return new SeatDivision.Claim(retainedSeats(), bounds.max, target());
    }

    void current(int seats) {
        current = seats;
    }

    void close() {
        meters.forEach(registry::remove);
    }
}
