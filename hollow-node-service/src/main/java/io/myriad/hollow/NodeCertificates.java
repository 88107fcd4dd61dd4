package io.myriad.hollow;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.myriad.certificates.CertificateSigner;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.KeyPairs;

/**
 * Issues the client certificates of kubelets, on a thread of its own. They exist only in memory, and share one key
 * because they share a process. They are valid as long as the CA, since that key ends with the process. Thread-safe.
 */
final class NodeCertificates implements AutoCloseable {
    private static final Duration CLOCK_SKEW = Duration.ofDays(1);

    private final CertificateSigner signer;
    private final InstantSource clock;
    private final KeyPair keys = KeyPairs.generate();
    /** Its queue holds at most one task for each node. */
    private final ExecutorService thread = Executors
            .newSingleThreadExecutor(Thread.ofPlatform().daemon().name("node-certificates").factory());

    /** @throws IOException if the CA's files are invalid, or its certificate has expired */
    NodeCertificates(KubemarkOptions options, InstantSource clock) throws IOException {
        this.signer = CertificateSigner.read(options.signingCertificate(), options.signingKey());
        this.clock = clock;
        if (signer.expires().isBefore(clock.instant())) {
            throw new IOException("--cluster-signing-cert-file " + options.signingCertificate() + " expired at "
                    + signer.expires() + ": renew the CA certificate");
        }
    }

    /** Issues the certificate of the user {@code system:node:NAME} in the group {@code system:nodes}. */
    CompletableFuture<CredentialChain> issue(String node) {
        return CompletableFuture.supplyAsync(() -> {
            Instant now = clock.instant();
            try {
                return new CredentialChain(keys.getPrivate(), List.of(signer.signClient(keys.getPublic(),
                        "system:node:" + node, "system:nodes", now.minus(CLOCK_SKEW), signer.expires())));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("failed to issue the certificate of node " + node, e);
            }
        }, thread);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
