package io.myriad.apiserver.golden;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.golden.GoldenClient.Answer;

/** An HTTP/1.1 connection that works on the caller's thread, for a fraction of the CPU time of the JDK's client. */
final class BlockingConnection implements AutoCloseable {
    /** Far below the time after which the server closes an idle connection. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(10);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

    private final String authority;
    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private long requestNanos;

    BlockingConnection(URI server, SSLContext tls) throws IOException {
        authority = server.getAuthority();
        socket = tls.getSocketFactory().createSocket(server.getHost(), server.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) RESPONSE_TIMEOUT.toMillis());
        in = new BufferedInputStream(socket.getInputStream());
        out = new BufferedOutputStream(socket.getOutputStream());
    }

    boolean isReusable() { return !socket.isClosed() && System.nanoTime() - requestNanos < MAX_IDLE.toNanos(); }

    /** @throws SocketTimeoutException if the response does not end in time */
    Answer exchange(String method, String target, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        requestNanos = System.nanoTime();
        write(method, target, headers, body == null ? new byte[0] : body);
        int code = Integer.parseInt(line().split(" ", 3)[1]);
        Map<String, List<String>> received = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = line(); !line.isEmpty(); line = line()) {
            String[] parts = line.split(":", 2);
            received.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1].strip());
        }
        boolean empty = method.equals("HEAD") || code == 204 || code == 304;
        Answer answer = new Answer(code, received, empty ? new byte[0] : body(received), true);
        if (answer.header("Connection").equalsIgnoreCase("close")) {
            close();
        }
        return answer;
    }

    private void write(String method, String target, Map<String, String> headers, byte[] body) throws IOException {
        StringBuilder head = new StringBuilder(method + " " + target + " HTTP/1.1\r\nHost: " + authority
                + "\r\nContent-Length: " + body.length + "\r\n");
        if (headers.keySet().stream().noneMatch("User-Agent"::equalsIgnoreCase)) {
            head.append("User-Agent: golden\r\n");
        }
        headers.forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        out.write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
        out.write(body);
        out.flush();
    }

    private byte[] body(Map<String, List<String>> headers) throws IOException {
        List<String> length = headers.get("Content-Length");
        if (length != null) {
            return read(Integer.parseInt(length.getFirst()));
        }
        if (!List.of("chunked").equals(headers.get("Transfer-Encoding"))) {
            throw new IOException("a response without a length: " + headers);
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        int size;
        do {
            if (System.nanoTime() - requestNanos > RESPONSE_TIMEOUT.toNanos()) {
                throw new SocketTimeoutException("the response does not end");
            }
            size = Integer.parseInt(line(), 16);
            body.writeBytes(read(size));
            if (!line().isEmpty()) {
                throw new IOException("a chunk is longer than its size");
            }
        } while (size > 0);
        return body.toByteArray();
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the response is truncated");
        }
        return bytes;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the response is truncated");
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    @Override
    public void close() throws IOException {
        // Otherwise closing waits for the server's TLS alert.
        if (!socket.isClosed()) {
            socket.setSoTimeout(1);
            socket.close();
        }
    }
}
