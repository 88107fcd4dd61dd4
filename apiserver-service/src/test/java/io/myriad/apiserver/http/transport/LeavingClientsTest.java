package io.myriad.apiserver.http.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import io.netty.handler.ssl.SslContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.TlsRules;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Clients that are told to connect again lose no answer. */
@Timeout(60)
class LeavingClientsTest {
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int ACK = 1;
    private static final int GO_AWAY = 7;
    /** The flags of a request without a body. */
    private static final int WHOLE = 5;
    /** {@code GET https://a/} by HPACK's static table. */
    private static final String GET_ROOT = "\u0082\u0087\u0084\u0041\u0001a";

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private HttpListener listener;
    private HttpClient client;
    private SSLContext clientTls;

    @BeforeEach
    void start() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("ca", InstantSource.system());
        Credential server = authority.issueServer("server", List.of("127.0.0.1"));
        SslContext tls = ServerTls.from(CredentialChain.of(server), List.of(), List.of(), TlsRules.DEFAULT);
        listener = HttpListener.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> tls,
                HttpListener.Limits.standard(100), this::answer, InstantSource.system());
        clientTls = SSLContext.getInstance("TLS");
        clientTls.init(null,
                new TrustManager[]{TrustedAuthorities.of(List.of(authority.credential().certificate()))}, null);
        client = HttpClient.newBuilder().sslContext(clientTls).build();
    }

    @AfterEach
    void stop() {
        released.countDown();
        client.close();
        listener.close();
    }

    private void answer(HttpCall call) {
        call.classified(RequestContext.NONE, () -> false, call.path().equals("/essential"));
        if (call.path().equals("/slow")) {
            begun.countDown();
            try {
                released.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        call.respond(200, new byte[0]);
    }

    private HttpRequest request(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + listener.port() + path)).build();
    }

    private int get(String path) throws Exception {
        return client.send(request(path), HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    @Test
    void answersUnderWayComeAndLaterRequestsTakeAnotherConnection() throws Exception {
        CompletableFuture<HttpResponse<Void>> slow = client.sendAsync(request("/slow"),
                HttpResponse.BodyHandlers.discarding());
        begun.await();
        assertThat(listener.sheddableCount()).isEqualTo(1);
        assertThat(listener.sendGoAway(10)).hasSize(1);
        assertThat(listener.sendGoAway(10)).as("told once").isEmpty();
        Await.until("requests take another connection", () -> get("/") == 200 && listener.sheddableCount() == 1);
        assertThat(slow).isNotDone();
        released.countDown();
        assertThat(slow.get().statusCode()).isEqualTo(200);
    }

    @Test
    void aServerThatStopsAnswersWhatItHas() throws Exception {
        CompletableFuture<HttpResponse<Void>> slow = client.sendAsync(request("/slow"),
                HttpResponse.BodyHandlers.discarding());
        begun.await();
        listener.drain();
        released.countDown();
        listener.awaitDrained(Duration.ofSeconds(30));
        assertThat(slow.get().statusCode()).isEqualTo(200);
    }

    @Test
    void aRequestThatWasOnItsWayIsAnswered() throws Exception {
        try (RawConnection idle = new RawConnection(URI.create("https://127.0.0.1:" + listener.port()), clientTls,
                "h2")) {
            idle.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0, ""));
            Await.until("the connection is open", () -> listener.sheddableCount() == 1);
            listener.sendGoAway(1);
            awaitFrame(idle, GO_AWAY);
            String ping = awaitFrame(idle, PING);
            idle.send(frame(HEADERS, WHOLE, 1, GET_ROOT));
            awaitFrame(idle, HEADERS);
            idle.send(frame(PING, ACK, 0, ping));
            awaitFrame(idle, GO_AWAY);
        }
    }

    private static String frame(int type, int flags, int stream, String payload) {
        return "\0\0" + (char) payload.length() + (char) type + (char) flags + "\0\0\0" + (char) stream + payload;
    }

    private static String awaitFrame(RawConnection connection, int type) throws IOException {
        int found;
        byte[] payload;
        do {
            int length = connection.in().readUnsignedByte() << 16 | connection.in().readUnsignedShort();
            found = connection.in().readUnsignedByte();
            connection.in().skipNBytes(1 + Integer.BYTES);
            payload = connection.in().readNBytes(length);
        } while (found != type);
        return new String(payload, StandardCharsets.ISO_8859_1);
    }

    /** A client of HTTP/1.1 learns only from an answer that it must connect elsewhere. */
    @Test
    void aServerThatStopsAnswersTheNextRequestOfAConnection() throws Exception {
        URI url = URI.create("https://127.0.0.1:" + listener.port());
        try (RawConnection busy = new RawConnection(url, clientTls);
                RawConnection idle = new RawConnection(url,
                        clientTls)) {
            String request = "GET / HTTP/1.1\r\nHost: a\r\n\r\n";
            busy.send(request);
            assertThat(busy.head().header("connection")).isEmpty();
            idle.send(request);
            assertThat(idle.head().status()).isEqualTo(200);
            busy.send("GET / HTTP/1.1\r\n");
            listener.drain();
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> {
                listener.awaitDrained(Duration.ofSeconds(30));
                listener.close();
            });
            assertThat(idle.ended()).as("after a moment without a request").isTrue();
            assertThat(stopped).as("it waits for the rest of a request").isNotDone();
            busy.send("Host: a\r\n\r\n");
            assertThat(busy.head().header("connection")).isEqualTo("close");
            assertThat(busy.ended()).isTrue();
            stopped.get();
        }
    }

    @Test
    void sheddingSparesEssentialUsersAndOtherFlows() throws Exception {
        assertThat(get("/essential")).isEqualTo(200);
        assertThat(listener.sendGoAway(10, true, request -> true)).isEmpty();
        assertThat(listener.sendGoAway(10, false, request -> false)).isEmpty();
        assertThat(listener.sendGoAway(10, false, request -> true)).hasSize(1);
    }
}
