package io.myriad.hollow.server;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class SessionsTest {
    private TestKubelets kubelets;

    /** Keeps what a command sends, by stream. */
    private static final class Listener implements WebSocket.Listener {
        private final List<ByteArrayOutputStream> streams = List.of(new ByteArrayOutputStream(),
                new ByteArrayOutputStream(), new ByteArrayOutputStream(), new ByteArrayOutputStream());
        private final CompletableFuture<Integer> closed = new CompletableFuture<>();

        @Override
        public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            byte[] bytes = new byte[data.remaining() - 1];
            ByteArrayOutputStream stream = streams.get(data.get());
            data.get(bytes);
            stream.writeBytes(bytes);
            socket.request(1);
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closed.complete(code);
            return CompletableFuture.completedStage(null);
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            closed.completeExceptionally(error);
        }

        String text(CommandStream stream) {
            return streams.get(stream.ordinal()).toString(StandardCharsets.UTF_8);
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        kubelets = new TestKubelets(directory);
        kubelets.put(
                """
                        {"metadata": {"name": "web", "namespace": "default"},
                         "spec": {"nodeName": "node-1", "containers": [{"name": "c", "envFrom": [{"configMapRef": {"name": "none"}}]}]},
                         "status": {"containerStatuses": [{"name": "c", "state": {"running": {"startedAt": "%s"}}}]}}"""
                        .formatted(kubelets.now.minusSeconds(1)));
    }

    @AfterAll
    void stop() {
        kubelets.close();
    }

    private WebSocket open(String target, Listener listener) throws Exception {
        return kubelets.client.newWebSocketBuilder().subprotocols("v5.channel.k8s.io")
                .buildAsync(URI.create("wss://127.0.0.1:" + kubelets.server.port() + target), listener)
                .get(20, TimeUnit.SECONDS);
    }

    private static ByteBuffer message(int stream, String text) {
        return ByteBuffer.wrap(((char) stream + text).getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void aCommandReadsWritesAndEnds() throws Exception {
        Listener listener = new Listener();
        WebSocket client = open("/exec/default/web/c?command=sh&input=1&output=1&error=1", listener);
        client.sendBinary(message(0, "hostname\nnone\n"), true).get(20, TimeUnit.SECONDS);
        client.sendBinary(message(0, "exit 3\n"), true).get(20, TimeUnit.SECONDS);

        assertThat(listener.closed.get(20, TimeUnit.SECONDS)).isEqualTo(WebSocket.NORMAL_CLOSURE);
        assertThat(listener.text(CommandStream.STDOUT)).isEqualTo("web\n");
        assertThat(listener.text(CommandStream.STDERR)).startsWith("exec: \"none\"");
        assertThat(listener.text(CommandStream.ERROR)).contains("\"reason\":\"ExitCode\",\"message\":\"3\"");
    }

    @Test
    void anInputThatEndsEndsTheCommand() throws Exception {
        Listener listener = new Listener();
        WebSocket client = open("/exec/default/web/c?command=cat&input=1&output=1", listener);
        client.sendBinary(message(0, "text"), true).get(20, TimeUnit.SECONDS);
        client.sendBinary(message(255, "\0"), true).get(20, TimeUnit.SECONDS);

        listener.closed.get(20, TimeUnit.SECONDS);
        assertThat(listener.text(CommandStream.STDOUT)).isEqualTo("text");
        assertThat(listener.text(CommandStream.ERROR)).isEqualTo("{\"metadata\":{},\"status\":\"Success\"}");
    }

    private Listener run(String script) throws Exception {
        Listener listener = new Listener();
        open(shell(script), listener);
        assertThat(listener.closed.get(20, TimeUnit.SECONDS)).isEqualTo(WebSocket.NORMAL_CLOSURE);
        return listener;
    }

    private static String shell(String script) {
        return "/exec/default/web/c?input=1&output=1&command=sh&command=-c&command="
                + URLEncoder.encode(script, StandardCharsets.UTF_8);
    }

    @Test
    void aCommandThatReachesALimitEndsWithTheReason() throws Exception {
        assertThat(run("x=a; while :; do x=$x$x; done").text(CommandStream.ERROR))
                .contains("\"Failure\"", "stopped the command: exceeded the memory");
    }

    @Test
    void anErrorEndsOnlyItsSession() throws Exception {
        kubelets.onConfigMap = () -> {
            throw new StackOverflowError("on purpose");
        };
        try {
            assertThat(run("true").text(CommandStream.ERROR)).contains("\"Failure\"", "on purpose");
        } finally {
            kubelets.onConfigMap = () -> {};
        }
        assertThat(run("echo on").text(CommandStream.STDOUT)).isEqualTo("on\n");
    }

    /** The last command does not read its input, so the server stops reading and does not see the connection end. */
    @ParameterizedTest
    @CsvSource({"while :; do :; done,0", "sleep 900,0", "sleep 900,200000"})
    void aCommandRunsBesideOthersAndEndsWhenItsClientLeaves(String script, int inputBytes) throws Exception {
        CompletableFuture<Thread> program = new CompletableFuture<>();
        kubelets.onConfigMap = () -> program.complete(Thread.currentThread());
        WebSocket client = open(shell(script), new Listener());
        Thread thread = program.get(20, TimeUnit.SECONDS);
        client.sendBinary(message(0, "a".repeat(inputBytes)), true).get(20, TimeUnit.SECONDS);
        assertThat(run("echo on").text(CommandStream.STDOUT)).isEqualTo("on\n");

        client.abort();
        Await.until("the command has ended", () -> Arrays.stream(thread.getStackTrace())
                .noneMatch(frame -> frame.getClassName().equals(CommandSession.class.getName())));
    }

    @Test
    void librariesForwardPortsOverAWebSocket() throws Exception {
        Listener listener = new Listener();
        WebSocket client = kubelets.client.newWebSocketBuilder().subprotocols("v4.channel.k8s.io")
                .buildAsync(
                        URI.create("wss://127.0.0.1:" + kubelets.server.port() + "/portForward/default/web?port=80"),
                        listener)
                .get(20, TimeUnit.SECONDS);
        client.sendBinary(message(0, "GET / HTTP/1.0\r\n\r\n"), true).get(20, TimeUnit.SECONDS);

        assertThat(listener.closed.get(20, TimeUnit.SECONDS)).isEqualTo(WebSocket.NORMAL_CLOSURE);
        assertThat(listener.text(CommandStream.STDIN)).startsWith("P\0HTTP/1.").contains("pod: web\n");
        assertThat(listener.text(CommandStream.STDOUT)).isEqualTo("P\0");
    }

    @Test
    void saysWhyThereIsNoSession() throws Exception {
        assertThat(kubelets.get("/exec/default/web/c?command=ls&output=1").body())
                .isEqualTo("Upgrade request required");
        assertThat(kubelets.get("/exec/default/web/d?command=ls&output=1").body())
                .isEqualTo("container not found (\"d\")");
        assertThat(kubelets.get("/exec/default/web/c?command=ls").body())
                .isEqualTo("you must specify at least 1 of stdin, stdout, stderr");
    }

    @Test
    void aForwardedPortAnswersWithThePodsName() {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel made) {
                made.pipeline()
                        .addLast(new SpdyPortForward(made, port -> new PodPage("default", "web", "node-1", port)));
            }
        });
        for (String type : List.of("error", "data")) {
            SpdySynStreamFrame open = new DefaultSpdySynStreamFrame(type.equals("error") ? 1 : 3, 0, (byte) 0);
            open.headers().add("streamtype", type).add("port", "80").add("requestid", "0");
            channel.writeInbound(open.setLast(type.equals("error")));
        }
        for (String part : List.of("GET /a HTTP/1.1\r\n", "Connection: close\r\n\r\n")) {
            channel.writeInbound(new DefaultSpdyDataFrame(3, Unpooled.copiedBuffer(part, StandardCharsets.US_ASCII)));
        }

        StringBuilder answer = new StringBuilder();
        List<Integer> ended = new ArrayList<>();
        for (Object frame = channel.readOutbound(); frame != null; frame = channel.readOutbound()) {
            if (frame instanceof SpdyDataFrame data) {
                answer.append(data.content().toString(StandardCharsets.US_ASCII));
                if (data.isLast()) {
                    ended.add(data.streamId());
                }
                data.release();
            }
        }
        assertThat(answer.toString()).startsWith("HTTP/1.1 200 OK\r\n")
                .endsWith("pod: web\nnamespace: default\nnode: node-1\nport: 80\nrequest: GET /a\n");
        assertThat(ended).containsExactly(3, 1);
    }
}
