package io.myriad.store.properties;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.oneOf;

/** The name, directories and feature gates of the member. */
@ConfigurationProperties("myriad.store")
public record StoreProperties(
        String name,
        @Nullable Path dataDir,
        @Nullable Path walDir,
        String logger,
        List<String> logOutputs,
        String featureGates) {
    public StoreProperties {
        oneOf("--logger", logger, "zap");
        logOutputs.forEach(output -> oneOf("--log-outputs", output, "default", "stderr", "stdout"));
    }
}
