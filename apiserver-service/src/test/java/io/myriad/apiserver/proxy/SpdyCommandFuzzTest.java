package io.myriad.apiserver.proxy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyPingFrame;
import io.netty.handler.codec.spdy.DefaultSpdyRstStreamFrame;
import io.netty.handler.codec.spdy.DefaultSpdySettingsFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyVersion;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** The input is what a kubelet sends in SPDY, and also a message of the client's WebSocket. */
class SpdyCommandFuzzTest extends FuzzTarget {
    /** A control frame of SPDY version 9. */
    private static final byte[] MALFORMED = HexFormat.of().parseHex("8009000600000004" + "00000001");

    private static List<byte[]> translate(byte[] input) throws IOException {
        List<byte[]> messages = new ArrayList<>();
        try (SpdyCommand command = new SpdyCommand(OutputStream.nullOutputStream(),
                JsonNodeFactory.instance.objectNode().put("stdin", true).put("stdout", true).put("tty", true))) {
            command.write(input);
            command.relay(new ByteArrayInputStream(input), messages::add);
        }
        return messages;
    }

    @Override
    protected void accept(byte[] input) {
        try {
            assertThat(translate(input)).allMatch(message -> message[0] == 1 || message[0] == 3);
        } catch (IOException malformed) {
            assertThat(malformed).hasMessageStartingWith("malformed input");
        }
    }

    @Test
    void aMalformedFrameEndsTheCommand() {
        assertThatIOException().isThrownBy(() -> translate(MALFORMED));
    }

    @Override
    protected List<byte[]> binaryExamples() throws IOException {
        DefaultSpdySynReplyFrame reply = new DefaultSpdySynReplyFrame(3);
        reply.headers().set("name", "value");
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        try (BlockingCodec encoder = new BlockingCodec(new SpdyFrameCodec(SpdyVersion.SPDY_3_1))) {
            for (Object frame : List.of(reply, new DefaultSpdyPingFrame(2),
                    new DefaultSpdySettingsFrame().setValue(4, 100),
                    new DefaultSpdyDataFrame(3, Unpooled.wrappedBuffer(new byte[3])).setLast(true),
                    new DefaultSpdyDataFrame(99, Unpooled.wrappedBuffer(new byte[3])),
                    new DefaultSpdyRstStreamFrame(7, 5))) {
                encoder.encode(frame, frames);
            }
        }
        return List.of(frames.toByteArray(), MALFORMED, new byte[]{(byte) 255, 0}, new byte[]{4, '{', '}'});
    }
}
