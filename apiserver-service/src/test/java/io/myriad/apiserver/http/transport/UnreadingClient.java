package io.myriad.apiserver.http.transport;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** An HTTP/2 client that sends requests, but takes no more of their responses than its initial window allows. */
public final class UnreadingClient implements AutoCloseable {

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final short INITIAL_WINDOW_SIZE = 4;

    private final RawConnection connection;
    private int stream = -1;

    /** @param window the flow control window; with a large one, the socket fills up instead */
    public UnreadingClient(RawConnection connection, int window) throws IOException {
        this.connection = connection;
        connection.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        frame(SETTINGS, 0, 0, ByteBuffer.allocate(6).putShort(INITIAL_WINDOW_SIZE).putInt(window).array());
        if (window > 0) {
            frame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(window).array());
        }
    }

    /** Sends a request whose header values are shorter than 127 bytes, and whose body fits into one frame. */
    public void send(String method, String target, Map<String, String> headers, byte[] body) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>(
                Map.of(":method", method, ":scheme", "https", ":authority", "h", ":path", target));
        fields.putAll(headers);
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        fields.forEach((name, value) -> {
            block.write(0);
            block.write(name.length());
            block.writeBytes(name.getBytes(US_ASCII));
            block.write(value.length());
            block.writeBytes(value.getBytes(US_ASCII));
        });
        stream += 2;
        frame(HEADERS, END_HEADERS | (body.length == 0 ? END_STREAM : 0), stream, block.toByteArray());
        if (body.length > 0) {
            frame(DATA, END_STREAM, stream, body);
        }
    }

    /** Waits until the server resets a stream, and returns its ID. */
    int nextReset() throws IOException {
        while (true) {
            int lengthAndType = connection.in().readInt();
            connection.in().skipNBytes(1);
            int id = connection.in().readInt();
            connection.in().skipNBytes(lengthAndType >>> 8);
            if ((lengthAndType & 0xff) == RESET) {
                return id;
            }
        }
    }

    private void frame(int type, int flags, int id, byte[] payload) throws IOException {
        connection.send(ByteBuffer.allocate(9 + payload.length).putInt(payload.length << 8 | type).put((byte) flags)
                .putInt(id).put(payload).array());
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
