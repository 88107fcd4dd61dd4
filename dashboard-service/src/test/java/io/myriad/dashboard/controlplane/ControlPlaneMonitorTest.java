package io.myriad.dashboard.controlplane;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.api.codec.yaml.YamlReader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class ControlPlaneMonitorTest {
    private List<Probe.Reading> readings = List.of();
    private long millis;
    private final ControlPlaneMonitor monitor = new ControlPlaneMonitor(() -> readings,
            () -> Instant.ofEpochMilli(millis));

    private static Probe.Reading reading(String name, String role, String detail) {
        return new Probe.Reading(name.replaceFirst("-\\d", ""), name, role, "",
                YamlReader.read(detail.getBytes(UTF_8)));
    }

    private ControlPlane poll(Probe.Reading... next) {
        readings = List.of(next);
        millis += 2_000;
        monitor.poll();
        return monitor.latest();
    }

    @Test
    void recordsHandOversAndTimesWithoutALeader() {
        Probe.Reading first = reading("store-1", "leader", "{term: 1}");
        poll(first);
        poll(first);
        poll(reading("store-1", "", "{}"));

        assertThat(poll(first, reading("store-2", "leader", "{term: 2}")).terms()).containsExactly(
                new ControlPlane.Term("store", "store-1", 2_000),
                new ControlPlane.Term("store", "", 6_000), new ControlPlane.Term("store", "store-2", 8_000));
    }

    @Test
    void ratesAreUnknownAtFirstAndAfterARestart() {
        assertThat(Stream.of(100, 140, 5)
                .map(requests -> poll(reading("apiserver", "active", "{watches: 1, requests: " + requests + "}"))
                        .replicas().getFirst().load().requestsPerSecond()))
                .containsExactly(null, 20.0, null);
    }
}
