package io.myriad.control.serving;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.Reloaded;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.certificates.TrustedAuthorities;

/**
 * The server's TLS context for the given {@link Serving} options, reloaded when its files change. Without a
 * certificate, a self-signed one is generated on the first connection.
 */
public final class ServingTls implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ServingTls.class);

    private final @Nullable Reloaded<SSLContext> reloaded;

    private ServingTls(@Nullable Reloaded<SSLContext> reloaded) {
        this.reloaded = reloaded;
    }

    /**
     * Loads the TLS files.
     *
     * @param current receives the context for new connections, before this method returns and after each reload
     * @throws IOException if a file cannot be read; the message names it
     */
    public static ServingTls open(Serving serving, Consumer<SSLContext> current) throws IOException {
        Path certificate = serving.certificate();
        Path key = serving.key();
        Path authorities = serving.clientAuthorities();
        SingleKeyManager own = SingleKeyManager.whenAsked(() -> selfSigned(serving.address()));
        Reloaded.Source<SSLContext> source = () -> {
            SSLContext now = clients(authorities).context(certificate == null || key == null
                    ? own
                    : SingleKeyManager.of(CredentialChain.read(certificate, key)));
            current.accept(now);
            return now;
        };
        List<Path> files = Stream.of(certificate, key, authorities).filter(Objects::nonNull).toList();
        if (files.isEmpty()) {
            source.read();
            return new ServingTls(null);
        }
        return new ServingTls(Reloaded.every(Reloaded.INTERVAL, files, source, log::info, log::warn));
    }

    private static CredentialChain selfSigned(String address) {
        return CredentialChain.of(CertificateAuthority.create("self-signed", Clock.systemUTC()).issueServer("localhost",
                List.of("localhost", address)));
    }

    /** Without client CAs, no certificate is trusted or requested. */
    private static TrustedAuthorities clients(@Nullable Path authorities) throws IOException {
        return authorities == null ? TrustedAuthorities.of(List.of()) : TrustedAuthorities.read(authorities);
    }

    @Override
    public void close() {
        if (reloaded != null) {
            reloaded.close();
        }
    }
}
