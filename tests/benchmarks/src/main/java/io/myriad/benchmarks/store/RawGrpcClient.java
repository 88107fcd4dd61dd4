package io.myriad.benchmarks.store;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;

import io.grpc.MethodDescriptor;

/**
 * A minimal gRPC client for one method, with its own HTTP/2 connection. It does as little work as possible, because it
 * shares the CPUs with the store under test.
 *
 * <p>Requests are buffered until {@link #flush} or the next {@link #read}. Their headers never change: the first
 * request adds them to the server's HPACK table, and later ones refer to them by index. Response headers are ignored: a
 * failed call ends without a message, which the receiver must detect.
 *
 * <p>There is no flow control per stream; the connection's window is as large as that of common clients.
 *
 * <p>One thread reads; any thread may send.
 */
final class RawGrpcClient implements AutoCloseable {
    private static final int WINDOW_BYTES = 4 << 20;
    private static final int INITIAL_WINDOW_BYTES = 65_535;
    private static final int FRAME_HEADER_BYTES = 9;
    private static final int INPUT_BYTES = 1 << 18;
    /** Size of the output buffer: enough for a full HTTP/2 connection window plus frame headers. */
    private static final int OUTPUT_BYTES = 1 << 18;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int ACKNOWLEDGED = 1;
    private static final int END_HEADERS = 4;
    private static final int PADDED = 8;

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int ENABLE_PUSH = 2;
    private static final int INITIAL_WINDOW_SIZE = 4;
    /**
     * HPACK indexes of POST, http, and the four headers that {@link #firstHeaders} adds to the dynamic table, oldest
     * first.
     */
    private static final byte[] NEXT_HEADERS = {(byte) 0x83, (byte) 0x86, (byte) 0xC1, (byte) 0xC0, (byte) 0xBF,
            (byte) 0xBE};

    private final SocketChannel channel;
    private final Receiver receiver;
    private final ByteBuffer input = ByteBuffer.allocateDirect(INPUT_BYTES);
    private final ByteBuffer output = ByteBuffer.allocateDirect(OUTPUT_BYTES);
    private byte[] headers;
    private int nextStream = 1;
    private long window = INITIAL_WINDOW_BYTES;
    private final ArrayDeque<Message> waiting = new ArrayDeque<>();
    private int unacknowledged;

    /** Receives responses. Called by the reading thread. */
    interface Receiver {
        /**
         * Receives response data: length-prefixed gRPC messages, split at arbitrary points. The buffer is valid only
         * during the call.
         */
        void data(int stream, ByteBuffer part) throws IOException;

        /** Called when a call has ended, successfully or not. */
        void end(int stream) throws IOException;
    }

    private record Message(int stream, byte[] bytes, boolean last) {}

    RawGrpcClient(int port, MethodDescriptor<?, ?> method, Receiver receiver) throws IOException {
        this.receiver = receiver;
        headers = firstHeaders("127.0.0.1:" + port, "/" + method.getFullMethodName());
        channel = SocketChannel.open(new InetSocketAddress("127.0.0.1", port));
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        output.put(PREFACE);
        frame(12, SETTINGS, 0, 0).putShort((short) ENABLE_PUSH).putInt(0).putShort((short) INITIAL_WINDOW_SIZE)
                .putInt(Integer.MAX_VALUE);
        frame(4, WINDOW_UPDATE, 0, 0).putInt(WINDOW_BYTES - INITIAL_WINDOW_BYTES);
    }

    private static byte[] firstHeaders(String authority, String path) {
        ByteBuffer block = ByteBuffer.allocate(256).put((byte) 0x83).put((byte) 0x86);
        text(block.put((byte) 0x44), path);
        text(block.put((byte) 0x41), authority);
        text(block.put((byte) 0x5F), "application/grpc");
        text(text(block.put((byte) 0x40), "te"), "trailers");
        byte[] bytes = new byte[block.flip().remaining()];
        block.get(bytes);
        return bytes;
    }

    private static ByteBuffer text(ByteBuffer block, String text) {
        return block.put((byte) text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
    }

    private ByteBuffer frame(int length, int type, int flags, int stream) {
        return output.putInt(length << 8 | type).put((byte) flags).putInt(stream);
    }

    /** Starts a call and returns its stream ID. */
    synchronized int begin() throws IOException {
        int stream = nextStream;
        nextStream += 2;
        makeRoom(FRAME_HEADER_BYTES + headers.length);
        frame(headers.length, HEADERS, END_HEADERS, stream).put(headers);
        headers = NEXT_HEADERS;
        return stream;
    }

    /**
     * Sends a message.
     *
     * @param message at most 16 kB, so that it fits into one frame
     * @param last whether it is the call's last message
     */
    synchronized void send(int stream, byte[] message, boolean last) throws IOException {
        waiting.add(new Message(stream, message, last));
        sendWaiting();
    }

    /** Starts a call with a single request message. */
    void call(byte[] message) throws IOException {
        send(begin(), message, true);
    }

    private void sendWaiting() throws IOException {
        for (Message next; (next = waiting.peek()) != null && next.bytes.length + 5 <= window; waiting.remove()) {
            int length = next.bytes.length + 5;
            window -= length;
            makeRoom(FRAME_HEADER_BYTES + length);
            frame(length, DATA, next.last ? END_STREAM : 0, next.stream).put((byte) 0).putInt(next.bytes.length)
                    .put(next.bytes);
        }
    }

    private void makeRoom(int bytes) throws IOException {
        if (output.remaining() < bytes) {
            flush();
        }
    }

    /** Writes the buffered requests to the socket. */
    synchronized void flush() throws IOException {
        output.flip();
        while (output.hasRemaining()) {
            channel.write(output);
        }
        output.clear();
    }

    /** Flushes, waits for data from the server, and passes it to the receiver. */
    void read() throws IOException {
        flush();
        if (channel.read(input) < 0) {
            throw new IOException("the server closed the connection");
        }
        input.flip();
        while (input.remaining() >= FRAME_HEADER_BYTES) {
            int length = input.getInt(input.position()) >>> 8;
            if (input.remaining() < FRAME_HEADER_BYTES + length) {
                break;
            }
            int type = input.get(input.position() + 3);
            int flags = input.get(input.position() + 4);
            int stream = input.getInt(input.position() + 5);
            ByteBuffer content = input.slice(input.position() + FRAME_HEADER_BYTES, length);
            input.position(input.position() + FRAME_HEADER_BYTES + length);
            take(type, flags, stream, content);
        }
        input.compact();
    }

    private void take(int type, int flags, int stream, ByteBuffer content) throws IOException {
        switch (type) {
            case DATA, HEADERS -> {
                if (type == DATA) {
                    if ((flags & PADDED) != 0) {
                        throw new IOException("padding, which no server of gRPC sends");
                    }
                    acknowledge(content.remaining());
                    receiver.data(stream, content);
                }
                if ((flags & END_STREAM) != 0) {
                    receiver.end(stream);
                }
            }
            case RESET, GO_AWAY -> throw new IOException("the server gave up, error "
                    + content.getInt(type == RESET ? 0 : Integer.BYTES));
            case SETTINGS, PING -> answer(type, flags, content);
            case WINDOW_UPDATE -> widen(stream, content.getInt());
            default -> { // ignore PRIORITY and unknown frame types
            }
        }
    }

    private void acknowledge(int bytes) throws IOException {
        unacknowledged += bytes;
        if (unacknowledged >= WINDOW_BYTES / 2) {
            synchronized (this) {
                makeRoom(FRAME_HEADER_BYTES + Integer.BYTES);
                frame(Integer.BYTES, WINDOW_UPDATE, 0, 0).putInt(unacknowledged);
                flush();
            }
            unacknowledged = 0;
        }
    }

    private synchronized void answer(int type, int flags, ByteBuffer content) throws IOException {
        if ((flags & ACKNOWLEDGED) == 0) {
            ByteBuffer same = type == PING ? content : content.limit(0);
            makeRoom(FRAME_HEADER_BYTES + same.remaining());
            frame(same.remaining(), type, ACKNOWLEDGED, 0).put(same);
        }
    }

    private synchronized void widen(int stream, int bytes) throws IOException {
        if (stream == 0) {
            window += bytes;
            sendWaiting();
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
