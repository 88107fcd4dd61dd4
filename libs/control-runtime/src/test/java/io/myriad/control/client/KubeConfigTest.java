package io.myriad.control.client;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.control.kubeconfig.Host;
import io.myriad.control.kubeconfig.KubeConfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
class KubeConfigTest {
    @TempDir
    private Path directory;

    private KubeConfig config(int port, String cluster) throws Exception {
        return KubeConfig.read(Files.writeString(directory.resolve("config"), """
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d"%s}}]
                contexts: [{name: x, context: {cluster: c}}]
                current-context: x
                """.formatted(port, cluster)));
    }

    @Test
    void aServerIsTakenUnverifiedWhereTheFileSaysSo() throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(new KeyManager[]{SingleKeyManager.of(CredentialChain.of(CertificateAuthority.selfSigned("other",
                List.of("other.test"), Duration.ofDays(1), InstantSource.system())))}, null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        int port = server.getAddress().getPort();
        try (ApiClient trusting = client(config(port, ", insecure-skip-tls-verify: true"));
                ApiClient careful = client(config(port, ", insecure-skip-tls-verify: false"))) {
            assertThat(ApiClient.await(trusting.sendAsync(ApiRequest.of("GET", "/readyz"))).code()).isEqualTo(200);
            assertThatThrownBy(() -> ApiClient.await(careful.sendAsync(ApiRequest.of("GET", "/readyz"))))
                    .isInstanceOf(TransportException.class);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void readsWhatPowerShellHasWritten() throws Exception {
        String text = """
                \uFEFFclusters: [{name: c, cluster: {server: "https://127.0.0.1:1"}}]
                contexts: [{name: x, context: {cluster: c}}]
                current-context: x
                """.replace("\n", "\r\n");
        for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_8)) {
            Path file = Files.write(directory.resolve(charset.name()), text.getBytes(charset));
            assertThat(KubeConfig.read(file).server()).hasToString("https://127.0.0.1:1");
        }
        Path latin = Files.write(directory.resolve("latin"), "a: h\u00F6m\u00E9".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> KubeConfig.read(latin))
                .hasMessage(latin + ":1: is not UTF-8 text: save the file as UTF-8");
    }

    private static ApiClient client(KubeConfig config) {
        return ApiClient.create(config.options(List.of(), "test").withRetriesMax(0),
                new SimpleMeterRegistry());
    }

    @Test
    void authoritiesThatNobodyWouldAskAreRefused() {
        assertThatThrownBy(() -> config(1, ", insecure-skip-tls-verify: true, certificate-authority-data: YQ=="))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("insecure-skip-tls-verify");
    }

    private Path withPlugin(String script) throws Exception {
        Path plugin = Files.writeString(directory.resolve("plugin"), "#!/bin/sh\n" + script);
        assertThat(plugin.toFile().setExecutable(true)).isTrue();
        return Files.writeString(directory.resolve("config"),
                """
                        clusters: [{name: c, cluster: {server: "https://127.0.0.1:1"}}]
                        contexts: [{name: x, context: {cluster: c, user: u}}]
                        current-context: x
                        users:
                        - name: u
                          user:
                            exec: {apiVersion: client.authentication.k8s.io/v1, command: ./plugin, args: [first], env: [{name: WHO, value: me}],
                              interactiveMode: Never, provideClusterInfo: true}
                        """);
    }

    @Test
    void runsACredentialPluginAgainWhenItsTokenExpires() throws Exception {
        Path file = withPlugin(
                """
                        echo "$KUBERNETES_EXEC_INFO" >> "$0.runs"
                        printf '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "%s-%s-%s", %s}}' \\
                          "$1" "$WHO" $(wc -l < "$0.runs") '"expirationTimestamp": "2030-01-01T01:00:00Z"'
                        """);
        AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2030-01-01T00:00:00Z"));
        Credentials credentials = KubeConfig.read(file, new Host(Map.of(), System::nanoTime, now::get)).credentials();

        now.set(Instant.parse("2030-01-01T00:59:59Z"));
        assertThat(credentials.bearerToken().get()).isEqualTo("first-me-1");
        now.set(Instant.parse("2030-01-01T01:00:00Z"));
        assertThat(credentials.bearerToken().get()).isEqualTo("first-me-2");
        assertThat(credentials.bearerToken().get()).as("not for each request").isEqualTo("first-me-2");
        assertThat(directory.resolve("plugin.runs")).content().contains("\"interactive\":false",
                "\"server\":\"https://127.0.0.1:1\"");
    }

    @Test
    void saysWhyACredentialPluginGivesNothing() {
        assertThatThrownBy(() -> KubeConfig.read(withPlugin("exit 3")))
                .hasMessageEndingWith("the credential plugin ./plugin exited with code 3");
        assertThatThrownBy(() -> KubeConfig.read(withPlugin("echo secret")))
                .hasMessageEndingWith("printed an invalid ExecCredential");
        assertThatThrownBy(() -> KubeConfig.read(withPlugin("echo {}")))
                .hasMessageContaining("printed no ExecCredential");
    }

    @Test
    void ignoresContradictorySettingsOnlyForWebhooks() throws Exception {
        Path file = Files.writeString(directory.resolve("webhook"), """
                clusters: [{cluster: {server: "https://127.0.0.1:1/events"}}]
                contexts: [{name: "", context: {user: u}}]
                users: [{name: u, user: {username: me, token: abc}}]
                """);

        KubeConfig config = KubeConfig.readWebhook(file);

        assertThat(config.server()).hasToString("https://127.0.0.1:1/events");
        assertThat(config.credentials().bearerToken().get()).isEqualTo("abc");
        assertThatThrownBy(() -> KubeConfig.read(file))
                .hasMessage(file + ": a user cannot have both a token and a username or password");
    }
}
