package io.myriad.apiserver.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.certificates.Reloaded;
import io.myriad.metrics.GaugeFamily;

/** Metrics for reloads of a configuration file, with kube-apiserver's names and labels. */
public final class ReloadMetrics {
    private static final Logger log = LoggerFactory.getLogger(ReloadMetrics.class);

    private final String counter;

    private final MeterRegistry registry;
    private final InstantSource clock;
    private final String server;
    private final GaugeFamily timestamps;
    private final Map<Tags, Long> lastSeconds = new HashMap<>();

    private ReloadMetrics(String counter, String gauge, MeterRegistry registry, InstantSource clock, String server) {
        this.counter = counter;
        this.registry = registry;
        this.clock = clock;
        this.timestamps = new GaugeFamily(registry, gauge);
        try {
            this.server = "sha256:" + HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(server.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the metrics of {@code --authentication-config} for the API server with this identity. */
    public static ReloadMetrics ofAuthentication(MeterRegistry registry, InstantSource clock, String server) {
        return new ReloadMetrics("apiserver_authentication_config_controller_automatic_reloads_total",
                "apiserver_authentication_config_controller_automatic_reload_last_timestamp_seconds", registry, clock,
                server);
    }

    /** Returns the metrics of {@code --authorization-config} for the API server with this identity. */
    public static ReloadMetrics ofAuthorization(MeterRegistry registry, InstantSource clock, String server) {
        return new ReloadMetrics("apiserver_authorization_config_controller_automatic_reloads_total",
                "apiserver_authorization_config_controller_automatic_reload_last_timestamp_seconds", registry, clock,
                server);
    }

    /** Returns the metrics of {@code --encryption-provider-config} for the API server with this identity. */
    public static ReloadMetrics ofEncryption(MeterRegistry registry, InstantSource clock, String server) {
        return new ReloadMetrics("apiserver_encryption_config_controller_automatic_reloads_total",
                "apiserver_encryption_config_controller_automatic_reload_last_timestamp_seconds", registry, clock,
                server);
    }

    /** Returns the label that identifies the server. */
    public Tags identity() {
        return Tags.of("apiserver_id_hash", server);
    }

    /** Reads a file now and whenever it changes, and logs and records each reload. */
    public <T> Reloaded<T> watch(Path file, Reloaded.Source<T> source) throws IOException {
        return Reloaded.every(Reloaded.INTERVAL, List.of(file), source, reloaded -> {
            log.info(reloaded);
            read(true);
        }, failed -> {
            log.warn(failed);
            read(false);
        });
    }

    /** Records a successful or failed reload. */
    public synchronized void read(boolean success) {
        String status = success ? "success" : "failure";
        registry.counter(counter, tags(status)).increment();
        lastSeconds.put(tags(status), clock.instant().getEpochSecond());
        timestamps.set(lastSeconds);
    }

    private Tags tags(String status) {
        return identity().and("status", status);
    }
}
