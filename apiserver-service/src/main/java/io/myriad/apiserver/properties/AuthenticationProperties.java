package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.require;

/** Client certificates, tokens, the front proxy, and the authorizers. */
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
        List<String> authorizationMode) {
    public AuthenticationProperties {
        require(requestheaderClientCaFile == null || !requestheaderUsernameHeaders.isEmpty(),
                "--requestheader-client-ca-file", "needs --requestheader-username-headers");
        require(!authorizationMode.isEmpty(), "--authorization-mode", "at least one authorizer is needed");
    }
}
