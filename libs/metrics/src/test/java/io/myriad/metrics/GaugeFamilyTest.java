package io.myriad.metrics;

import java.util.Map;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class GaugeFamilyTest {
    private static final Tags EAST = Tags.of("zone", "east");
    private static final Tags WEST = Tags.of("zone", "west");

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final GaugeFamily family = new GaugeFamily(registry, "size");

    @Test
    void aGaugeStaysRegisteredWhenItsValueChanges() {
        family.set(Map.of(EAST, 1));
        Gauge east = registry.get("size").tags(EAST).gauge();

        family.set(Map.of(EAST, 2, WEST, 3));

        assertThat(registry.get("size").tags(EAST).gauge()).isSameAs(east);
        assertThat(east.value()).isEqualTo(2);
        assertThat(registry.get("size").tags(WEST).gauge().value()).isEqualTo(3);
    }

    @Test
    void aGaugeIsRemovedAndComesBackWithItsLabels() {
        family.set(Map.of(EAST, 1, WEST, 2));

        family.set(Map.of(WEST, 2));
        assertThat(registry.find("size").tags(EAST).gauges()).isEmpty();

        family.set(Map.of(EAST, 4));
        assertThat(registry.get("size").gauges()).extracting(Gauge::value).containsExactly(4.0);
    }
}
