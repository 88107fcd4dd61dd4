package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.ReloadingKeyManager;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.files.TextFile;

/**
 * How to connect to kubelets.
 *
 * @param authorities certificate authorities of the kubelets' certificates, or null to accept any certificate, as
 *        kube-apiserver does because kubelets sign their own
 * @param certificate the client certificate, or null
 * @param key the private key of {@code certificate}, or null
 * @param timeout the connection timeout, without the TLS handshake
 * @param addressTypes the preferred types of node addresses, in order
 */
public record KubeletClientConfig(@Nullable Path authorities, @Nullable Path certificate, @Nullable Path key,
        Duration timeout,
        List<String> addressTypes) {
    public KubeletClientConfig {
        addressTypes = List.copyOf(addressTypes);
    }

    /**
     * @param verified whether the kubelet's certificate is verified, if a CA is configured
     * @throws IOException if a file cannot be used; the message names it
     */
    SSLContext tls(boolean verified) throws IOException {
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(certificate == null || key == null
                    ? null
                    : new KeyManager[]{ReloadingKeyManager.read(certificate, key)},
                    trust(verified), null);
            return tls;
        } catch (GeneralSecurityException e) {
            throw new IOException(authorities + " " + e.getMessage(), e);
        }
    }

    private TrustManager[] trust(boolean verified) throws IOException, GeneralSecurityException {
        if (authorities == null || !verified) {
            return InsecureTrustManagerFactory.INSTANCE.getTrustManagers();
        }
        return new TrustManager[]{TrustedAuthorities.parse(TextFile.readAscii(authorities))};
    }
}
