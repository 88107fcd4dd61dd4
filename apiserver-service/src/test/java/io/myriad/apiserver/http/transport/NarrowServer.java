package io.myriad.apiserver.http.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.http.call.CallHandler;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.TlsRules;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** A server with narrow limits, and what tests of bad clients expect of it. */
abstract class NarrowServer {
    static final int PATIENCE_MILLIS = 20_000;
    static final int SOON_MILLIS = 200;
    /** An answer of several chunks, the last one not full. */
    static final byte[] LONG = new byte[600_000];

    static {
        new Random(1).nextBytes(LONG);
    }

    private static SslContext serverTls;
    private static SSLContext clientTls;

    final CountDownLatch released = new CountDownLatch(1);
    private @Nullable HttpListener started;

    @BeforeAll
    static void certificates() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("ca", InstantSource.system());
        Credential server = authority.issueServer("server", List.of("127.0.0.1"));
        serverTls = ServerTls.from(CredentialChain.of(server), List.of(), List.of(), TlsRules.DEFAULT);
        clientTls = SSLContext.getInstance("TLS");
        clientTls.init(null,
                new TrustManager[]{TrustedAuthorities.of(List.of(authority.credential().certificate()))}, null);
    }

    @AfterEach
    void stop() {
        released.countDown();
        if (started != null) {
            started.close();
        }
    }

    /** Times that no test waits for; each test shortens the one that it is about. */
    static final class Times {
        int reserve;
        long tls = PATIENCE_MILLIS;
        long head = PATIENCE_MILLIS;
        long body = PATIENCE_MILLIS;
        long idle = PATIENCE_MILLIS;
        long silence = PATIENCE_MILLIS;
        long take = PATIENCE_MILLIS;
    }

    private static HttpListener.Limits limits(Times times) {
        return new HttpListener.Limits(4, times.reserve, 2, 32 << 10, 64 << 10, 200 << 10, 8, 50, 64 << 10, times.tls,
                times.head,
                times.body, times.idle, times.silence, times.silence, SOON_MILLIS, times.take, "{}");
    }

    HttpListener start(Times times) throws IOException {
        return start(times, new CallHandler() {
            @Override
            public void handle(HttpCall call) {
                answer(call);
            }

            @Override
            public String caller(HttpCall head) {
                if (head.header("X-Caller").equals("nobody")) {
                    throw new StatusException(Status.of(StatusReason.UNAUTHORIZED, "Unauthorized"));
                }
                return "of " + head.header("X-Caller");
            }
        });
    }

    HttpListener start(Times times, CallHandler handler) throws IOException {
        HttpListener listener = HttpListener.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                () -> serverTls, limits(times), handler, InstantSource.system());
        started = listener;
        return listener;
    }

    private void answer(HttpCall call) {
        switch (call.path()) {
            case "/held" -> {
                try {
                    released.await();
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                }
                call.respond(200, new byte[0]);
            }
            case "/large" -> call.respond(200, new byte[32 << 20]);
            case "/long" -> {
                ChunkedBody body = new ChunkedBody(call.stream(200, LONG.length), call.memory());
                body.write(LONG[0]);
                body.write(LONG, 1, LONG.length - 1);
                body.end();
            }
            default -> call.respond(200, "fine".getBytes(StandardCharsets.US_ASCII));
        }
    }

    static Socket silent(HttpListener listener) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port());
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    static RawConnection connect(HttpListener listener, String... protocols) throws IOException {
        RawConnection connection = new RawConnection(URI.create("https://127.0.0.1:" + listener.port()), clientTls,
                protocols);
        // The client's end of the handshake is not the server's.
        await("the handshake", () -> listener.handshakeCount() == 0);
        return connection;
    }

    static void assertEnded(Socket socket) throws IOException {
        try {
            socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            // Closed all the same.
        }
    }

    static void await(String what, Callable<Boolean> condition) {
        Await.until(what, Duration.ofMillis(PATIENCE_MILLIS), condition);
    }

    static void assertServes(HttpListener listener) throws IOException {
        try (RawConnection decent = connect(listener)) {
            decent.send("GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n");
            assertThat(decent.head().status()).isEqualTo(200);
            assertThat(decent.rest()).isEqualTo("fine");
        }
    }

    static void assertCounted(HttpListener listener, RejectionCounter.Reason reason, long count) {
        // The client may see the end before the server has counted it.
        await(reason.label(), () -> listener.rejections().count(reason) >= count);
        for (RejectionCounter.Reason each : RejectionCounter.Reason.values()) {
            assertThat(listener.rejections().count(each)).as(each.label()).isEqualTo(each == reason ? count : 0);
        }
    }
}
