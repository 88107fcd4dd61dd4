package io.myriad.store;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.certificates.TlsRules;
import io.myriad.store.properties.PeerTlsProperties;
import io.myriad.store.properties.TlsProperties;

/**
 * The TLS settings for clients and between members.
 *
 * @param clients the listeners for clients
 * @param peers the listeners for other members
 * @param toPeers connections to other members
 * @param rules the protocol versions and cipher suites
 * @param metricsReaders the CAs for {@code --listen-metrics-urls}, whose health endpoints then need no certificate;
 *         null to use the clients' CAs
 * @param selfSignedValidity the validity of generated certificates
 */
record TlsOptions(TlsFiles clients, TlsFiles peers, TlsFiles toPeers, TlsRules rules, @Nullable Path metricsReaders,
        Duration selfSignedValidity) {

    /** @param generated the directory for the self-signed certificates of {@code --auto-tls} */
    static TlsOptions of(TlsProperties tls, PeerTlsProperties peer, Path generated) {
        TlsFiles clients = new TlsFiles(tls.certFile(), tls.keyFile(), false, tls.trustedCaFile(), tls.clientCertAuth(),
                new CertificateRules(tls.clientCrlFile(), Set.of(), Set.copyOf(tls.clientCertAllowedHostname())))
                .validated("--", tls.autoTls() ? generated.resolve("client") : null);
        TlsFiles peers = new TlsFiles(peer.peerCertFile(), peer.peerKeyFile(), false, peer.peerTrustedCaFile(),
                peer.peerClientCertAuth(),
                new CertificateRules(peer.peerCrlFile(), Set.copyOf(peer.peerCertAllowedCn()),
                        Set.copyOf(peer.peerCertAllowedHostname())))
                .validated("--peer-", peer.peerAutoTls() ? generated.resolve("peer") : null);
        return new TlsOptions(clients, peers, peers.showing(peer.peerClientCertFile(), peer.peerClientKeyFile()),
                EtcdTlsFlags.rules(tls.tlsMinVersion(), tls.tlsMaxVersion(), tls.cipherSuites()),
                tls.metricsTrustedCaFile(),
                Duration.ofDays(365L * tls.selfSignedCertValidity()));
    }
}
