package io.myriad.control.http;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.AsciiString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class Http2ClientHandlerTest {
    /** Length, type, flags, stream and content of frames. */
    private static final String SETTINGS = "000000" + "04" + "00" + "00000000";
    private static final String PING = "000008" + "06" + "00" + "00000000" + "0000000000000001";
    private static final String PING_ANSWER = "000008" + "06" + "01" + "00000000" + "0000000000000001";

    private final EmbeddedChannel channel = new EmbeddedChannel();

    @BeforeEach
    void connect() {
        // Never looks up its server, so that it does not connect.
        NetworkConnection owner = new NetworkConnection(
                new Dialer(URI.create("https://server.invalid"), Route.DIRECT, null, null, new HashSet<>()),
                channel.eventLoop(), task -> {}, () -> {});
        channel.pipeline().addLast(Http2ClientHandler.create(AsciiString.of("server.invalid"), owner));
        receive(SETTINGS);
        sent();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void receive(String frame) {
        channel.writeInbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(frame)));
    }

    private void silence() {
        channel.pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
        channel.runPendingTasks();
    }

    private List<String> sent() {
        channel.runPendingTasks();
        List<String> sent = new ArrayList<>();
        for (ByteBuf data = channel.readOutbound(); data != null; data = channel.readOutbound()) {
            sent.add(ByteBufUtil.hexDump(data));
            data.release();
        }
        return sent;
    }

    @Test
    void aServerThatAnswersPingsMayBeSilent() {
        for (int i = 0; i < 3; i++) {
            silence();
            assertThat(String.join("", sent())).isEqualTo(PING);
            receive(PING_ANSWER);
            assertThat(channel.isActive()).isTrue();
        }
    }

    @Test
    void aServerThatDoesNotAnswerPingsIsGivenUp() {
        silence();
        assertThat(channel.isActive()).isTrue();
        silence();
        assertThat(channel.isActive()).isFalse();
    }
}
