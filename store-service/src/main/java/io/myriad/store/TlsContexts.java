package io.myriad.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.Reloaded;
import io.myriad.certificates.TlsRules;
import io.myriad.certificates.TrustedAuthorities;

/** Creates TLS contexts from PEM files and reloads them when the files change. */
final class TlsContexts {
    private static final Logger log = LoggerFactory.getLogger(TlsContexts.class);

    /**
     * gRPC clients offer only HTTP/2. Clients that offer both protocols, such as browsers and curl, want the HTTP
     * endpoints.
     */
    private static final ApplicationProtocolConfig PROTOCOLS = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_1_1, ApplicationProtocolNames.HTTP_2);

    /** The type of Netty's in-memory key store. The default type takes longer to encrypt a key than a TLS handshake. */
    private static final String KEY_STORE_TYPE = "JKS";

    private TlsContexts() {}

    /** For the gRPC server. */
    static Reloaded<SslContext> server(TlsFiles files, TlsRules rules) throws IOException {
        return build(files, rules, true,
                builder -> builder.ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                        .applicationProtocolConfig(PROTOCOLS));
    }

    /** For an HTTP server with some pages that need a client certificate and some that do not. */
    static Reloaded<SslContext> pages(TlsFiles files, TlsRules rules) throws IOException {
        return build(files, rules, true, builder -> builder.clientAuth(ClientAuth.OPTIONAL));
    }

    /** For accepting connections of peers. */
    static Reloaded<SslContext> peerServer(TlsFiles files, TlsRules rules) throws IOException {
        return build(files, rules, true, builder -> builder);
    }

    /** For connecting to peers, with the member's own certificate. */
    static Reloaded<SslContext> peerClient(TlsFiles files, TlsRules rules) throws IOException {
        return files.selfSigned()
                ? build(files, rules, false, builder -> builder.trustManager(InsecureTrustManagerFactory.INSTANCE)
                        .endpointIdentificationAlgorithm(null))
                : build(files, rules, false, builder -> builder);
    }

    private static Reloaded<SslContext> build(TlsFiles files, TlsRules rules, boolean server,
            UnaryOperator<SslContextBuilder> more) throws IOException {
        Path certificate = Objects.requireNonNull(files.certificate());
        Path key = Objects.requireNonNull(files.key());
        Path authorities = files.trustedAuthorities();
        List<Path> read = new ArrayList<>(List.of(certificate, key));
        if (authorities != null) {
            read.add(authorities);
        }
        for (Path file : read) {
            requireReadable(file);
        }
        return Reloaded.every(Reloaded.INTERVAL, read,
                () -> read(certificate, key, authorities, files.rules(), rules, server, more), log::info, log::warn);
    }

    private static SslContext read(Path certificate, Path key, @Nullable Path authorities, CertificateRules allowed,
            TlsRules rules, boolean server, UnaryOperator<SslContextBuilder> more) throws IOException {
        try {
            CredentialChain own = CredentialChain.read(certificate, key);
            SslContextBuilder builder = (server
                    ? SslContextBuilder.forServer(own.privateKey(), own.chain())
                    : SslContextBuilder.forClient().keyManager(own.privateKey(), own.chain()))
                    .keyStoreType(KEY_STORE_TYPE);
            if (authorities != null || !server) {
                builder.trustManager(new RestrictedTrust(TrustedAuthorities.read(authorities), allowed));
            }
            if (authorities != null && server) {
                // As in etcd, also without --client-cert-auth, which only decides whether the common name is a user name.
                builder.clientAuth(ClientAuth.REQUIRE);
            }
            SslContextBuilder complete = more.apply(builder).protocols(rules.protocols());
            if (!rules.ciphers().isEmpty()) {
                complete.ciphers(rules.ciphers());
            }
            return complete.build();
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("failed to load certificate " + certificate + " and key " + key + ": " + reasonOf(e));
        }
    }

    private static String reasonOf(Exception e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        return cause.getClass().getSimpleName()
                + (cause.getMessage() == null ? "" : ": " + cause.getMessage().lines().findFirst().orElse(""));
    }

    private static void requireReadable(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException(file + " cannot be read");
        }
    }
}
