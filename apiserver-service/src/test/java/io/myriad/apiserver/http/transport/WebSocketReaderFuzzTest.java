package io.myriad.apiserver.http.transport;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;

import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** What a client sends over a WebSocket. */
class WebSocketReaderFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        for (boolean heard : List.of(true, false)) {
            EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
            WebSocketReader.install(channel.pipeline().lastContext(), heard);
            Throwable failure = catchThrowable(() -> channel.writeInbound(Unpooled.wrappedBuffer(input.clone())));
            // The end of the connection may fail as well, in the middle of a message.
            Throwable last = catchThrowable(channel::finishAndReleaseAll);
            assertThat(Stream.of(failure, last)).allMatch(one -> one == null || HttpListener.isClientError(one));
        }
    }

    @Override
    protected List<byte[]> binaryExamples() {
        return Stream.of("8282000000000061", "0281000000000080810000000061", "898000000000", "88820000000003e8",
                "820100", "82ff7fffffffffffffff00000000", "028000000000".repeat(2)).map(HexFormat.of()::parseHex)
                .toList();
    }
}
