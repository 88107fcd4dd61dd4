package io.myriad.apiserver;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.authentication.AnonymousAccess;
import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.authentication.AuthenticatorChain;
import io.myriad.apiserver.authentication.BootstrapTokens;
import io.myriad.apiserver.authentication.CertificateAuthenticator;
import io.myriad.apiserver.authentication.ServiceAccountTokens;
import io.myriad.apiserver.authentication.TokenFileAuthenticator;
import io.myriad.apiserver.authentication.oidc.AuthenticationConfiguration;
import io.myriad.apiserver.authentication.oidc.AuthenticationFile;
import io.myriad.apiserver.authentication.oidc.ReloadMetrics;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.certificates.PemKeys;
import io.myriad.certificates.Reloaded;

/** Builds the chain of authenticators from the options. */
final class RequestAuthentication implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RequestAuthentication.class);

    private final ApiserverOptions.Authentication options;
    private final InstantSource clock;
    private final RunningParts parts = new RunningParts();
    private final @Nullable ServiceAccountTokens tokens;
    private final Authenticator authenticator;

    /** @param server the server's address, which identifies it in metrics */
    RequestAuthentication(ApiserverOptions.Authentication options, String server, ObjectLookup lookup,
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
        AnonymousAccess anonymous = AnonymousAccess.of(options.anonymous());
        if (options.configuration() != null) {
            Reloaded<AuthenticationConfiguration> issuers = issuers(options.configuration(),
                    new ReloadMetrics(metrics, clock, server));
            authenticators.add(credentials -> issuers.get().authenticate(credentials));
            AnonymousAccess configured = issuers.get().anonymous();
            anonymous = configured == null ? anonymous : configured;
        } else if (options.oidc() != null) {
            authenticators.add(AuthenticationConfiguration.of(options.oidc(), options.issuers(), clock));
        }
        this.authenticator = new AuthenticatorChain(authenticators, anonymous);
    }

    /** Returns the issuer and verifier of service account tokens; null without a signing key. */
    @Nullable
    ServiceAccountTokens tokens() {
        return tokens;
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

    private Reloaded<AuthenticationConfiguration> issuers(Path file, ReloadMetrics reloads) throws IOException {
        return parts.add(Reloaded.every(Reloaded.INTERVAL, List.of(file),
                new AuthenticationFile(file, options.issuers(), options.anonymousGiven(), clock), reloaded -> {
                    log.info(reloaded);
                    reloads.read(true);
                }, failed -> {
                    log.warn(failed);
                    reloads.read(false);
                }));
    }

    @Override
    public void close() {
        parts.close();
    }
}
