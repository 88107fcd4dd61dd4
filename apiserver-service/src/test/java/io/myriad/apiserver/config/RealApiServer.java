package io.myriad.apiserver.config;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;
import io.myriad.testing.Peers;

/** The real etcd, and one real kube-apiserver at a time, on the loopback. */
public final class RealApiServer implements AutoCloseable {
    /** The issuer of its service account tokens. */
    public static final String ISSUER = "https://accounts.example.com";

    private final Path directory;
    private final String program;
    private final String store = "http://127.0.0.1:" + FreePorts.one();
    private final int port = FreePorts.one();
    private final HttpClient client;
    private final Process etcd;
    private Process server;

    public RealApiServer(Path directory) throws IOException, GeneralSecurityException {
        this(directory, KubernetesVersion.LATEST);
    }

    public RealApiServer(Path directory, KubernetesVersion version) throws IOException, GeneralSecurityException {
        this.program = "kube-apiserver"
                + (version.equals(KubernetesVersion.LATEST) ? "" : "@" + version.gitVersion().substring(1));
        this.directory = directory;
        CertificateAuthority authority = CertificateAuthority.create("peers", InstantSource.system());
        authority.issueServer("kube-apiserver", List.of("127.0.0.1")).write(directory.resolve("tls.crt"),
                directory.resolve("tls.key"));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[]{TrustedAuthorities.of(List.of(authority.credential().certificate()))}, null);
        client = HttpClient.newBuilder().sslContext(tls).build();
        etcd = run("etcd", List.of("--data-dir=etcd", "--unsafe-no-fsync", "--listen-client-urls=" + store,
                "--advertise-client-urls=" + store, "--listen-peer-urls=http://127.0.0.1:" + FreePorts.one()));
    }

    private Process run(String name, List<String> flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(Peers.program(name).toString()));
        command.addAll(flags);
        return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile()).start();
    }

    /** Replaces the API server by one with other flags; returns whether it serves, or else has exited. */
    public boolean start(String... flags) throws Exception {
        stop(server);
        server = run(program, Stream.concat(Stream.of(flags),
                Stream.of("--etcd-servers=" + store, "--etcd-prefix=/" + UUID.randomUUID(),
                        "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
                        "--secure-port=" + port, "--tls-cert-file=tls.crt", "--tls-private-key-file=tls.key",
                        "--service-account-issuer=" + ISSUER, "--service-account-key-file=tls.crt",
                        "--service-account-signing-key-file=tls.key", "--service-cluster-ip-range=10.0.0.0/24",
                        "--audit-log-path=audit.log"))
                .toList());
        Await.until("kube-apiserver serves or exits", Duration.ofMinutes(3), () -> !server.isAlive()
                || log().contains("Serving securely"));
        return server.isAlive();
    }

    /** What the API server has logged. */
    public String log() throws IOException {
        return Files.readString(directory.resolve(program + ".log"), StandardCharsets.ISO_8859_1);
    }

    /** Returns a client that trusts the server. */
    public HttpClient client() {
        return client;
    }

    public URI url() {
        return URI.create("https://127.0.0.1:" + port);
    }

    /** Asks who a token's user is. */
    public HttpResponse<String> review(String token) throws IOException, InterruptedException {
        return client.send(HttpRequest
                .newBuilder(
                        URI.create("https://127.0.0.1:" + port + "/apis/authentication.k8s.io/v1/selfsubjectreviews"))
                .header("Authorization", "Bearer " + token).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}")).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void stop(Process process) {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
        stop(server);
        stop(etcd);
    }
}
