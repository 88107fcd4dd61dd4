package io.myriad.apiserver.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ServerSocketFactory;

import com.sun.net.httpserver.HttpExchange;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.tree.JsonNodes;
import io.myriad.testing.FreePorts;
import io.myriad.testing.MockProxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A webhook is reached as its kubeconfig says. */
final class WebhookKubeconfigTest {
    private static final String ALLOWED = "{\"status\": {\"allowed\": true}}";

    @TempDir
    Path directory;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    @AutoClose
    private final LoopbackServer server = new LoopbackServer(this::handle, "hook.invalid", "my_hook.invalid");

    WebhookKubeconfigTest() throws IOException, GeneralSecurityException {}

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getResponseHeaders().set("Location", "https://me:s3cr3t@localhost:" + server.port());
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/moved") ? 307 : 200, 0);
            exchange.getResponseBody().write(ALLOWED.getBytes(StandardCharsets.UTF_8));
        }
    }

    private JsonNode review(String url, String cluster, String user) throws IOException {
        Path file = Files.writeString(directory.resolve("webhook.conf"), """
                clusters: [{name: c, cluster: {server: "%s", certificate-authority-data: %s, %s}}]
                users: [{name: u, user: {%s}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(url.replace("SERVER", "127.0.0.1:" + server.port()), server.authorities(), cluster,
                user));
        return new ReviewWebhook(file, new GroupVersionKind("authorization.k8s.io", "v1", "SubjectAccessReview"),
                ReviewWebhook.MAX_TIMEOUT).review(JsonNodes.FACTORY.objectNode());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://u:p@SERVER/review   | ''                        | /review Basic dTpw
            https://SERVER              | 'username: u, password: p' | / Basic dTpw
            https://SERVER/review/?a=b | 'token: t'                 | /review/?a=b Bearer t
            """)
    void sendsTheCredentialsToTheNamedServer(String url, String user, String request) throws IOException {
        assertThat(review(url, "tls-server-name: hook.invalid", user).path("allowed").booleanValue()).isTrue();
        assertThat(requests).containsExactly(request);
    }

    @ParameterizedTest
    @CsvSource({"http, CONNECT", "socks5, SOCKS"})
    void usesTheProxy(String scheme, String method) throws IOException {
        try (MockProxy proxy = new MockProxy(ServerSocketFactory.getDefault(), server.port())) {
            review("https://hook.invalid", "proxy-url: '" + scheme + "://me:pw@127.0.0.1:" + proxy.port() + "'", "");

            assertThat(proxy.lastRequest()).isEqualTo(method + " hook.invalid:443 me:pw");
            assertThat(requests).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
            "/review, other.invalid, 'x509: certificate is valid for hook.invalid, my_hook.invalid, not other.invalid'",
            "/moved, hook.invalid, redirected to another server"})
    void failuresShowNoPassword(String path, String name, String problem) {
        assertThatThrownBy(
                () -> review("https://me:s3cr3t@SERVER" + path + "?key=s3cr3t", "tls-server-name: " + name, ""))
                .hasMessageContaining(path + "\": " + problem).hasMessageNotContaining("s3cr3t");
        assertThat(requests).allMatch(request -> request.startsWith("/moved"));
    }

    @Test
    void theServerNameMayHaveAnUnderscore() throws IOException {
        assertThat(review("https://SERVER", "tls-server-name: my_hook.invalid", "").path("allowed").booleanValue())
                .isTrue();
    }

    @Test
    void aRefusedConnectionIsReported() {
        assertThatThrownBy(() -> review("https://me:s3cr3t@127.0.0.1:" + FreePorts.one(), "", ""))
                .hasMessageContaining("refused").hasMessageNotContaining("s3cr3t");
    }

    /** With TLS, the connection is reset during the handshake. */
    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void aResetConnectionIsRetried(String scheme) throws Exception {
        try (MockReviewWebhook plain = new MockReviewWebhook();
                ServerSocket front = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            plain.respond("200 " + ALLOWED);
            FutureTask<JsonNode> status = new FutureTask<>(
                    () -> review(scheme + "://127.0.0.1:" + front.getLocalPort(), "tls-server-name: hook.invalid", ""));
            Thread.startVirtualThread(status);
            front.setSoTimeout(30_000);
            try (Socket first = front.accept()) {
                first.setSoTimeout(30_000);
                assertThat(first.getInputStream().read()).isNotNegative();
                first.setSoLinger(true, 0);
            }
            try (Socket second = front.accept();
                    Socket back = new Socket(InetAddress.getLoopbackAddress(),
                            scheme.equals("http") ? plain.port() : server.port())) {
                Thread.startVirtualThread(
                        new FutureTask<>(() -> second.getInputStream().transferTo(back.getOutputStream())));
                Thread.startVirtualThread(
                        new FutureTask<>(() -> back.getInputStream().transferTo(second.getOutputStream())));

                assertThat(status.get(1, TimeUnit.MINUTES).path("allowed").booleanValue()).isTrue();
            }
        }
    }
}
