package io.myriad.metrics;

import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;

/**
 * Gauges of one name whose labels come and go. Thread-safe.
 *
 * <p>A gauge stays registered when its value changes. {@link MultiGauge} alone would replace it, and a scrape at that moment
 * misses the gauge, or finds it twice and fails as a whole.
 */
public final class GaugeFamily {
    private final MultiGauge gauges;
    private volatile Map<Tags, Number> values = Map.of();

    /** A family without gauges; there may be only one of a name in a registry. */
    public GaugeFamily(MeterRegistry registry, String name) {
        this.gauges = MultiGauge.builder(name).register(registry);
    }

    /** Sets all values; gauges with other labels are removed. */
    public synchronized void set(Map<Tags, ? extends Number> now) {
        values = Map.copyOf(now);
        gauges.register(values.keySet().stream()
                .map(labels -> MultiGauge.Row.of(labels, () -> values.getOrDefault(labels, Double.NaN))).toList());
    }
}
