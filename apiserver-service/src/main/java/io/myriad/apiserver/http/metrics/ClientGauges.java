package io.myriad.apiserver.http.metrics;

import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;

/** Publishes the costs of the costliest users. Their number is limited, so that clients cannot flood Prometheus. */
public final class ClientGauges {
    static final int MAX_USERS = 10;

    private final MultiGauge cpu;
    private final MultiGauge bytes;

    public ClientGauges(MeterRegistry registry) {
        cpu = MultiGauge.builder("myriad_client_cpu_cores").register(registry);
        bytes = MultiGauge.builder("myriad_client_bytes_per_second").register(registry);
    }

    public void update(TopClients.Report report, Set<String> throttled) {
        update(cpu, report, throttled, TopClients.Usage::cpuCores);
        update(bytes, report, throttled, TopClients.Usage::bytesPerSecond);
    }

    private static void update(MultiGauge gauge, TopClients.Report report, Set<String> throttled,
            ToDoubleFunction<TopClients.Usage> cost) {
        Map<String, Double> byUser = report.clients().stream()
                .collect(Collectors.groupingBy(TopClients.Usage::user, Collectors.summingDouble(cost)));
        gauge.register(byUser.entrySet().stream().sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(MAX_USERS).map(user -> MultiGauge.Row.of(Tags.of("user", user.getKey(), "throttled",
                        Boolean.toString(throttled.contains(user.getKey()))), user.getValue()))
                .toList(), true);
    }
}
