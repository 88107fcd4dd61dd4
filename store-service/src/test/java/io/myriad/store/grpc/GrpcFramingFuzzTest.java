package io.myriad.store.grpc;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import io.grpc.Metadata;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.stub.ServerCalls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;

import io.myriad.testing.FuzzTarget;

import static io.myriad.store.grpc.FrameClient.DATA;
import static io.myriad.store.grpc.FrameClient.END_STREAM;
import static io.myriad.store.grpc.FrameClient.call;
import static io.myriad.store.grpc.FrameClient.frame;
import static org.assertj.core.api.Assertions.assertThat;

/** The input is what a client sends after its preface. An unexpected exception shows as GOAWAY with INTERNAL_ERROR. */
class GrpcFramingFuzzTest extends FuzzTarget {
    private static final int FRAME_HEADER_BYTES = 9;

    private final GrpcServer server = new GrpcServer(
            List.of(ServerServiceDefinition.builder("test.Echo")
                    .addMethod(EchoServer.ONE, ServerCalls.asyncUnaryCall(EchoServer::answer))
                    .addMethod(EchoServer.CHAT, ServerCalls.asyncBidiStreamingCall(EchoServer::chat)).build()),
            new GrpcSettings(EchoServer.MAX_MESSAGE_BYTES, 8192, EchoServer.WINDOW_BYTES, 100, 100, 30, 5000, 0, 0),
            new ServerStreamTracer.Factory() {
                @Override
                public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                    return new ServerStreamTracer() {};
                }
            });

    @Override
    protected void accept(byte[] input) {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        // On the heap, where the budget sees what is allocated.
        channel.config().setAllocator(new UnpooledByteBufAllocator(false));
        server.addAfter(channel.pipeline().firstContext());
        ByteBuf answer = Unpooled.buffer();
        try {
            channel.writeInbound(Http2CodecUtil.connectionPrefaceBuf(),
                    Unpooled.wrappedBuffer(frame(FrameClient.SETTINGS, 0, 0), input));
            channel.runPendingTasks();
            for (ByteBuf written = channel.readOutbound(); written != null; written = channel.readOutbound()) {
                answer.writeBytes(written);
                written.release();
            }
        } finally {
            channel.unsafe().close(channel.newPromise());
            channel.finishAndReleaseAll();
        }
        assertThat(answer.isReadable()).as("the server's settings were sent").isTrue();
        while (answer.isReadable()) {
            ByteBuf frame = answer.readSlice(FRAME_HEADER_BYTES + answer.getUnsignedMedium(answer.readerIndex()));
            if (frame.getByte(3) == FrameClient.GO_AWAY) {
                assertThat(frame.getUnsignedInt(FRAME_HEADER_BYTES + 4))
                        .as(() -> frame.toString(StandardCharsets.ISO_8859_1))
                        .isNotEqualTo(Http2Error.INTERNAL_ERROR.code());
            }
        }
    }

    @Override
    protected List<byte[]> binaryExamples() {
        byte[] message = {0, 0, 0, 0, 2, 'h', 'i'};
        ByteArrayOutputStream announced = new ByteArrayOutputStream();
        for (int stream = 1; stream < 200; stream += 2) {
            announced.writeBytes(
                    join(call(stream, "/test.Echo/One"), frame(DATA, 0, stream, new byte[]{0, 0, 0x3f, 0, 0, 1})));
        }
        return List.of(
                join(call(1, "/test.Echo/One", "grpc-timeout", "10S", "binary-bin", "AAEC"),
                        frame(DATA, END_STREAM, 1, message)),
                join(call(1, "/test.Echo/Chat", "grpc-encoding", "gzip"), frame(DATA, 0, 1, message),
                        frame(DATA, 0, 1, new byte[]{1, 0, 0, 0, 1, 7}),
                        frame(FrameClient.PING, 0, 0, new byte[8]),
                        frame(FrameClient.WINDOW, 0, 1, new byte[]{0, 0, 1, 0}),
                        frame(FrameClient.RESET, 0, 1, new byte[4])),
                announced.toByteArray());
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        List.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
