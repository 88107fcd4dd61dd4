package io.myriad.apiserver;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.myriad.apiserver.authentication.TokenWebhook;
import io.myriad.apiserver.authentication.oidc.AuthenticationConfiguration;
import io.myriad.apiserver.authorization.config.AuthorizationMode;
import io.myriad.apiserver.authorization.webhook.WebhookSettings;
import io.myriad.apiserver.client.ReviewWebhook;
import io.myriad.apiserver.properties.AuthenticationProperties;
import io.myriad.apiserver.properties.AuthorizationProperties;
import io.myriad.apiserver.properties.OidcProperties;
import io.myriad.apiserver.properties.ServiceAccountProperties;
import io.myriad.flags.FlagValues;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;

import static io.myriad.flags.FlagValues.require;

/** Converts the configuration properties of authentication and authorization into their options. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({AuthenticationProperties.class, AuthorizationProperties.class, OidcProperties.class,
        ServiceAccountProperties.class})
final class AuthenticationOptionsConfiguration {
    private static final List<String> AUTHORIZATION_FLAGS = List.of("--authorization-mode",
            "--authorization-webhook-config-file",
            "--authorization-webhook-version", "--authorization-webhook-cache-authorized-ttl",
            "--authorization-webhook-cache-unauthorized-ttl");

    @Bean
    ApiserverOptions.Authentication authenticationOptions(AuthenticationProperties authentication,
            ServiceAccountProperties accounts, OidcProperties oidc, Flags flags) {
        Path configuration = authentication.authenticationConfig();
        AuthenticationConfiguration.Flags issuer = issuer(oidc);
        require(configuration == null || issuer == null, "--authentication-config",
                "has the place of the --oidc-* flags; give one of them");

        Path signingKey = accounts.serviceAccountSigningKeyFile();
        List<Path> keys = accounts.serviceAccountKeyFile().stream().map(Path::of).toList();
        return new ApiserverOptions.Authentication(authentication.anonymousAuth(),
                configuration != null && flags.isGiven("--anonymous-auth"),
                authentication.clientCaFile(), authentication.tokenAuthFile(), accounts.serviceAccountIssuer(),
                keys.isEmpty() && signingKey != null ? List.of(signingKey) : keys, signingKey,
                accounts.apiAudiences().isEmpty() ? accounts.serviceAccountIssuer() : accounts.apiAudiences(),
                accounts.serviceAccountJwksUri().isEmpty() ? null : accounts.serviceAccountJwksUri(),
                accounts.serviceAccountMaxTokenExpiration(), accounts.serviceAccountExtendTokenExpiration(),
                frontProxy(authentication), authentication.enableBootstrapTokenAuth(), configuration, issuer,
                tokenWebhook(authentication));
    }

    @Bean
    ApiserverOptions.Authorization authorizationOptions(AuthorizationProperties given, Flags flags) {
        require(given.authorizationConfig() == null || AUTHORIZATION_FLAGS.stream().noneMatch(flags::isGiven),
                "--authorization-config", "cannot be combined with --authorization-mode or --authorization-webhook-*");
        Path kubeconfig = given.authorizationWebhookConfigFile();
        return new ApiserverOptions.Authorization(
                given.authorizationMode().stream().map(mode -> AuthorizationMode.of(mode)
                        .orElseThrow(() -> InvalidFlagException.expecting("--authorization-mode", mode,
                                AuthorizationMode.CHOICES)))
                        .toList(),
                kubeconfig == null
                        ? null
                        : new WebhookSettings(kubeconfig, given.authorizationWebhookVersion(),
                                ReviewWebhook.MAX_TIMEOUT,
                                given.authorizationWebhookCacheAuthorizedTtl(),
                                given.authorizationWebhookCacheUnauthorizedTtl(), false, List.of()),
                given.authorizationConfig());
    }

    private static TokenWebhook.@Nullable Settings tokenWebhook(AuthenticationProperties given) {
        Path kubeconfig = given.authenticationTokenWebhookConfigFile();
        return kubeconfig == null
                ? null
                : new TokenWebhook.Settings(kubeconfig, given.authenticationTokenWebhookVersion(),
                        given.authenticationTokenWebhookCacheTtl());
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
