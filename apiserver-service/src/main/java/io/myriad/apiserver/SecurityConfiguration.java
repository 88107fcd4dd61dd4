package io.myriad.apiserver;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.myriad.apiserver.audit.AuditTrail;
import io.myriad.apiserver.authentication.FormerCredentials;
import io.myriad.apiserver.authentication.ServiceAccountTokens;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.AuthorizerChain;
import io.myriad.apiserver.authorization.Impersonation;
import io.myriad.apiserver.authorization.RbacAuthorizer;
import io.myriad.apiserver.authorization.StartupAuthorizer;
import io.myriad.apiserver.http.ApiServer;
import io.myriad.apiserver.http.filter.RequestHeaderConfig;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.review.Reviews;
import io.myriad.apiserver.review.TokenRequests;
import io.myriad.apiserver.storage.ObjectLookup;

/** Wires TLS, authentication, authorization and auditing. */
@Configuration(proxyBeanMethods = false)
final class SecurityConfiguration {

    /** How long a request waits for a starting server before it is rejected. */
    private static final Duration STARTUP_WAIT = Duration.ofSeconds(30);

    private final ApiserverOptions options;
    private final InstantSource clock;
    private final MeterRegistry metrics;

    SecurityConfiguration(ApiserverOptions options, InstantSource clock, MeterRegistry metrics) {
        this.options = options;
        this.clock = clock;
        this.metrics = metrics;
    }

    @Bean
    ServerCertificates certificates() {
        return new ServerCertificates(options, clock, metrics);
    }

    @Bean
    RequestAuthorization authorization(ResourceCatalog catalog, ObjectLookup lookup) throws IOException {
        return new RequestAuthorization(options.authorization(), options.serving().advertisedHostPort(), catalog,
                lookup, clock, metrics);
    }

    @Bean
    RequestAuthentication authentication(RequestAuthorization authorization, ObjectLookup lookup) throws IOException {
        return new RequestAuthentication(options.authentication(), authorization.alwaysAllows(),
                options.serving().advertisedHostPort(), lookup, clock, metrics);
    }

    @Bean
    @Nullable
    RbacAuthorizer rbac(RequestAuthorization authorization) {
        return authorization.rbac();
    }

    @Bean
    AuthorizerChain authorizer(RequestAuthorization authorization) {
        return authorization.chain();
    }

    @Bean
    @Nullable
    AuditTrail auditTrail() throws IOException {
        return options.audit().open(clock, metrics);
    }

    @Bean
    FormerCredentials formerCredentials(RequestAuthentication authentication, ServerCertificates certificates)
            throws IOException {
        ServiceAccountTokens tokens = authentication.tokens();
        return new FormerCredentials(authentication.authenticator(),
                certificates.authorities(options.authentication().clientCaFile()),
                token -> tokens != null && tokens.isOfFormerKey(token));
    }

    @Bean
    InfoContributor formerCredentialsInfoContributor(FormerCredentials former) {
        return info -> info.withDetail("formerCredentials", former.requests());
    }

    @Bean
    ApiServer.Access access(FormerCredentials authenticator, ServerCertificates certificates,
            AuthorizerChain authorizer, ServerHealth health, @Nullable AuditTrail audit) throws IOException {
        Authorizer waiting = new StartupAuthorizer(authorizer, health.whenStarted(), STARTUP_WAIT);
        ApiserverOptions.FrontProxy proxy = options.authentication().frontProxy();
        return new ApiServer.Access(authenticator,
                certificates.authorities(options.authentication().clientCaFile()),
                proxy == null
                        ? null
                        : new RequestHeaderConfig(certificates.authorities(proxy.clientCaFile()), proxy.allowedNames(),
                                proxy.userHeaders(), proxy.uidHeaders(), proxy.groupHeaders(), proxy.extraPrefixes()),
                new Impersonation(waiting, options.features()), waiting, audit);
    }

    @Bean
    Reviews reviews(ApiServer.Access access, RequestAuthentication authentication) {
        return new Reviews(access.authorizer(), authentication.tokenReviews(), clock);
    }

    @Bean
    @Nullable
    TokenRequests tokenRequests(RequestAuthentication authentication) {
        ServiceAccountTokens tokens = authentication.tokens();
        return tokens == null ? null : new TokenRequests(tokens, options.authentication().audiences(), clock);
    }

    /** The discovery document of the token issuer. Clients accept keys only from an HTTPS issuer. */
    @Bean
    ApiServer.@Nullable Issuer issuer(RequestAuthentication authentication) {
        ServiceAccountTokens tokens = authentication.tokens();
        return tokens == null || !tokens.issuer().startsWith("https://")
                ? null
                : new ApiServer.Issuer(tokens.issuer(),
                        Objects.requireNonNullElse(options.authentication().jwksUri(), ""),
                        tokens.algorithms(), tokens.keys().toString());
    }
}
