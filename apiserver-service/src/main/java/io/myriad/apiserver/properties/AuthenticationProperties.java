package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import io.myriad.apiserver.client.ReviewWebhook;

import static io.myriad.flags.FlagValues.require;

/** Client certificates, tokens and the front proxy. */
@ConfigurationProperties("myriad.apiserver")
public record AuthenticationProperties(
        boolean anonymousAuth,
        @Nullable Path authenticationConfig,
        @Nullable Path clientCaFile,
        boolean enableBootstrapTokenAuth,
        List<String> requestheaderAllowedNames,
        @Nullable Path requestheaderClientCaFile,
        List<String> requestheaderExtraHeadersPrefix,
        List<String> requestheaderGroupHeaders,
        List<String> requestheaderUidHeaders,
        List<String> requestheaderUsernameHeaders,
        @Nullable Path tokenAuthFile,
        @Nullable Path authenticationTokenWebhookConfigFile,
        String authenticationTokenWebhookVersion,
        Duration authenticationTokenWebhookCacheTtl) {
    public AuthenticationProperties {
        require(requestheaderClientCaFile == null || !requestheaderUsernameHeaders.isEmpty(),
                "--requestheader-client-ca-file", "needs --requestheader-username-headers");
        require(authenticationTokenWebhookConfigFile == null
                || ReviewWebhook.VERSIONS.contains(authenticationTokenWebhookVersion),
                "--authentication-token-webhook-version", "must be v1 or v1beta1");
    }
}
