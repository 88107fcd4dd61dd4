package io.myriad.apiserver.http.transport;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Clients that hold on to connections without end, break the protocol, or ask for more than is good: each is ended by a
 * limit that has a name and is counted, and a decent client is served all the while.
 */
class BadClientsTest extends NarrowServer {
    /** The first part of a body of 60,000 bytes. Two exceed a user's 100 KiB even if their buffers have no slack. */
    private static final int PART = 55_000;
    private static final int REST = 60_000 - PART;

    @Test
    void whoDoesNotFinishTheHandshakeIsClosed() throws Exception {
        Times times = new Times();
        times.tls = SOON_MILLIS;
        HttpListener listener = start(times);
        try (Socket nothing = silent(listener); Socket half = silent(listener)) {
            try {
                half.getOutputStream().write(new byte[]{22, 3, 1, 2, 0, 1});
            } catch (SocketException closed) {
                // Its time was over before the first byte.
            }
            assertEnded(nothing);
            assertEnded(half);
        }
        await("no handshake", () -> listener.handshakeCount() == 0);
        assertCounted(listener, RejectionCounter.Reason.TLS_TIMEOUT, 2);
        assertServes(listener);
    }

    @Test
    void whoDoesNotSpeakTlsIsClosed() throws Exception {
        HttpListener listener = start(new Times());
        try (Socket plain = silent(listener)) {
            plain.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertEnded(plain);
        }
        assertCounted(listener, RejectionCounter.Reason.TLS_FAILED, 1);
        assertServes(listener);
    }

    @Test
    void handshakesAreCounted() throws Exception {
        HttpListener listener = start(new Times());
        try (Socket first = silent(listener); Socket second = silent(listener)) {
            await("two handshakes", () -> listener.handshakeCount() == 2);
            try (Socket third = silent(listener)) {
                assertEnded(third);
            }
            assertThat(first.isConnected() && second.isConnected()).isTrue();
            assertCounted(listener, RejectionCounter.Reason.HANDSHAKES, 1);
        }
        await("their ends", () -> listener.handshakeCount() == 0);
        assertServes(listener);
    }

    @Test
    void connectionsAreCounted() throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection first = connect(listener);
                RawConnection second = connect(listener);
                RawConnection third = connect(listener);
                RawConnection fourth = connect(listener)) {
            try (Socket fifth = silent(listener)) {
                assertEnded(fifth);
            }
            for (RawConnection open : List.of(first, second, third, fourth)) {
                open.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
                assertThat(open.head().status()).isEqualTo(200);
            }
            assertCounted(listener, RejectionCounter.Reason.CONNECTIONS, 1);
        }
        await("their ends", () -> listener.connectionCount() == 0);
        assertServes(listener);
    }

    @Test
    void headsEndInTimeHoweverOftenAByteComes() throws Exception {
        Times times = new Times();
        times.head = SOON_MILLIS;
        HttpListener listener = start(times);
        try (RawConnection slow = connect(listener)) {
            slow.send("GET / HTTP/1.1\r\nX: ");
            await("the end", () -> {
                try {
                    slow.send("x");
                    return listener.rejections().count(RejectionCounter.Reason.HEAD_TIMEOUT) == 1;
                } catch (IOException closed) {
                    return true;
                }
            });
        }
        assertCounted(listener, RejectionCounter.Reason.HEAD_TIMEOUT, 1);
        assertServes(listener);
    }

    @Test
    void bodiesEndInTime() throws Exception {
        Times times = new Times();
        times.body = SOON_MILLIS;
        HttpListener listener = start(times);
        try (RawConnection slow = connect(listener)) {
            slow.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 10\r\n\r\nabc");
            assertThat(slow.head().status()).isEqualTo(408);
            slow.rest();
        }
        await("its memory", () -> listener.unfinishedBodyBytes() == 0);
        assertCounted(listener, RejectionCounter.Reason.BODY_TIMEOUT, 1);
        assertServes(listener);
    }

    @Test
    void largeHeads() throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection large = connect(listener)) {
            large.send("GET / HTTP/1.1\r\nX: " + "x".repeat(40 << 10) + "\r\n\r\n");
            assertThat(large.head().status()).isEqualTo(431);
        }
        assertCounted(listener, RejectionCounter.Reason.HEAD_TOO_LARGE, 1);
        assertServes(listener);
    }

    @Test
    void malformedHeads() throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection wrong = connect(listener)) {
            wrong.send("NONSENSE\r\n\r\n");
            assertThat(wrong.head().status()).isEqualTo(400);
        }
        try (RawConnection wrong = connect(listener)) {
            wrong.send("POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\nno length\r\n");
            assertThat(wrong.head().status()).isEqualTo(400);
        }
        assertCounted(listener, RejectionCounter.Reason.HEAD_MALFORMED, 2);
        assertServes(listener);
    }

    @Test
    void bodiesTakeMemoryAsTheyComeAndOnlySoMuchTogether() throws Exception {
        HttpListener listener = start(new Times());
        String head = "POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 60000\r\nExpect: 100-continue\r\n\r\n";
        try (RawConnection first = connect(listener); RawConnection second = connect(listener)) {
            first.send(head);
            second.send(head);
            assertThat(first.head().status()).isEqualTo(100);
            assertThat(second.head().status()).isEqualTo(100);
            assertThat(listener.unfinishedBodyBytes()).as("announced is not taken").isZero();
            first.send("x".repeat(PART));
            await("the first", () -> listener.unfinishedBodyBytes() >= PART);
            second.send("x".repeat(PART));
            RawConnection.Head refused = second.head();
            assertThat(refused.status()).isEqualTo(429);
            assertThat(refused.header("content-type")).isEqualTo("application/json");
            first.send("x".repeat(REST));
            assertThat(first.head().status()).isEqualTo(200);
        }
        await("its memory", () -> listener.unfinishedBodyBytes() == 0);
        assertCounted(listener, RejectionCounter.Reason.BODIES, 1);
        assertServes(listener);
    }

    private static String upload(String caller) {
        return "POST / HTTP/1.1\r\nHost: h\r\nX-Caller: " + caller + "\r\nContent-Length: 60000\r\n\r\n"
                + "x".repeat(PART);
    }

    @Test
    void unfinishedBodiesOfOneLeaveRoomForOthers() throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection first = connect(listener);
                RawConnection second = connect(listener);
                RawConnection decent = connect(listener)) {
            first.send(upload("mallory"));
            await("the first", () -> listener.unfinishedBodyBytes() >= PART);
            second.send(upload("mallory"));
            assertThat(second.head().status()).isEqualTo(429);
            decent.send(upload("ann") + "x".repeat(REST));
            assertThat(decent.head().status()).isEqualTo(200);
            assertCounted(listener, RejectionCounter.Reason.BODIES, 1);
            first.send("x".repeat(REST));
            assertThat(first.head().status()).isEqualTo(200);
        }
        await("its memory", () -> listener.unfinishedBodyBytes() == 0);
    }

    @Test
    void longBodiesAreTakenFromThoseWhoAreKnown() throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection stranger = connect(listener)) {
            stranger.send(upload("nobody"));
            RawConnection.Head refused = stranger.head();
            assertThat(refused.status()).isEqualTo(401);
            assertThat(refused.header("content-type")).isEqualTo("application/json");
        }
        await("its memory", () -> listener.unfinishedBodyBytes() == 0);
        assertCounted(listener, RejectionCounter.Reason.CALLER, 1);
        assertServes(listener);
    }

    @Test
    void whoLeavesInTheMiddleGivesItsMemoryBack() throws Exception {
        HttpListener listener = start(new Times());
        try (RawConnection leaving = connect(listener)) {
            leaving.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 60000\r\n\r\n" + "x".repeat(PART));
            await("its body", () -> listener.unfinishedBodyBytes() >= PART);
        }
        await("its memory", () -> listener.unfinishedBodyBytes() == 0);
        assertServes(listener);
    }

    @Test
    void whoDoesNotReadItsAnswerIsClosed() throws Exception {
        Times times = new Times();
        times.take = SOON_MILLIS;
        HttpListener listener = start(times);
        try (RawConnection deaf = connect(listener)) {
            deaf.send("GET /large HTTP/1.1\r\nHost: h\r\n\r\n");
            await("its end", () -> listener.rejections().count(RejectionCounter.Reason.NOT_TAKEN) == 1);
            await("its connection", () -> listener.connectionCount() == 0);
        }
        assertCounted(listener, RejectionCounter.Reason.NOT_TAKEN, 1);
        assertServes(listener);
    }
}
