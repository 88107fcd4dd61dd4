package io.myriad.apiserver;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

import io.myriad.apiserver.admission.webhook.WebhookClient;
import io.myriad.apiserver.admission.webhook.WebhookFailures;
import io.myriad.apiserver.aggregation.Aggregator;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.isolation.ReconcileLoop;
/** Finds the failures that affect only some requests, and so leave the server ready. It logs when each begins and ends. */
@Component
final class DependencyMonitor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DependencyMonitor.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final Storages storages;
    private final WebhookFailures webhooks;
    private final @Nullable Aggregator aggregator;
    private final Map<String, StoreProbe> overrides = new HashMap<>();
    private final ReconcileLoop loop = ReconcileLoop.every(PERIOD, "check dependencies", this::check);
    private volatile Map<String, String> failures = Map.of();

    DependencyMonitor(Stores stores, Storages storages, WebhookClient webhooks, @Nullable Aggregator aggregator,
            MeterRegistry metrics) {
        this.storages = storages;
        this.webhooks = webhooks.failures();
        this.aggregator = aggregator;
        stores.overrides().forEach((resource, store) -> overrides.put(resource, new StoreProbe(store)));
        Gauge.builder("myriad_failing_dependencies", () -> failures.size()).register(metrics);
    }

    void start() {
        loop.startAfter(PERIOD);
    }

    /** Returns a line for each failing dependency, with its cause. */
    List<String> warnings() {
        return failures.entrySet().stream().map(failure -> failure.getKey() + ": " + failure.getValue()).toList();
    }

    private void check() {
        Map<String, String> found = new TreeMap<>(storages.failures());
        found.putAll(webhooks.recent());
        if (aggregator != null) {
            found.putAll(aggregator.failures());
        }
        overrides.forEach((resource, probe) -> {
            if (!probe.answers()) {
                found.put("store of " + resource, "does not respond; check --etcd-servers-overrides");
            }
        });
        MapDifference<String, String> changes = Maps.difference(failures, found);
        changes.entriesOnlyOnRight().forEach((name, cause) -> log.warn("Failing dependency: {}: {}", name, cause));
        changes.entriesOnlyOnLeft().keySet().forEach(name -> log.info("No recent failure of {}", name));
        failures = found;
        storages.retryUnreadable();
    }

    @Override
    public void close() {
        loop.close();
    }
}
