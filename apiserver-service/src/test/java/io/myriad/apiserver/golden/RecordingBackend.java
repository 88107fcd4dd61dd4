package io.myriad.apiserver.golden;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;

/**
 * An HTTPS server on the loopback that records the heads of requests as they were sent. It answers upgrades by echoing
 * bytes, and other requests with the length of their body. Words in the request line make it misbehave.
 */
final class RecordingBackend implements AutoCloseable {
    /** How much follows the greeting of an upgrade to {@code download}, before the backend closes the connection. */
    static final int DOWNLOAD_BYTES = 1 << 20;

    private final ServerSocket socket;
    private final Queue<List<String>> heads = new ConcurrentLinkedQueue<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger abandoned = new AtomicInteger();

    RecordingBackend() throws IOException, GeneralSecurityException {
        socket = tls().getServerSocketFactory().createServerSocket(0, 1000, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    /** A server's context, with a certificate for the loopback. */
    static SSLContext tls() throws IOException, GeneralSecurityException {
        Credential credential = CertificateAuthority.create("backend", InstantSource.system()).issueServer("backend",
                List.of("127.0.0.1"));
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry("backend", credential.privateKey(), new char[0], new Certificate[]{credential.certificate()});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    /** Reads the lines of a request's or response's head, and nothing more. */
    static List<String> head(InputStream in) throws IOException {
        return List.of(readUntil(in, "\r\n\r\n").split("\r\n"));
    }

    private static String readUntil(InputStream in, String end) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (!bytes.toString(StandardCharsets.ISO_8859_1).endsWith(end)) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            bytes.write(next);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** The values of a header. */
    static List<String> values(List<String> head, String name) {
        return head.stream().filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip()).toList();
    }

    int port() {
        return socket.getLocalPort();
    }

    /** The heads of the requests whose request line has a text. */
    List<List<String>> requests(String text) {
        return heads.stream().filter(head -> head.getFirst().contains(text)).toList();
    }

    int connections() {
        return connections.get();
    }

    /** How many connections the API server has closed while it waited for a response. */
    int abandoned() {
        return abandoned.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = socket.accept();
                client.setSendBufferSize(64 << 10);
                connections.incrementAndGet();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void serve(Socket client) {
        try (client) {
            InputStream in = new BufferedInputStream(client.getInputStream());
            boolean open = true;
            while (open) {
                List<String> head = head(in);
                heads.add(head);
                open = answer(head, in, client.getOutputStream());
            }
        } catch (IOException gone) {
            // The API server has closed the connection.
        }
    }

    private boolean answer(List<String> head, InputStream in, OutputStream out) throws IOException {
        String request = head.getFirst();
        if (request.contains("silent")) {
            try {
                in.transferTo(OutputStream.nullOutputStream());
            } finally {
                abandoned.incrementAndGet();
            }
            return false;
        }
        if (request.contains("endless")) {
            write(out, values(head, "Upgrade").isEmpty()
                    ? "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n"
                    : "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n\r\n");
            byte[] piece = new byte[64 << 10];
            while (true) {
                out.write(piece);
            }
        }
        if (request.contains("truncated")) {
            write(out, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n");
            return false;
        }
        if (request.contains("refused")) {
            write(out, "HTTP/1.1 403 Forbidden\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nno\r\n0\r\n\r\n");
            return false;
        }
        if (!values(head, "Upgrade").isEmpty()) {
            write(out, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\nfirst");
            if (request.contains("download")) {
                out.write(new byte[DOWNLOAD_BYTES]);
            } else {
                in.transferTo(out);
            }
            return false;
        }
        String body = "{\"received\":" + skipBody(head, in) + "}";
        write(out, "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nAccess-Control-Allow-Origin: *\r\n"
                + "Connection: X-Hop\r\nX-Hop: 1\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
        return !request.contains("closing");
    }

    private static long skipBody(List<String> head, InputStream in) throws IOException {
        if (values(head, "Transfer-Encoding").isEmpty()) {
            long length = values(head, "Content-Length").stream().mapToLong(Long::parseLong).sum();
            in.skipNBytes(length);
            return length;
        }
        long total = 0;
        for (int chunk = -1; chunk != 0; total += chunk) {
            chunk = Integer.parseInt(readUntil(in, "\r\n").strip(), 16);
            in.skipNBytes(chunk + 2L);
        }
        return total;
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
