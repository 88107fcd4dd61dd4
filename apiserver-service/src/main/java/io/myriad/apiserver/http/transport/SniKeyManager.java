package io.myriad.apiserver.http.transport;

import java.net.Socket;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.util.SimpleKeyManagerFactory;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CertificateSubject;
import io.myriad.certificates.CredentialChain;

/**
 * Selects the serving certificate by the client's SNI name or, without one, by the local address it connected to,
 * falling back to the default certificate. The local address is passed as the engine's peer host, which a server does
 * not otherwise use. Immutable.
 */
final class SniKeyManager extends X509ExtendedKeyManager {
    private static final int DNS_NAME = 2;

    /** All certificates, the default one first. An alias is an index into this list. */
    private final List<CredentialChain> all = new ArrayList<>();
    private final Map<String, CredentialChain> byName = new HashMap<>();
    /** Certificates by the names that they contain, regardless of the names they are configured for. */
    private final Map<String, CredentialChain> covering = new HashMap<>();

    /** @param others the SNI certificates; the first match wins, and configured names take precedence */
    SniKeyManager(CredentialChain usual, List<ServerTls.SniCertificate> others) {
        all.add(usual);
        others.forEach(other -> all.add(other.credential()));
        for (ServerTls.SniCertificate other : others) {
            other.names().forEach(name -> byName.putIfAbsent(name, other.credential()));
        }
        for (ServerTls.SniCertificate other : others) {
            if (other.names().isEmpty()) {
                X509Certificate certificate = other.credential().chain().getFirst();
                commonNames(certificate).forEach(name -> byName.putIfAbsent(name, other.credential()));
                dnsNames(certificate).forEach(name -> byName.putIfAbsent(name, other.credential()));
            }
        }
        for (CredentialChain one : all) {
            dnsNames(one.chain().getFirst()).forEach(name -> covering.putIfAbsent(name, one));
        }
    }

    /** Returns the common name unless it is an IP address, which would match clients that send no SNI name. */
    private static List<String> commonNames(X509Certificate certificate) {
        try {
            return Stream.of(CertificateSubject.of(certificate).commonName()).filter(name -> !name.isEmpty())
                    .filter(name -> !NetUtil.isValidIpV4Address(name) && !NetUtil.isValidIpV6Address(name)).toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    private static List<String> dnsNames(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream().filter(name -> name.getFirst().equals(DNS_NAME))
                            .map(name -> String.valueOf(name.get(1))).toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /** Returns a factory for both the JDK and BoringSSL, which caches BoringSSL's key material. */
    KeyManagerFactory factory() {
        return new OpenSslCachingX509KeyManagerFactory(new SimpleKeyManagerFactory() {
            @Override
            protected void engineInit(@Nullable KeyStore none, char @Nullable [] password) {}

            @Override
            protected void engineInit(ManagerFactoryParameters none) {}

            @Override
            protected KeyManager[] engineGetKeyManagers() {
                return new KeyManager[]{SniKeyManager.this};
            }
        });
    }

    private CredentialChain shown(String name, @Nullable String address) {
        if (name.isEmpty()) {
            return byName.getOrDefault(address, all.getFirst());
        }
        CredentialChain found = find(byName, name);
        return found != null ? found : Objects.requireNonNullElse(find(covering, name), all.getFirst());
    }

    private static @Nullable CredentialChain find(Map<String, CredentialChain> certificates, String name) {
        CredentialChain exact = certificates.get(name);
        int dot = name.indexOf('.');
        return exact != null ? exact : certificates.get(dot < 0 ? "*" : "*" + name.substring(dot));
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        String name = "";
        if (engine.getHandshakeSession() instanceof ExtendedSSLSession session) {
            name = session.getRequestedServerNames().stream().filter(SNIHostName.class::isInstance)
                    .map(requested -> ((SNIHostName) requested).getAsciiName().toLowerCase(Locale.ROOT)).findFirst()
                    .orElse("");
        }
        CredentialChain shown = shown(name, engine.getPeerHost());
        return shown.privateKey().getAlgorithm().equals(keyType) ? String.valueOf(all.indexOf(shown)) : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return all.get(Integer.parseInt(alias)).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return all.get(Integer.parseInt(alias)).privateKey();
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, Socket socket) {
        return null;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return null;
    }
}
