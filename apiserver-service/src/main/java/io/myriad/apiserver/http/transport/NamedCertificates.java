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
 * Shows a client the certificate of the name that it asks for, or of the address that it has come to when it names none. Others see
 * the usual one. An engine gets that address as its peer's host, for which a server has no other use. Immutable.
 */
final class NamedCertificates extends X509ExtendedKeyManager {
    private static final int DNS_NAME = 2;

    /** The usual one first; an alias is a place in this list. */
    private final List<CredentialChain> all = new ArrayList<>();
    private final Map<String, CredentialChain> byName = new HashMap<>();
    /** By the names that certificates are made for, whatever they are given for. */
    private final Map<String, CredentialChain> covering = new HashMap<>();

    /** @param others the first one that has a name counts, before that those for which it was given */
    NamedCertificates(CredentialChain usual, List<ServerTls.Named> others) {
        all.add(usual);
        others.forEach(other -> all.add(other.credential()));
        for (ServerTls.Named other : others) {
            other.names().forEach(name -> byName.putIfAbsent(name, other.credential()));
        }
        for (ServerTls.Named other : others) {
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

    /** An address is none: clients who come to it without asking for a name would get the certificate. */
    private static List<String> commonNames(X509Certificate certificate) {
        try {
            return Stream.of(CertificateSubject.of(certificate).commonName()).filter(name -> !name.isEmpty())
                    .filter(name -> !NetUtil.isValidIpV4Address(name) && !NetUtil.isValidIpV6Address(name)).toList();
        } catch (IllegalArgumentException unnamed) {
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
        } catch (CertificateParsingException unnamed) {
            return List.of();
        }
    }

    /** For both kinds of engines; what BoringSSL needs of a key is made once. */
    KeyManagerFactory factory() {
        return new OpenSslCachingX509KeyManagerFactory(new SimpleKeyManagerFactory() {
            @Override
            protected void engineInit(@Nullable KeyStore none, char @Nullable [] password) {}

            @Override
            protected void engineInit(ManagerFactoryParameters none) {}

            @Override
            protected KeyManager[] engineGetKeyManagers() {
                return new KeyManager[]{NamedCertificates.this};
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
                    .map(asked -> ((SNIHostName) asked).getAsciiName().toLowerCase(Locale.ROOT)).findFirst().orElse("");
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
