package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.require;

/** The issuer and keys of service account tokens. */
@ConfigurationProperties("myriad.apiserver")
public record ServiceAccountProperties(
        List<String> apiAudiences,
        boolean serviceAccountExtendTokenExpiration,
        List<String> serviceAccountIssuer,
        String serviceAccountJwksUri,
        List<String> serviceAccountKeyFile,
        Duration serviceAccountMaxTokenExpiration,
        @Nullable Path serviceAccountSigningKeyFile) {
    public ServiceAccountProperties {
        require(serviceAccountSigningKeyFile == null || !serviceAccountIssuer.isEmpty(),
                "--service-account-signing-key-file", "needs --service-account-issuer");
        long seconds = serviceAccountMaxTokenExpiration.toSeconds();
        require(serviceAccountMaxTokenExpiration.isZero() || (seconds >= 3_600 && seconds <= 1L << 32),
                "--service-account-max-token-expiration", "must be between 1h and 2^32 seconds");
    }
}
