package io.myriad.apiserver;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.myriad.apiserver.ApiserverOptions.AuthorizationMode;
import io.myriad.apiserver.authentication.oidc.AuthenticationConfiguration;
import io.myriad.apiserver.properties.AuthenticationProperties;
import io.myriad.apiserver.properties.OidcProperties;
import io.myriad.apiserver.properties.ServiceAccountProperties;
import io.myriad.flags.FlagValues;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;

import static io.myriad.flags.FlagValues.require;

/** Converts the configuration properties of authentication and authorization into their options. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({AuthenticationProperties.class, OidcProperties.class, ServiceAccountProperties.class})
final class AuthenticationOptionsConfiguration {
    @Bean
    ApiserverOptions.Authentication authenticationOptions(AuthenticationProperties authentication,
            ServiceAccountProperties accounts, OidcProperties oidc, Flags flags) {
        Path configuration = authentication.authenticationConfig();
        AuthenticationConfiguration.Flags issuer = issuer(oidc);
        require(configuration == null || issuer == null, "--authentication-config",
                "has the place of the --oidc-* flags; give one of them");
        // With AlwaysAllow, an anonymous user would be an administrator.
        boolean anonymous = authentication.anonymousAuth()
                && !authorizationModes(authentication).contains(AuthorizationMode.ALWAYS_ALLOW);
        Path signingKey = accounts.serviceAccountSigningKeyFile();
        List<Path> keys = accounts.serviceAccountKeyFile().stream().map(Path::of).toList();
        return new ApiserverOptions.Authentication(anonymous,
                configuration != null && flags.isGiven("--anonymous-auth"),
                authentication.clientCaFile(), authentication.tokenAuthFile(), accounts.serviceAccountIssuer(),
                keys.isEmpty() && signingKey != null ? List.of(signingKey) : keys, signingKey,
                accounts.apiAudiences().isEmpty() ? accounts.serviceAccountIssuer() : accounts.apiAudiences(),
                accounts.serviceAccountJwksUri().isEmpty() ? null : accounts.serviceAccountJwksUri(),
                accounts.serviceAccountMaxTokenExpiration(), accounts.serviceAccountExtendTokenExpiration(),
                frontProxy(authentication), authentication.enableBootstrapTokenAuth(), configuration, issuer);
    }

    static List<AuthorizationMode> authorizationModes(AuthenticationProperties properties) {
        return properties.authorizationMode().stream().map(AuthenticationOptionsConfiguration::authorizationMode)
                .toList();
    }

    private static AuthorizationMode authorizationMode(String text) {
        for (AuthorizationMode mode : AuthorizationMode.values()) {
            if (mode.text().equals(text)) {
                return mode;
            }
        }
        throw InvalidFlagException.expecting("--authorization-mode", text, "AlwaysAllow, AlwaysDeny, Node or RBAC");
    }

    private static AuthenticationConfiguration.@Nullable Flags issuer(OidcProperties oidc) {
        Map<String, String> claims = FlagValues.parsePairs("--oidc-required-claim", oidc.oidcRequiredClaim());
        return oidc.oidcIssuerUrl().isEmpty()
                ? null
                : new AuthenticationConfiguration.Flags(oidc.oidcIssuerUrl(), oidc.oidcClientId(), oidc.oidcCaFile(),
                        oidc.oidcUsernameClaim(), oidc.oidcUsernamePrefix(), oidc.oidcGroupsClaim(),
                        oidc.oidcGroupsPrefix(), claims, oidc.oidcSigningAlgs());
    }

    private static ApiserverOptions.@Nullable FrontProxy frontProxy(AuthenticationProperties proxy) {
        Path authorities = proxy.requestheaderClientCaFile();
        return authorities == null
                ? null
                : new ApiserverOptions.FrontProxy(authorities, proxy.requestheaderAllowedNames(),
                        proxy.requestheaderUsernameHeaders(), proxy.requestheaderUidHeaders(),
                        proxy.requestheaderGroupHeaders(), proxy.requestheaderExtraHeadersPrefix());
    }
}
