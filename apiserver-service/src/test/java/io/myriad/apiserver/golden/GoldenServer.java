package io.myriad.apiserver.golden;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

import io.myriad.apiserver.ApiserverApplication;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.Pem;
import io.myriad.store.StoreApplication;
import io.myriad.testing.FreePorts;

/** A store and an API server in this process, started as the recorded one was, with a client that is a cluster admin. */
final class GoldenServer implements AutoCloseable {
    private final Path directory;
    private final ConfigurableApplicationContext store;
    private final Function<String[], ConfigurableApplicationContext> launcher;
    private ConfigurableApplicationContext apiserver;
    private final URI url;
    private final SSLContext adminTls;
    private final SSLContext strangerTls;
    private GoldenClient client;
    private GoldenClient stranger;

    private GoldenServer(Path directory, ConfigurableApplicationContext store,
            Function<String[], ConfigurableApplicationContext> launcher, String[] flags, URI url, SSLContext adminTls,
            SSLContext strangerTls) {
        this.directory = directory;
        this.store = store;
        this.launcher = launcher;
        this.apiserver = launcher.apply(flags);
        this.url = url;
        this.adminTls = adminTls;
        this.strangerTls = strangerTls;
        this.client = new GoldenClient(url, adminTls);
        this.stranger = new GoldenClient(url, strangerTls);
    }

    static GoldenServer start() throws IOException, GeneralSecurityException {
        return start("10.0.0.0/16");
    }

    /** Returns the URL at which the API server reaches the store. */
    interface StoreRoute {
        String url(int storePort) throws IOException;
    }

    static GoldenServer start(String serviceRanges, String... flags) throws IOException, GeneralSecurityException {
        return start(storePort -> "http://127.0.0.1:" + storePort, serviceRanges, flags);
    }

    static GoldenServer start(StoreRoute route, String serviceRanges, String... flags)
            throws IOException, GeneralSecurityException {
        Path directory = Files.createTempDirectory("golden");
        CertificateAuthority authority = CertificateAuthority.create("golden-ca", InstantSource.system());
        Pem.writePublic(directory.resolve("ca.crt"), Pem.encode(authority.credential().certificate()));
        authority.issueServer("kube-apiserver", List.of("127.0.0.1", "localhost", "10.0.0.1"))
                .write(directory.resolve("apiserver.crt"), directory.resolve("apiserver.key"));
        KeyPair accounts = KeyPairs.generate();
        Pem.writeSecret(directory.resolve("sa.key"), Pem.encode(accounts.getPrivate()));
        Pem.writePublic(directory.resolve("sa.pub"), Pem.encode(accounts.getPublic()));

        int storePort = FreePorts.one();
        int peerPort = FreePorts.one();
        int port = FreePorts.one();
        String storeUrl = "http://127.0.0.1:" + storePort;
        String peerUrl = "http://127.0.0.1:" + peerPort;
        ConfigurableApplicationContext store = StoreApplication.start("--name", "golden", "--data-dir",
                directory.resolve("store").toString(), "--listen-client-urls", storeUrl, "--advertise-client-urls",
                storeUrl, "--listen-peer-urls", peerUrl, "--initial-advertise-peer-urls", peerUrl, "--initial-cluster",
                "golden=" + peerUrl, "--management-port", "0", "--unsafe-no-fsync");
        String routedUrl = route.url(storePort);
        Function<String[], ConfigurableApplicationContext> launcher = own -> ApiserverApplication.start(Stream.concat(
                withAuthorizers(own),
                Stream.of("--etcd-servers", routedUrl,
                        "--bind-address", "127.0.0.1", "--secure-port", Integer.toString(port), "--advertise-address",
                        "127.0.0.1", "--endpoint-reconciler-type", "none", "--tls-cert-file",
                        directory.resolve("apiserver.crt").toString(), "--tls-private-key-file",
                        directory.resolve("apiserver.key").toString(), "--client-ca-file",
                        directory.resolve("ca.crt").toString(),
                        "--service-account-issuer", "https://kubernetes.default.svc", "--service-account-key-file",
                        directory.resolve("sa.pub").toString(), "--service-account-signing-key-file",
                        directory.resolve("sa.key").toString(), "--service-cluster-ip-range", serviceRanges,
                        "--allow-privileged", "--management-port", "0"))
                .toArray(String[]::new));
        URI url = URI.create("https://127.0.0.1:" + port);
        Credential admin = authority.issueClient("admin", List.of("system:masters"));
        admin.write(directory.resolve("admin.crt"), directory.resolve("admin.key"));
        return new GoldenServer(directory, store, launcher, flags, url, tls(authority, admin), tls(authority, null));
    }

    private static Stream<String> withAuthorizers(String... flags) {
        return Stream.of(flags).anyMatch(flag -> flag.startsWith("--authorization-"))
                ? Stream.of(flags)
                : Stream.concat(Stream.of("--authorization-mode=Node,RBAC"), Stream.of(flags));
    }

    private static SSLContext tls(CertificateAuthority authority, @Nullable Credential admin)
            throws GeneralSecurityException, IOException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        if (admin != null) {
            keys.setKeyEntry("admin", admin.privateKey(), new char[0],
                    new java.security.cert.Certificate[]{admin.certificate()});
        }
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keyManagers.init(keys, new char[0]);
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", authority.credential().certificate());
        TrustManagerFactory trustManagers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trustManagers.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
        return context;
    }

    /** Replaces the API server by one with other flags, on the same store. */
    void restart(String... flags) throws IOException {
        client.close();
        stranger.close();
        apiserver.close();
        apiserver = launcher.apply(flags);
        client = new GoldenClient(url, adminTls);
        stranger = new GoldenClient(url, strangerTls);
    }

    GoldenClient client() {
        return client;
    }

    /** Replays cases, and returns a line for each that differs from its recording. */
    String differences(List<JsonNode> cases) throws IOException, InterruptedException {
        StringBuilder differences = new StringBuilder();
        for (JsonNode definition : cases) {
            GoldenCase golden = new GoldenCase(definition, client, true);
            String difference = golden.run();
            if (difference != null) {
                differences.append(golden.name()).append(' ').append(difference).append('\n');
            }
        }
        return differences.toString();
    }

    /** Where the API server listens. */
    URI url() {
        return url;
    }

    /** Trusts the server, and has the cluster admin's certificate. */
    SSLContext adminTls() {
        return adminTls;
    }

    /** Trusts the server, and has no certificate. */
    SSLContext strangerTls() {
        return strangerTls;
    }

    /** A file beside the server: {@code ca.crt}, and the admin's {@code admin.crt} and {@code admin.key}. */
    Path file(String name) {
        return directory.resolve(name);
    }

    /** A client without a certificate. */
    GoldenClient stranger() {
        return stranger;
    }

    @Override
    public void close() throws IOException {
        // The server would wait a moment for its next request.
        client.close();
        stranger.close();
        apiserver.close();
        store.close();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, java.io.IOException broken) {
                delete(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static void delete(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
