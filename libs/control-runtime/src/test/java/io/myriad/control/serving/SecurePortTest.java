package io.myriad.control.serving;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.version.Features;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.TlsRules;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.testing.Await;
import io.myriad.testing.TlsProbe;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

/** The TLS rules, and clients that do not read their responses. */
class SecurePortTest {

    /** More than the buffers of a socket hold. */
    private static final byte[] HUGE = new byte[16 << 20];

    private final AtomicInteger answered = new AtomicInteger();

    @TempDir
    Path directory;

    private Socket serveAndConnect(SecurePort port) throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("test", InstantSource.system());
        Path certificate = directory.resolve("server.crt");
        Path key = directory.resolve("server.key");
        authority.issueServer("localhost", List.of("127.0.0.1")).write(certificate, key);
        port.listen(new Serving("127.0.0.1", 0, certificate, key, null), exchange -> {
            if (exchange.path().equals("/stream")) {
                var _ = exchange.stream("text/plain")
                        .writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(HUGE)));
            } else {
                exchange.answer(200, "text/plain", HUGE);
            }
            answered.incrementAndGet();
        });
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[]{TrustedAuthorities.of(List.of(authority.credential().certificate()))}, null);
        return tls.getSocketFactory().createSocket("127.0.0.1", port.port());
    }

    private static void request(Socket client, String path) throws IOException {
        client.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n").getBytes(US_ASCII));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/whole", "/stream"})
    void anUnreadResponseClosesTheConnection(String path) throws Exception {
        try (SecurePort port = new SecurePort("test", 1, Duration.ofMillis(200));
                Socket client = serveAndConnect(port)) {
            request(client, path);
            Await.until("the connection is closed", () -> answered.get() == 1 && port.connections() == 0);
        }
    }

    @Test
    void theRulesLimitVersionsAndCipherSuites() throws Exception {
        String chosen = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
        assertThat(acceptedSuites(TlsRules.DEFAULT)).hasSize(3);
        assertThat(acceptedSuites(new TlsRules(List.of("TLSv1.3"), List.of())))
                .containsExactly("TLS_AES_128_GCM_SHA256");
        assertThat(
                acceptedSuites(new TlsRules(TlsRules.DEFAULT.protocols(), List.of("TLS_AES_128_GCM_SHA256", chosen))))
                .containsExactly("TLS_AES_128_GCM_SHA256", chosen);
    }

    private static List<String> acceptedSuites(TlsRules rules) throws Exception {
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        try (SecurePort port = new SecurePort("test", 1)) {
            port.listen(new Serving("127.0.0.1", 0, null, null, null, rules, Map::of, Features.LATEST), _ -> {});
            return TlsProbe.acceptedSuites(client, port.port());
        }
    }

    @Test
    void unreadResponsesDoNotPileUp() throws Exception {
        try (SecurePort port = new SecurePort("test", 1, Duration.ofHours(1)); Socket client = serveAndConnect(port)) {
            request(client, "/whole");
            Await.until("the first request is answered", () -> answered.get() == 1);
            request(client, "/whole");
            Await.until("the connection is closed", () -> port.connections() == 0);
            assertThat(answered).hasValue(1);
        }
    }
}
