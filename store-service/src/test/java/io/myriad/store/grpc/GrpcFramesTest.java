package io.myriad.store.grpc;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

import io.netty.handler.codec.http2.Http2Headers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.myriad.store.grpc.FrameClient.DATA;
import static io.myriad.store.grpc.FrameClient.END_STREAM;
import static io.myriad.store.grpc.FrameClient.GO_AWAY;
import static io.myriad.store.grpc.FrameClient.PING;
import static io.myriad.store.grpc.FrameClient.RESET;
import static io.myriad.store.grpc.FrameClient.WINDOW;
import static io.myriad.store.grpc.FrameClient.call;
import static io.myriad.store.grpc.FrameClient.frame;
import static org.assertj.core.api.Assertions.assertThat;

/** What gRPC's own clients do not do, or not so that one could tell when: frame by frame. */
class GrpcFramesTest {

    private static final int ENHANCE_YOUR_CALM = 11;

    private final EchoServer server = new EchoServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static byte[] message(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(5 + bytes.length).put((byte) 0).putInt(bytes.length).put(bytes).array();
    }

    private static byte[] together(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static int status(Http2Headers headers) {
        CharSequence status = headers.get("grpc-status");
        return status == null ? -1 : Integer.parseInt(status.toString());
    }

    private static byte[] data(FrameClient client, int length) throws IOException {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        while (data.size() < length) {
            data.writeBytes(client.next(DATA).payload());
        }
        return data.toByteArray();
    }

    @Test
    void aRequestThatCrossesGoAwayIsAnswered() throws Exception {
        String path = "/" + EchoServer.ONE.getFullMethodName();
        try (FrameClient client = new FrameClient(server.port())) {
            client.send(together(call(1, path), frame(PING, 0, 0, new byte[8])));
            client.next(PING);
            var closed = server.leave();
            assertThat(ByteBuffer.wrap(client.next(GO_AWAY).payload()).getInt()).isEqualTo(Integer.MAX_VALUE);
            byte[] ping = client.next(PING).payload();

            client.send(together(call(3, path), frame(DATA, END_STREAM, 3, message("late"))));
            assertThat(client.next(DATA).stream()).isEqualTo(3);
            client.send(frame(PING, 1, 0, ping));
            assertThat(ByteBuffer.wrap(client.next(GO_AWAY).payload()).getInt()).isEqualTo(3);

            client.send(frame(DATA, END_STREAM, 1, message("in flight")));
            assertThat(client.next(DATA).stream()).isEqualTo(1);
            assertThat(closed.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aMessageByteByByte() throws IOException {
        try (FrameClient client = new FrameClient(server.port())) {
            client.send(call(1, "/test.Echo/One"));
            byte[] message = message("slow");
            for (int i = 0; i < message.length; i++) {
                client.send(frame(DATA, i == message.length - 1 ? END_STREAM : 0, 1, message[i]));
            }
            assertThat(data(client, message.length)).isEqualTo(message);
            assertThat(status(client.nextHeaders())).isZero();
        }
    }

    @Test
    void severalMessagesInAFrameAndOneOverTwo() throws IOException {
        try (FrameClient client = new FrameClient(server.port())) {
            byte[] all = together(message("a"), message("bc"), message(""), message("def"));
            client.send(together(call(1, "/test.Echo/Join"), frame(DATA, 0, 1, Arrays.copyOf(all, all.length - 2)),
                    frame(DATA, END_STREAM, 1, Arrays.copyOfRange(all, all.length - 2, all.length))));
            assertThat(data(client, 5)).isEqualTo(message("a;bc;;def;"));
        }
    }

    @Test
    void aWindowThatIsSmallerThanAMessagesPrefix() throws IOException {
        // SETTINGS_INITIAL_WINDOW_SIZE is 4.
        try (FrameClient client = new FrameClient(server.port(), (byte) 0, (byte) 4, (byte) 0, (byte) 0, (byte) 0,
                (byte) 3)) {
            byte[] message = message("ten bytes.");
            client.send(together(call(1, "/test.Echo/One"), frame(DATA, END_STREAM, 1, message)));
            ByteArrayOutputStream came = new ByteArrayOutputStream();
            while (came.size() < message.length) {
                byte[] some = client.next(DATA).payload();
                assertThat(some).hasSizeLessThanOrEqualTo(3);
                came.writeBytes(some);
                client.send(frame(WINDOW, 0, 1, (byte) 0, (byte) 0, (byte) 0, (byte) some.length));
            }
            assertThat(came.toByteArray()).isEqualTo(message);
            assertThat(status(client.nextHeaders())).isZero();
        }
    }

    @Test
    void aLargeAnswerTakesNoMemoryUntilTheClientTakesIt() throws IOException {
        try (FrameClient client = new FrameClient(server.port())) {
            client.send(together(call(1, "/test.Echo/Huge"), frame(DATA, END_STREAM, 1, message(""))));
            // All that HTTP/2 lets the server send at first.
            assertThat(data(client, 65_535)).hasSize(65_535);
            assertThat(server.memory.metric().usedDirectMemory()).isLessThan(16L << 20);
            client.send(together(call(3, "/test.Echo/Fail"), frame(DATA, END_STREAM, 3, message(""))));
            assertThat(status(client.nextHeaders())).isEqualTo(5);
        }
    }

    @Test
    void deadlinesAreTheServersToo() throws Exception {
        try (FrameClient client = new FrameClient(server.port())) {
            client.send(together(call(1, "/test.Echo/Wait", "grpc-timeout", "20m"),
                    frame(DATA, END_STREAM, 1, message(""))));
            assertThat(status(client.nextHeaders())).isEqualTo(4);
            assertThat(server.cancelled.poll(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"POST, /test.Echo/One, application/json, 415, 3", "GET, /test.Echo/One, application/grpc, 405, 13",
            "POST, /test.Echo/None, application/grpc, 200, 12", "POST, /test.Echo/One, application/grpcweb, 415, 3"})
    void whatIsNoCall(String method, String path, String contentType, String http, int status) throws IOException {
        try (FrameClient client = new FrameClient(server.port())) {
            client.send(FrameClient.request(1, method, path, contentType));
            Http2Headers answer = client.nextHeaders();
            assertThat(answer.status()).hasToString(http);
            assertThat(status(answer)).isEqualTo(status);
            assertThat(client.next(RESET).payload()).as("no error").containsOnly(0);
        }
    }

    @Test
    void whatCannotBeRead() throws IOException {
        try (FrameClient client = new FrameClient(server.port())) {
            client.send(call(1, "/test.Echo/One", "grpc-encoding", "snappy"));
            Http2Headers answer = client.nextHeaders();
            assertThat(status(answer)).isEqualTo(12);
            assertThat(answer.get("grpc-accept-encoding")).hasToString("gzip");
            client.send(call(3, "/test.Echo/One", "grpc-timeout", "soon"));
            assertThat(status(client.nextHeaders())).isEqualTo(13);
            client.send(together(call(5, "/test.Echo/One"), frame(DATA, END_STREAM, 5, (byte) 0, (byte) 0)));
            assertThat(status(client.nextHeaders())).isEqualTo(13);
            byte[] compressed = message("not at all");
            compressed[0] = 1;
            client.send(together(call(7, "/test.Echo/One"), frame(DATA, END_STREAM, 7, compressed)));
            assertThat(status(client.nextHeaders())).isEqualTo(13);
        }
    }

    @Test
    void whoPingsAllTheTimeHasToGo() throws IOException {
        try (FrameClient client = new FrameClient(server.port())) {
            byte[] ping = frame(PING, 0, 0, new byte[8]);
            // One, two that are forgiven, and a call that makes all forgotten.
            client.send(together(ping, ping, ping));
            client.next(PING);
            client.send(together(call(1, "/test.Echo/One"), frame(DATA, END_STREAM, 1, message("a"))));
            assertThat(data(client, 6)).isEqualTo(message("a"));
            client.send(together(ping, ping, ping, ping));
            byte[] reason = client.next(GO_AWAY).payload();
            assertThat(ByteBuffer.wrap(reason).getInt(4)).isEqualTo(ENHANCE_YOUR_CALM);
            assertThat(new String(reason, 8, reason.length - 8, StandardCharsets.US_ASCII)).isEqualTo("too_many_pings");
            client.awaitEnd();
        }
    }
}
