package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import io.myriad.apiserver.client.ReviewWebhook;

import static io.myriad.flags.FlagValues.require;

/** The authorizers. */
@ConfigurationProperties("myriad.apiserver")
public record AuthorizationProperties(
        @Nullable Path authorizationConfig,
        List<String> authorizationMode,
        @Nullable Path authorizationWebhookConfigFile,
        String authorizationWebhookVersion,
        Duration authorizationWebhookCacheAuthorizedTtl,
        Duration authorizationWebhookCacheUnauthorizedTtl) {
    public AuthorizationProperties {
        require(!authorizationMode.isEmpty(), "--authorization-mode", "at least one authorizer is needed");
        if (authorizationWebhookConfigFile == null) {
            require(!authorizationMode.contains("Webhook"), "--authorization-mode",
                    "Webhook requires --authorization-webhook-config-file");
        } else {
            require(authorizationMode.contains("Webhook"), "--authorization-webhook-config-file",
                    "requires Webhook in --authorization-mode");
            require(ReviewWebhook.VERSIONS.contains(authorizationWebhookVersion), "--authorization-webhook-version",
                    "must be v1 or v1beta1");
        }
    }
}
