package io.myriad.apiserver.http.transport;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.StatusException;
import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedWrite;
import io.myriad.apiserver.http.batch.BatchHandler;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.apiserver.http.stream.ResponseBudget;
import io.myriad.apiserver.http.stream.ResponseStream;

import static org.assertj.core.api.Assertions.assertThat;

/** Each form of response is dropped if its client does not read it, and its memory is released. */
class UnreadTimeoutsTest extends NarrowServer {

    /** More than the buffers of a socket hold. */
    private static final byte[] HUGE = new byte[32 << 20];
    private static final int WIDE_WINDOW = 1 << 30;
    private static final String POD = "/api/v1/namespaces/a/pods/b";

    private final ResponseBudget budget = new ResponseBudget(8 << 20);
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger running = new AtomicInteger();

    private HttpListener start() throws IOException {
        Times times = new Times();
        times.take = SOON_MILLIS;
        return start(times, new BatchHandler(call -> {
            running.incrementAndGet();
            started.incrementAndGet();
            try {
                call.chargeResponse(budget, "user");
                respond(call);
            } catch (ChunkedBody.ClientGoneException | StatusException e) {
                // The response has been dropped.
            } finally {
                running.decrementAndGet();
            }
        }, Thread::startVirtualThread, new SimpleMeterRegistry()));
    }

    private static void respond(HttpCall call) {
        switch (call.path()) {
            case "/whole" -> call.respond(200, HUGE);
            case "/ended" -> {
                ResponseStream stream = call.stream(200, -1);
                stream.write(Unpooled.wrappedBuffer(HUGE));
                stream.end();
            }
            case "/idle" -> {
                ChunkedBody body = new ChunkedBody(call.stream(200, -1), call.memory());
                body.write(1);
                body.flush();
            }
            case "/endless" -> endless(call, call.stream(200, -1));
            case "/tunnel" -> endless(call, call.tunnel(new DefaultHttpHeaders(), OutputStream.nullOutputStream()));
            case POD -> call.respond(200, LONG);
            default -> call.respond(200, new byte[]{'f', 'i', 'n', 'e'});
        }
    }

    private static void endless(HttpCall call, ResponseStream stream) {
        ChunkedBody body = new ChunkedBody(stream, call.memory());
        try {
            while (true) {
                body.write(LONG, 0, LONG.length);
            }
        } finally {
            body.abort();
        }
    }

    private void assertDropped(HttpListener listener) throws IOException {
        assertCounted(listener, RejectionCounter.Reason.NOT_TAKEN, 1);
        await("the handlers have returned", () -> running.get() == 0);
        assertServes(listener);
    }

    private void awaitReleased() {
        await("the memory is released", () -> budget.held() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/whole", "/ended", "/endless", "/tunnel"})
    void anHttp1ConnectionIsClosed(String path) throws Exception {
        HttpListener listener = start();
        try (RawConnection client = connect(listener)) {
            client.send("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n");
            assertDropped(listener);
            await("the connection is closed", () -> listener.connectionCount() == 0);
            awaitReleased();
        }
    }

    @ParameterizedTest
    @CsvSource({"/whole,0", "/ended,0", "/idle,0", "/endless,0", "/whole," + WIDE_WINDOW, "/ended," + WIDE_WINDOW,
            "/endless," + WIDE_WINDOW})
    void anHttp2StreamIsReset(String path, int window) throws Exception {
        HttpListener listener = start();
        try (UnreadingClient client = new UnreadingClient(connect(listener, "h2"), window)) {
            client.send("GET", path, Map.of(), new byte[0]);
            assertDropped(listener);
            await("only the connection's buffer is left", () -> budget.held() <= 1 << 20);
            assertThat(client.nextReset()).isOne();
            awaitReleased();
        }
    }

    @ParameterizedTest
    @CsvSource({"1,0", "64,0", "64," + WIDE_WINDOW})
    void aBatchIsReset(int writes, int window) throws Exception {
        HttpListener listener = start();
        try (UnreadingClient client = new UnreadingClient(connect(listener, "h2"), window)) {
            client.send("POST", Batch.PATH, Map.of("content-type", Batch.MEDIA_TYPE), BatchedWrite
                    .encode(Collections.nCopies(writes, new BatchedWrite("DELETE", POD, "", "", new byte[0]))));
            assertDropped(listener);
            assertThat(client.nextReset()).isOne();
            awaitReleased();
        }
    }

    @Test
    void aPipelinedRequestWaitsUntilThePreviousResponseIsRead() throws Exception {
        HttpListener listener = start();
        try (RawConnection client = connect(listener)) {
            client.send("GET /ended HTTP/1.1\r\nHost: h\r\n\r\n".repeat(3));
            await("the connection is closed", () -> listener.connectionCount() == 0);
            assertThat(started).hasValue(1);
        }
    }

    @Test
    void pipelinedRequestsThatAreReadAreAllServed() throws Exception {
        try (RawConnection client = connect(start(new Times()))) {
            client.send("GET /large HTTP/1.1\r\nHost: h\r\n\r\n".repeat(2));
            for (int i = 0; i < 2; i++) {
                client.in().skipNBytes(Long.parseLong(client.head().header("content-length")));
            }
        }
    }
}
