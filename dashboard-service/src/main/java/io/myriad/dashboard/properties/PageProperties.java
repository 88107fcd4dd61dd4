package io.myriad.dashboard.properties;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import io.myriad.flags.FlagValues;
import io.myriad.flags.InvalidFlagException;

/** Where and for how long the page is served. */
@ConfigurationProperties("myriad.dashboard")
public record PageProperties(
        String bindAddress,
        int port,
        String externalUrl,
        @Nullable Path stateDir,
        int parentPid) {
    public PageProperties {
        FlagValues.requirePort("--port", port);
        FlagValues.requireAtLeast("--parent-pid", parentPid, 0);
        if (!externalUrl.matches("|https?://[^/?#@\\s]+/?")) {
            throw InvalidFlagException.expecting("--external-url", externalUrl,
                    "a URL without a path, such as https://myriad.example.com");
        }
    }
}
