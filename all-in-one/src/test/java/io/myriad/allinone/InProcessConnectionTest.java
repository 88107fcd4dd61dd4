package io.myriad.allinone;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.http.transport.HttpListener;
import io.myriad.control.client.Credentials;
import io.myriad.control.http.HttpReceiver;
import io.myriad.control.http.HttpRequest;
import io.myriad.control.http.ServerConnection;
import io.myriad.starter.logging.ServiceName;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class InProcessConnectionTest {
    private static final int PATIENCE_SECONDS = 20;

    private final CompletableFuture<ResponseStream> streamed = new CompletableFuture<>();
    private HttpListener listener;
    private URI server;

    @BeforeEach
    void open() throws Exception {
        SslContext tls = SslContextBuilder.forClient().build(); // nobody connects
        listener = HttpListener.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                () -> tls, HttpListener.Limits.standard(100), call -> {
                    if (call.path().equals("/stream")) {
                        streamed.complete(call.stream(200, -1));
                        return;
                    }
                    call.responseHeaders().set("Content-Type", "text/plain");
                    call.respond(200, (call.method() + " " + call.target() + " " + call.header("host") + " "
                            + new String(call.body(), UTF_8)).getBytes(UTF_8));
                }, InstantSource.system());
        server = URI.create("https://127.0.0.1:" + listener.port());
    }

    @AfterEach
    void close() {
        listener.close();
    }

    /** Keeps the whole answer as text. */
    private static final class Recorder implements HttpReceiver {
        final CompletableFuture<String> answer = new CompletableFuture<>();
        private final StringBuilder text = new StringBuilder();

        @Override
        public void head(int status, Function<String, @Nullable String> fields) {
            text.append(status).append(' ').append(fields.apply("content-type")).append(' ');
        }

        @Override
        public void piece(byte[] data) {
            text.append(new String(data, UTF_8));
        }

        @Override
        public void end() {
            answer.complete(text.toString());
        }

        @Override
        public void failed(IOException why) {
            answer.completeExceptionally(why);
        }
    }

    private static HttpRequest request(String method, String target, String body) {
        return new HttpRequest(method, target, List.of("accept", "text/plain"), body.getBytes(UTF_8));
    }

    @Test
    void requestsAndAnswersArriveWhole() throws Exception {
        Recorder recorder = new Recorder();
        new InProcessConnection(server, Credentials.NONE).send(request("PUT", "/a%20b?x=%2F", "body"), recorder);

        assertThat(recorder.answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS))
                .isEqualTo("200 text/plain PUT /a%20b?x=%2F 127.0.0.1:" + listener.port() + " body");
    }

    @Test
    void whatAnAnswerLogsBelongsToTheServiceThatAsked() throws Exception {
        Recorder recorder = new Recorder();
        CompletableFuture<String> service = recorder.answer.thenApply(answer -> ServiceName.current());
        Thread.startVirtualThread(() -> {
            ServiceName.set("scheduler");
            new InProcessConnection(server, Credentials.NONE).send(request("GET", "/stream", ""), recorder);
        });
        ResponseStream stream = streamed.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        Thread.startVirtualThread(() -> {
            ServiceName.set("hollow-nodes");
            stream.end();
        });

        assertThat(service.get(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo("scheduler");
    }

    @Test
    void givingUpEndsTheStream() throws Exception {
        Runnable givenUp = new InProcessConnection(server, Credentials.NONE).send(request("GET", "/stream", ""),
                new Recorder())::cancel;
        CompletableFuture<Void> closed = new CompletableFuture<>();
        streamed.get(PATIENCE_SECONDS, TimeUnit.SECONDS).onClosed(() -> closed.complete(null));
        givenUp.run();

        closed.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void aServerThatDoesNotRunRefusesAsAClosedPortDoes() {
        ServerConnection connection = new InProcessApiServers().connect(server, Credentials.NONE);
        assertThat(connection).isNotNull();
        assertThat(connection.capacity()).isPositive();
        listener.close();

        assertThat(new InProcessApiServers().connect(server, Credentials.NONE)).isNull();
        assertThat(connection.capacity()).isZero();
        Recorder recorder = new Recorder();
        connection.send(request("GET", "/", ""), recorder);
        assertThat(recorder.answer).isCompletedExceptionally().failsWithin(java.time.Duration.ZERO)
                .withThrowableThat().withCauseInstanceOf(ConnectException.class);
    }
}
