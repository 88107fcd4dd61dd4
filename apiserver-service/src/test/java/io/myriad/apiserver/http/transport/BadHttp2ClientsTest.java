package io.myriad.apiserver.http.transport;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The same with clients that speak HTTP/2, whose streams are limited one by one: see {@link BadClientsTest}. */
class BadHttp2ClientsTest extends NarrowServer {
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int CONTINUATION = 9;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int REFUSED_STREAM = 7;
    private static final int ENHANCE_YOUR_CALM = 11;
    /** {@code GET https /} from HPACK's static table, and an authority. */
    private static final byte[] GET = {(byte) 0x82, (byte) 0x87, (byte) 0x84, 0x01, 1, 'h'};
    /** The same with {@code POST}. */
    private static final byte[] POST = {(byte) 0x83, (byte) 0x87, (byte) 0x84, 0x01, 1, 'h'};

    private static byte[] frame(int type, int flags, int stream, byte... payload) {
        return ByteBuffer.allocate(9 + payload.length).put((byte) (payload.length >>> 16))
                .putShort((short) payload.length).put((byte) type).put((byte) flags).putInt(stream).put(payload)
                .array();
    }

    private static byte[] get(int stream) {
        return frame(HEADERS, END_HEADERS | END_STREAM, stream, GET);
    }

    private static byte[] get(int stream, String path) {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        head.writeBytes(new byte[]{(byte) 0x82, (byte) 0x87, 0x04, (byte) path.length()});
        head.writeBytes(path.getBytes(StandardCharsets.US_ASCII));
        head.writeBytes(new byte[]{0x01, 1, 'h'});
        return frame(HEADERS, END_HEADERS | END_STREAM, stream, head.toByteArray());
    }

    private static RawConnection connect2(HttpListener listener, byte... settings) throws IOException {
        RawConnection connection = connect(listener, "h2");
        connection.send(PREFACE);
        connection.send(frame(SETTINGS, 0, 0, settings));
        return connection;
    }

    private record Frame(int type, int flags, int stream, byte[] payload) {
        int code() {
            return ByteBuffer.wrap(payload).getInt(type == GO_AWAY ? 4 : 0);
        }
    }

    /** The next frame of a type; what is between is skipped. */
    private static Frame next(RawConnection connection, int type) throws IOException {
        while (true) {
            int length = connection.in().readUnsignedByte() << 16 | connection.in().readUnsignedShort();
            int found = connection.in().readUnsignedByte();
            int flags = connection.in().readUnsignedByte();
            int stream = connection.in().readInt();
            byte[] payload = connection.in().readNBytes(length);
            if (found == type) {
                return new Frame(found, flags, stream, payload);
            }
        }
    }

    private static void assertServes2(RawConnection connection, int stream) throws IOException {
        connection.send(get(stream));
        assertThat(new String(next(connection, DATA).payload, StandardCharsets.US_ASCII)).isEqualTo("fine");
    }

    private static void assertEnded(RawConnection connection) throws IOException {
        try {
            while (true) {
                next(connection, -1);
            }
        } catch (EOFException | SocketException closed) {
            // As it should be.
        }
    }

    /** Frames are made before anybody knows how much the client takes. */
    @Test
    void whoTakesLittleAtATimeGetsItsAnswerWhole() throws Exception {
        HttpListener listener = start(new Times());
        byte[] windowOf10001 = {0, 4, 0, 0, 39, 17};
        try (RawConnection small = connect2(listener, windowOf10001)) {
            small.send(get(1, "/long"));
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            Frame data = next(small, DATA);
            while ((data.flags & END_STREAM) == 0) {
                body.writeBytes(data.payload);
                byte[] taken = ByteBuffer.allocate(4).putInt(data.payload.length).array();
                small.send(frame(WINDOW_UPDATE, 0, 0, taken));
                small.send(frame(WINDOW_UPDATE, 0, 1, taken));
                data = next(small, DATA);
            }
            body.writeBytes(data.payload);
            assertThat(body.toByteArray()).isEqualTo(LONG);
        }
    }

    @Test
    void whoGivesAnAnswerUpIsServedFurther() throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection fickle = connect2(listener)) {
            fickle.send(get(1, "/long"));
            next(fickle, DATA);
            fickle.send(frame(RESET, 0, 1, (byte) 0, (byte) 0, (byte) 0, (byte) 8));
            byte[] room = ByteBuffer.allocate(4).putInt(LONG.length).array();
            fickle.send(frame(WINDOW_UPDATE, 0, 0, room));
            fickle.send(get(3));
            Frame data = next(fickle, DATA);
            while (data.stream != 3) {
                data = next(fickle, DATA);
            }
            assertThat(new String(data.payload, StandardCharsets.US_ASCII)).isEqualTo("fine");
        }
    }

    @Test
    void framesThatMakeNoSense() throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection wrong = connect2(listener)) {
            wrong.send(get(0));
            assertThat(next(wrong, GO_AWAY).code()).isNotZero();
            assertEnded(wrong);
        }
        try (RawConnection wrong = connect2(listener)) {
            wrong.send(frame(HEADERS, END_HEADERS | END_STREAM, 1, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff,
                    (byte) 0xff, (byte) 0xff));
            assertThat(next(wrong, GO_AWAY).code()).isNotZero();
            assertEnded(wrong);
        }
        try (RawConnection wrong = connect2(listener)) {
            // Says that it is longer than any frame may be.
            wrong.send(new byte[]{(byte) 0xff, (byte) 0xff, (byte) 0xff, DATA, 0, 0, 0, 0, 1});
            assertThat(next(wrong, GO_AWAY).code()).isNotZero();
            assertEnded(wrong);
        }
        assertCounted(listener, RejectionCounter.Reason.PROTOCOL, 3);
        assertServes(listener);
    }

    /** Who sends these frames is told to calm down, is cut off and counted; others are served. */
    private void assertEndsAsAFlood(byte[] frames) throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection flood = connect2(listener)) {
            flood.send(frames);
            assertThat(next(flood, GO_AWAY).code()).isEqualTo(ENHANCE_YOUR_CALM);
            assertEnded(flood);
        }
        assertCounted(listener, RejectionCounter.Reason.PROTOCOL, 1);
        assertServes(listener);
    }

    @Test
    void streamsThatAreResetAsSoonAsTheyAreOpened() throws Exception {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int i = 0; i < 60; i++) {
            frames.writeBytes(get(2 * i + 1));
            frames.writeBytes(frame(RESET, 0, 2 * i + 1, (byte) 0, (byte) 0, (byte) 0, (byte) 8));
        }
        assertEndsAsAFlood(frames.toByteArray());
    }

    @Test
    void onlySoManyStreamsOfAConnection() throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection many = connect2(listener)) {
            for (int i = 0; i <= 8; i++) {
                many.send(get(2 * i + 1, "/held"));
            }
            Frame reset = next(many, RESET);
            assertThat(reset.stream).isEqualTo(17);
            assertThat(reset.code()).isEqualTo(REFUSED_STREAM);
            released.countDown();
            for (int i = 0; i < 8; i++) {
                assertThat(next(many, HEADERS).stream).isBetween(1, 15);
            }
            assertServes2(many, 19);
        }
        assertServes(listener);
    }

    @Test
    void headersThatGoOnAndOn() throws Exception {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        frames.writeBytes(frame(HEADERS, 0, 1, GET));
        for (int i = 0; i < 40; i++) {
            frames.writeBytes(frame(CONTINUATION, 0, 1, (byte) 0x40));
        }
        assertEndsAsAFlood(frames.toByteArray());
    }

    @Test
    void framesOfNothing() throws Exception {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        frames.writeBytes(frame(HEADERS, END_HEADERS, 1, POST));
        for (int i = 0; i < 40; i++) {
            frames.writeBytes(frame(DATA, 0, 1));
        }
        assertEndsAsAFlood(frames.toByteArray());
    }

    @Test
    void whoDoesNotAnswerThePingIsClosed() throws Exception {
        Times times = new Times();
        times.silence = SOON_MILLIS;
        HttpListener listener = start(times);
        try (RawConnection silent = connect2(listener)) {
            // A head without its end: a decent client could not even answer.
            silent.send(frame(HEADERS, 0, 1, GET));
            assertEnded(silent);
        }
        assertCounted(listener, RejectionCounter.Reason.SILENCE, 1);
        assertServes(listener);
    }

    @Test
    void aBodyWithoutEndEndsItsStreamAlone() throws Exception {
        Times times = new Times();
        times.body = SOON_MILLIS;
        HttpListener listener = start(times);
        try (RawConnection slow = connect2(listener)) {
            slow.send(frame(HEADERS, END_HEADERS, 1, POST));
            slow.send(frame(DATA, 0, 1, new byte[100]));
            assertThat(next(slow, HEADERS).stream).isEqualTo(1);
            await("its memory", () -> listener.unfinishedBodyBytes() == 0);
            assertThat(new String(next(slow, DATA).payload, StandardCharsets.US_ASCII)).startsWith("408");
            assertServes2(slow, 3);
        }
        assertCounted(listener, RejectionCounter.Reason.BODY_TIMEOUT, 1);
        assertServes(listener);
    }

    @Test
    void aStreamWithoutRoomForItsAnswerIsReset() throws Exception {
        Times times = new Times();
        times.take = SOON_MILLIS;
        HttpListener listener = start(times);
        // SETTINGS_INITIAL_WINDOW_SIZE is 0.
        try (RawConnection deaf = connect2(listener, (byte) 0, (byte) 4, (byte) 0, (byte) 0, (byte) 0, (byte) 0)) {
            deaf.send(get(1));
            assertThat(next(deaf, RESET).stream).isEqualTo(1);
            // And the connection goes on.
            deaf.send(frame(SETTINGS, 0, 0, (byte) 0, (byte) 4, (byte) 0, (byte) 0, (byte) 0x7f, (byte) 0xff));
            assertServes2(deaf, 3);
        }
        assertCounted(listener, RejectionCounter.Reason.NOT_TAKEN, 1);
        assertServes(listener);
    }

    @Test
    void aGetIsAnsweredAlthoughItsStreamStaysOpen() throws IOException {
        try (RawConnection connection = connect2(start(new Times()))) {
            connection.send(frame(HEADERS, END_HEADERS, 1, GET));
            assertThat(next(connection, HEADERS).payload()[0]).as("status 200 in HPACK").isEqualTo((byte) 0x88);
            assertThat(next(connection, RESET).code()).as("NO_ERROR").isZero();
            connection.send(frame(DATA, END_STREAM, 1));
            connection.send(get(3));
            assertThat(next(connection, HEADERS).stream()).isEqualTo(3);
        }
    }
}
