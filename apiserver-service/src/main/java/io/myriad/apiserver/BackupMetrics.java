package io.myriad.apiserver;

import java.time.Instant;
import java.util.function.ToDoubleFunction;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.storage.ObjectLookup;

/** Publishes the state of scheduled backups, which their process records in a Lease. Both gauges are 0 without it. */
@Component
final class BackupMetrics {
    private static final GroupVersionResource LEASES = new GroupVersionResource("coordination.k8s.io", "v1", "leases");

    private final ObjectLookup lookup;
    private final ServerHealth health;

    BackupMetrics(ObjectLookup lookup, ServerHealth health, MeterRegistry metrics) {
        this.lookup = lookup;
        this.health = health;
        Gauge.builder("myriad_backup_last_success_timestamp_seconds", () -> read(BackupMetrics::renewalSeconds))
                .register(metrics);
        Gauge.builder("myriad_backup_interval_seconds",
                () -> read(spec -> spec.path("leaseDurationSeconds").asDouble(0))).register(metrics);
    }

    private static double renewalSeconds(JsonNode spec) {
        return spec.has("renewTime") ? (double) Instant.parse(spec.path("renewTime").asString()).getEpochSecond() : 0;
    }

    private double read(ToDoubleFunction<JsonNode> field) {
        if (!health.isReady()) {
            return Double.NaN;
        }
        ObjectNode lease = lookup.cached(LEASES, "kube-system", "myriad-backup");
        return lease == null ? 0 : field.applyAsDouble(lease.path("spec"));
    }
}
