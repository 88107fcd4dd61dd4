package io.myriad.apiserver.http.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.stream.ResponseStream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class InProcessTransportTest {
    private static final int PATIENCE_SECONDS = 20;

    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private final Semaphore busy = new Semaphore(0);
    private final BlockingQueue<ResponseStream> streams = new LinkedBlockingQueue<>();
    private HttpListener listener;

    @BeforeEach
    void open() throws Exception {
        SslContext tls = SslContextBuilder.forClient().build(); // nobody connects
        listener = HttpListener.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> tls,
                HttpListener.Limits.standard(100), this::handle, InstantSource.system());
    }

    @AfterEach
    void close() {
        listener.close();
    }

    private void handle(HttpCall call) {
        if (call.path().equals("/stream")) {
            ResponseStream stream = call.stream(200, -1);
            stream.flush();
            streams.add(stream);
        } else {
            call.responseHeaders().set("X-Query", call.query().text("q"));
            call.respond(201, (call.method() + " " + new String(call.body(), UTF_8) + " " + call.header("Accept"))
                    .getBytes(UTF_8));
        }
    }

    private final class Recorder implements InProcessTransport.Receiver {
        @Override
        public void head(int status, HttpHeaders headers) {
            told.add(status + " " + headers.get("X-Query"));
        }

        @Override
        public void piece(byte[] data) {
            told.add(new String(data, UTF_8));
            busy.acquireUninterruptibly();
        }

        @Override
        public void end() {
            told.add("end");
        }

        @Override
        public void broke(String why) {
            told.add("broke");
        }
    }

    /** Sends a request whose receiver takes so many pieces before it is stuck. */
    private InProcessTransport.Call send(String target, int pieces) {
        busy.release(pieces);
        return InProcessTransport.send(listener.port(), "POST", target,
                new DefaultHttpHeaders().add("Accept", "text/plain"), "body".getBytes(UTF_8), List.of(),
                new Recorder());
    }

    private String next() throws InterruptedException {
        return told.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private static void write(ResponseStream stream, String text) {
        stream.write(Unpooled.copiedBuffer(text, UTF_8));
    }

    @Test
    void aCallIsAnsweredAsOneThatCameOverAConnection() throws Exception {
        send("/x?q=1", 1);

        assertThat(List.of(next(), next(), next())).containsExactly("201 1", "POST body text/plain", "end");
    }

    @Test
    void piecesComeOneAfterTheOther() throws Exception {
        send("/stream", 0);
        ResponseStream stream = streams.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        write(stream, "a");
        write(stream, "b");
        stream.flush();
        stream.end();

        assertThat(List.of(next(), next())).containsExactly("200 null", "a");
        assertThat(told).isEmpty();
        busy.release(2);
        assertThat(List.of(next(), next())).containsExactly("b", "end");
    }

    @Test
    void whatIsNotTakenMakesTheStreamUnwritableUntilItIs() throws Exception {
        send("/stream", 0);
        ResponseStream stream = streams.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        CompletableFuture<Void> writable = new CompletableFuture<>();
        stream.onWritable(() -> writable.complete(null));
        write(stream, "a");
        write(stream, "x".repeat(300_000));
        stream.flush();

        assertThat(stream.writable()).isFalse();
        busy.release(2);
        writable.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertThat(stream.writable()).isTrue();
    }

    @Test
    void theServerHearsThatTheClientHasGivenUp() throws Exception {
        InProcessTransport.Call call = send("/stream", 1);
        ResponseStream stream = streams.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertThat(next()).isEqualTo("200 null");
        CompletableFuture<Void> closed = new CompletableFuture<>();
        stream.onClosed(() -> closed.complete(null));
        call.cancel();

        closed.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertThat(stream.closed()).isTrue();
        write(stream, "late");
        stream.flush();
        stream.end();
        assertThat(told).isEmpty();
    }

    @Test
    void aListenerThatClosesBreaksItsAnswersAndTakesNoCalls() throws Exception {
        send("/stream", 1);
        assertThat(next()).isEqualTo("200 null");
        int port = listener.port();
        listener.close();

        assertThat(next()).isEqualTo("broke");
        assertThat(InProcessTransport.served(port)).isFalse();
        assertThat(InProcessTransport.send(port, "GET", "/x", new DefaultHttpHeaders(), new byte[0], List.of(),
                new Recorder())).isNull();
    }
}
