package io.myriad.certificates;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Presents a client certificate from files, and the renewed one once they have changed. Each version has an alias of
 * its own, so that a handshake during a renewal gets a matching certificate and key. Thread-safe.
 */
public final class ReloadingKeyManager extends X509ExtendedKeyManager {
    private static final Logger log = LoggerFactory.getLogger(ReloadingKeyManager.class);

    private final Supplier<CredentialChain> files;
    private CredentialChain current;
    private CredentialChain previous;
    private int version;

    ReloadingKeyManager(Path certificate, Path key, LongSupplier nanoTime) throws IOException {
        this.files = Reloaded.onUse(nanoTime, List.of(certificate, key), () -> CredentialChain.read(certificate, key),
                log::info, log::warn);
        this.current = files.get();
        this.previous = current;
    }

    /**
     * Reads the PEM files.
     *
     * @throws IOException if they are unreadable or invalid now; the message names the file
     */
    public static ReloadingKeyManager read(Path certificate, Path key) throws IOException {
        return new ReloadingKeyManager(certificate, key, System::nanoTime);
    }

    private synchronized @Nullable String alias(String... keyTypes) {
        CredentialChain now = files.get();
        if (!now.equals(current)) {
            previous = current;
            current = now;
            version++;
        }
        return Arrays.asList(keyTypes).contains(now.privateKey().getAlgorithm()) ? Integer.toString(version) : null;
    }

    private synchronized CredentialChain credential(String alias) {
        return alias.equals(Integer.toString(version)) ? current : previous;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        String alias = alias(keyType);
        return alias == null ? new String[0] : new String[]{alias};
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return alias(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return alias(keyTypes);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return credential(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return credential(alias).privateKey();
    }
}
