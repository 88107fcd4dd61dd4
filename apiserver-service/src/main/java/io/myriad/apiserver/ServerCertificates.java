package io.myriad.apiserver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.http.transport.ServerTls;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CertificateFiles;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.PemKeys;
import io.myriad.certificates.Reloaded;
import io.myriad.metrics.CertificateExpiry;

/**
 * The serving certificate and the client certificate authorities, reloaded when their files change. Also reports when
 * these and the server's client certificates expire.
 */
final class ServerCertificates implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ServerCertificates.class);

    private final ApiserverOptions options;
    private final InstantSource clock;
    private final CertificateFiles monitored;
    private final List<Reloaded<?>> followed = new ArrayList<>();

    ServerCertificates(ApiserverOptions options, InstantSource clock, MeterRegistry metrics) {
        this.options = options;
        this.clock = clock;
        this.monitored = new CertificateFiles(new CertificateExpiry(metrics)::report);
        ApiserverOptions.FrontProxy proxy = options.authentication().frontProxy();
        monitored.authorities("client-ca", options.authentication().clientCaFile())
                .authorities("front-proxy-ca", proxy == null ? null : proxy.clientCaFile())
                .credential("front-proxy-client", options.aggregation().certificate(), options.aggregation().key())
                .credential("store-client", options.store().certFile(), options.store().keyFile())
                .fixedAuthorities("store-ca", options.store().caFile())
                .credential("kubelet-client", options.kubelets().certificate(), options.kubelets().key())
                .fixedAuthorities("kubelet-ca", options.kubelets().authorities());
    }

    private <T> Reloaded<T> following(Reloaded<T> files) {
        followed.add(files);
        return files;
    }

    /** Returns a supplier of the current certificates in a CA file. */
    Supplier<List<X509Certificate>> authorities(@Nullable Path file) throws IOException {
        return file == null
                ? List::of
                : following(Reloaded.every(Reloaded.INTERVAL, List.of(file), () -> PemKeys.readCertificates(file),
                        log::info, log::warn));
    }

    /**
     * Returns the TLS context for the configured files, or for a self-signed certificate in the certificate directory.
     */
    Supplier<SslContext> serving() throws IOException {
        Path givenCertificate = options.serving().certFile();
        Path givenKey = options.serving().keyFile();
        if (givenCertificate != null && givenKey != null) {
            return tls(givenCertificate, givenKey);
        }
        Path directory = options.serving().certDirectory();
        Path certificate = directory.resolve("apiserver.crt");
        Path key = directory.resolve("apiserver.key");
        if (!Files.exists(certificate) || !Files.exists(key)) {
            Files.createDirectories(directory);
            List<String> hosts = List.of("localhost", "kubernetes", "kubernetes.default", "kubernetes.default.svc",
                    "127.0.0.1", options.serving().bindAddress().getHostAddress(),
                    options.serving().advertiseAddress().getHostAddress(),
                    options.services().ranges().getFirst().address(1));
            CertificateAuthority.create("apiserver-ca", clock).certifying(KeyPairs.readOrGenerate(key))
                    .issueServer("kube-apiserver",
                            hosts.stream().distinct().toList())
                    .write(certificate, key);
        }
        return tls(certificate, key);
    }

    private Supplier<SslContext> tls(Path certificate, Path key) throws IOException {
        Path clients = options.authentication().clientCaFile();
        List<ApiserverOptions.NamedCertificate> named = options.serving().namedCertificates();
        monitored.credential("serving", certificate, key);
        for (int i = 0; i < named.size(); i++) {
            monitored.credential("sni-" + (i + 1), named.get(i).certFile(), named.get(i).keyFile());
        }
        List<Path> files = new ArrayList<>(List.of(certificate, key));
        named.forEach(one -> files.addAll(List.of(one.certFile(), one.keyFile())));
        if (clients != null) {
            files.add(clients);
        }
        return following(Reloaded.every(Reloaded.INTERVAL, files, () -> {
            List<ServerTls.SniCertificate> others = new ArrayList<>();
            for (ApiserverOptions.NamedCertificate one : named) {
                others.add(
                        new ServerTls.SniCertificate(CredentialChain.read(one.certFile(), one.keyFile()), one.names()));
            }
            return ServerTls.from(CredentialChain.read(certificate, key), others,
                    clients == null ? List.of() : PemKeys.readCertificates(clients), options.serving().tls());
        }, log::info, log::warn));
    }

    @Override
    public void close() {
        followed.forEach(Reloaded::close);
    }
}
