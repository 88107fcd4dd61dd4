package io.myriad.apiserver;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * The feature gates of this server. Its behavior is fixed, so a gate may only be set to upstream's default or to its
 * actual value here; other values are rejected rather than silently ignored. Names, defaults and stages are in
 * {@code feature-gates.txt}.
 */
final class FeatureGates {
    private static final String FILE = "feature-gates.txt";
    private static final String COMPONENT = "kube:";
    /** The gates whose value here differs from upstream's default. */
    private static final Map<String, Boolean> DIFFERENT = Map.of("APIServerIdentity", false, "APIServerTracing", false);
    /** Gates that upstream has removed. */
    private static final List<String> FORMER = List.of("ConsistentListFromCache", "OrderedNamespaceDeletion",
            "ResilientWatchCacheInitialization", "RetryGenerateName", "ServerSideApply", "ServerSideFieldValidation",
            "StreamingCollectionEncodingToJSON", "StreamingCollectionEncodingToProtobuf", "WatchBookmark");

    private FeatureGates() {}

    static void check(List<String> pairs) {
        Properties defaults = new Properties();
        ApiserverOptionsConfiguration.switches("--feature-gates", pairs).forEach((key, on) -> {
            String gate = key.startsWith(COMPONENT) ? key.substring(COMPONENT.length()) : key;
            if (defaults.isEmpty()) {
                read(defaults);
            }
            String known = defaults.getProperty(gate, FORMER.contains(gate) ? "true" : null);
            String byDefault = known == null ? null : known.split(" ")[0];
            if (byDefault == null && !DIFFERENT.containsKey(gate)) {
                throw new IllegalArgumentException("--feature-gates: unknown feature gate: " + gate);
            }
            if (!on.toString().equals(byDefault) && !on.equals(DIFFERENT.get(gate))) {
                throw new IllegalArgumentException("--feature-gates: " + gate + "=" + on + " is not supported");
            }
        });
    }

    /** Registers the metric {@code kubernetes_feature_enabled} for each gate. */
    static void show(MeterRegistry registry) {
        Properties defaults = new Properties();
        read(defaults);
        defaults.forEach((gate, line) -> {
            String[] words = line.toString().split(" ");
            int on = DIFFERENT.getOrDefault(gate.toString(), words[0].equals("true")) ? 1 : 0;
            Gauge.builder("kubernetes_feature_enabled", () -> on)
                    .tags("name", gate.toString(), "stage", words.length > 1 ? words[1] : "").register(registry);
        });
    }

    private static void read(Properties defaults) {
        try (InputStream in = FeatureGates.class.getResourceAsStream(FILE)) {
            defaults.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
