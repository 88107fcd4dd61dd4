package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyRstStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import io.netty.util.ReferenceCountUtil;
import tools.jackson.databind.JsonNode;

/**
 * Translates the streams of exec and attach between a client's WebSocket ({@code v5.channel.k8s.io}) and a kubelet's
 * SPDY. As an output stream it receives the client's messages, one per write; {@link #relay} runs on another thread.
 */
public final class SpdyCommand extends OutputStream {
    /** The stream types by channel number, which is the first byte of each message. */
    private static final List<String> STREAMS = List.of("stdin", "stdout", "stderr", "error", "resize");
    private static final int STDIN = 0;
    private static final int RESIZE = 4;
    /** The marker byte of a close message, whose second byte is the channel to close. */
    private static final int CLOSE = 255;

    private final OutputStream kubelet;
    private final BlockingCodec encoder = new BlockingCodec(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
    /** The open channels from the client to the kubelet. */
    private final Set<Integer> inputs = new TreeSet<>();
    /** The open channels from the kubelet to the client. */
    private final Set<Integer> outputs = new TreeSet<>();
    private boolean closed;

    /**
     * Opens the streams at the kubelet.
     *
     * @param options a PodExecOptions or PodAttachOptions
     */
    public SpdyCommand(OutputStream kubelet, JsonNode options) throws IOException {
        this.kubelet = kubelet;
        boolean terminal = options.path("tty").booleanValue(false);
        for (int channel = 0; channel < STREAMS.size(); channel++) {
            String name = STREAMS.get(channel);
            boolean wanted = switch (name) {
                case "error" -> true;
                case "resize" -> terminal;
                case "stderr" -> !terminal && options.path(name).booleanValue(false);
                default -> options.path(name).booleanValue(false);
            };
            if (wanted) {
                (channel == STDIN || channel == RESIZE ? inputs : outputs).add(channel);
                DefaultSpdySynStreamFrame open = new DefaultSpdySynStreamFrame(stream(channel), 0, (byte) 0);
                open.headers().set("streamtype", name);
                send(open);
            }
        }
    }

    /** Streams that a SPDY client opens have increasing odd numbers. */
    private static int stream(int channel) {
        return 2 * channel + 1;
    }

    private synchronized void send(Object frame) throws IOException {
        if (closed) {
            throw new IOException("connection closed");
        }
        encoder.encode(frame, kubelet);
    }

    @Override
    public void write(int b) {
        write(new byte[]{(byte) b}, 0, 1);
    }

    /** Forwards one client message. Messages for channels that are not open are dropped, as in kube-apiserver. */
    @Override
    public void write(byte[] message, int offset, int length) {
        if (length == 0) {
            return;
        }
        boolean last = (message[offset] & 0xff) == CLOSE && length == 2;
        int channel = message[offset + (last ? 1 : 0)];
        if (last ? !inputs.remove(channel) : !inputs.contains(channel)) {
            return;
        }
        try {
            send(new DefaultSpdyDataFrame(stream(channel),
                    Unpooled.wrappedBuffer(message, offset + 1, last ? 0 : length - 1)).setLast(last));
        } catch (IOException e) {
            // The client still gets the command's remaining output and its exit status.
            inputs.clear();
        }
    }

    /**
     * Turns the kubelet's frames into messages until it has closed all streams.
     *
     * @throws IOException when the connection fails or a frame is malformed
     */
    public void relay(InputStream frames, Consumer<byte[]> client) throws IOException {
        try (BlockingCodec decoder = new BlockingCodec(new SpdyFrameCodec(SpdyVersion.SPDY_3_1))) {
            // An empty message tells the client that the command has started.
            client.accept(new byte[]{outputs.iterator().next().byteValue()});
            while (!outputs.isEmpty()) {
                Object frame = decoder.decode(frames);
                if (frame == null) {
                    return;
                }
                try {
                    received(frame, client);
                } finally {
                    ReferenceCountUtil.release(frame);
                }
            }
        }
    }

    private void received(Object frame, Consumer<byte[]> client) throws IOException {
        if (frame instanceof SpdyDataFrame data && isOutput(data.streamId())) {
            byte[] message = new byte[1 + data.content().readableBytes()];
            message[0] = (byte) (data.streamId() / 2);
            data.content().readBytes(message, 1, message.length - 1);
            if (message.length > 1) {
                client.accept(message);
            }
            if (data.isLast()) {
                outputs.remove(data.streamId() / 2);
            }
        } else if (frame instanceof SpdyRstStreamFrame reset && isOutput(reset.streamId())) {
            outputs.remove(reset.streamId() / 2);
        } else if (frame instanceof SpdyPingFrame ping) {
            send(ping);
        }
    }

    private boolean isOutput(int stream) {
        return stream % 2 == 1 && outputs.contains(stream / 2);
    }

    /** Closes the connection to the kubelet, which also ends a write that is blocked. */
    @Override
    public void close() throws IOException {
        kubelet.close();
        synchronized (this) {
            closed = true;
            encoder.close();
        }
    }
}
