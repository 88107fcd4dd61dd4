package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** A single OpenID Connect issuer; the alternative to {@code --authentication-config}. */
@ConfigurationProperties("myriad.apiserver")
public record OidcProperties(
        @Nullable Path oidcCaFile,
        String oidcClientId,
        String oidcGroupsClaim,
        String oidcGroupsPrefix,
        String oidcIssuerUrl,
        List<String> oidcRequiredClaim,
        List<String> oidcSigningAlgs,
        String oidcUsernameClaim,
        String oidcUsernamePrefix) {}
