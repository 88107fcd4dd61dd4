package io.myriad.metrics;

import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;

/**
 * Gauges of one name whose set of label values changes. Thread-safe.
 *
 * <p>A gauge stays registered when its value changes. {@link MultiGauge} alone would replace it, and a concurrent
 * scrape would miss the gauge, or find it twice and fail.
 */
public final class GaugeFamily {
    private final MultiGauge gauges;
    private volatile Map<Tags, Number> values = Map.of();

    /** Creates an empty family. A registry can have only one family of a name. */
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
