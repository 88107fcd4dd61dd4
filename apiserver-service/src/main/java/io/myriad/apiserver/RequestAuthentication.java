package io.myriad.apiserver;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authentication.AnonymousAccess;
import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.authentication.AuthenticatorChain;
import io.myriad.apiserver.authentication.BootstrapTokens;
import io.myriad.apiserver.authentication.CertificateAuthenticator;
import io.myriad.apiserver.authentication.ServiceAccountTokens;
import io.myriad.apiserver.authentication.TokenFileAuthenticator;
import io.myriad.apiserver.authentication.TokenWebhook;
import io.myriad.apiserver.authentication.oidc.AuthenticationConfiguration;
import io.myriad.apiserver.authentication.oidc.AuthenticationFile;
import io.myriad.apiserver.config.ReloadMetrics;
import io.myriad.apiserver.review.TokenReviews;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.certificates.PemKeys;
import io.myriad.certificates.Reloaded;

/** Builds the chain of authenticators from the options. */
final class RequestAuthentication implements AutoCloseable {

    private final ApiserverOptions.Authentication options;
    private final InstantSource clock;
    private final RunningParts parts = new RunningParts();
    private final @Nullable ServiceAccountTokens tokens;
    private final @Nullable TokenWebhook webhook;
    private final Authenticator local;
    private final Authenticator authenticator;

    /**
     * @param alwaysAllowed whether every request is authorized, so that an anonymous user would be an administrator
     * @param server the server's address, which identifies it in metrics
     */
    RequestAuthentication(ApiserverOptions.Authentication options, boolean alwaysAllowed, String server,
            ObjectLookup lookup,
            InstantSource clock, MeterRegistry metrics) throws IOException {
        this.options = options;
        this.clock = clock;
        this.tokens = tokens(lookup);
        List<Authenticator> authenticators = new ArrayList<>(List.of(new CertificateAuthenticator()));
        if (options.tokenFile() != null) {
            authenticators.add(TokenFileAuthenticator.read(options.tokenFile()));
        }
        if (tokens != null) {
            tokens.bindTo(metrics);
            authenticators.add(tokens);
        }
        if (options.bootstrapTokens()) {
            authenticators.add(new BootstrapTokens(lookup, clock));
        }
        AnonymousAccess anonymous = AnonymousAccess.of(options.anonymous() && !alwaysAllowed);
        if (options.configuration() != null) {
            Reloaded<AuthenticationConfiguration> issuers = parts
                    .add(ReloadMetrics.ofAuthentication(metrics, clock, server).watch(options.configuration(),
                            new AuthenticationFile(options.configuration(), options.issuers(), options.anonymousGiven(),
                                    clock)));
            authenticators.add(credentials -> issuers.get().authenticator(metrics).authenticate(credentials));
            AnonymousAccess configured = issuers.get().anonymous();
            anonymous = configured == null ? anonymous : configured;
        } else if (options.oidc() != null) {
            authenticators.add(
                    AuthenticationConfiguration.of(options.oidc(), options.issuers(), clock).authenticator(metrics));
        }
        this.local = new AuthenticatorChain(authenticators, anonymous);
        this.webhook = options.webhook() == null
                ? null
                : new TokenWebhook(options.webhook(), options.audiences(), clock, metrics);
        if (webhook != null) {
            authenticators.add(webhook);
        }
        this.authenticator = new AuthenticatorChain(authenticators, anonymous);
    }

    /** Returns the issuer and verifier of service account tokens; null without a signing key. */
    @Nullable
    ServiceAccountTokens tokens() {
        return tokens;
    }

    /** Returns the authenticators of TokenReviews. */
    TokenReviews tokenReviews() {
        return new TokenReviews(local, tokens, webhook, options.audiences());
    }

    Authenticator authenticator() {
        return authenticator;
    }

    private @Nullable ServiceAccountTokens tokens(ObjectLookup lookup) throws IOException {
        if (options.signingKeyFile() == null) {
            return null;
        }
        List<PublicKey> keys = new ArrayList<>();
        for (Path file : options.verificationKeyFiles()) {
            keys.addAll(PemKeys.readPublicKeys(file));
        }
        return new ServiceAccountTokens(options.issuers(), options.audiences(),
                new ServiceAccountTokens.Lifetimes(options.maxTokenLifetime(), options.extendTokens()),
                PemKeys.readPrivateKey(options.signingKeyFile()), keys, lookup, clock);
    }

    @Override
    public void close() {
        parts.close();
    }
}
