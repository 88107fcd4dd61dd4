package io.myriad.apiserver.http.metrics;

import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import io.myriad.metrics.GaugeFamily;

/** Publishes the costs of the costliest users. Their number is limited, so that clients cannot flood Prometheus. */
public final class ClientGauges {
    static final int MAX_USERS = 10;

    private final GaugeFamily cpu;
    private final GaugeFamily bytes;

    public ClientGauges(MeterRegistry registry) {
        cpu = new GaugeFamily(registry, "myriad_client_cpu_cores");
        bytes = new GaugeFamily(registry, "myriad_client_bytes_per_second");
    }

    public void update(TopClients.Report report, Set<String> throttled) {
        update(cpu, report, throttled, TopClients.Usage::cpuCores);
        update(bytes, report, throttled, TopClients.Usage::bytesPerSecond);
    }

    private static void update(GaugeFamily gauge, TopClients.Report report, Set<String> throttled,
            ToDoubleFunction<TopClients.Usage> cost) {
        Map<String, Double> byUser = report.clients().stream()
                .collect(Collectors.groupingBy(TopClients.Usage::user, Collectors.summingDouble(cost)));
        gauge.set(byUser.entrySet().stream().sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(MAX_USERS).collect(Collectors.toMap(user -> Tags.of("user", user.getKey(), "throttled",
                        Boolean.toString(throttled.contains(user.getKey()))), Map.Entry::getValue)));
    }
}
