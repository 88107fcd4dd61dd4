package io.myriad.apiserver.authentication.oidc;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import io.myriad.metrics.GaugeFamily;

/** Metrics for reloads of the {@link AuthenticationConfiguration}, with kube-apiserver's names and labels. */
public final class ReloadMetrics {
    private static final String PREFIX = "apiserver_authentication_config_controller_automatic_reload";

    private final MeterRegistry registry;
    private final InstantSource clock;
    private final String server;
    private final GaugeFamily timestamps;
    private final Map<Tags, Long> lastSeconds = new HashMap<>();

    /** @param server the identity of this API server */
    public ReloadMetrics(MeterRegistry registry, InstantSource clock, String server) {
        this.registry = registry;
        this.clock = clock;
        this.timestamps = new GaugeFamily(registry, PREFIX + "_last_timestamp_seconds");
        try {
            this.server = "sha256:" + HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(server.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Records a successful or failed reload. */
    public synchronized void read(boolean success) {
        String status = success ? "success" : "failure";
        registry.counter(PREFIX + "s_total", tags(status)).increment();
        lastSeconds.put(tags(status), clock.instant().getEpochSecond());
        timestamps.set(lastSeconds);
    }

    private Tags tags(String status) {
        return Tags.of("status", status, "apiserver_id_hash", server);
    }
}
