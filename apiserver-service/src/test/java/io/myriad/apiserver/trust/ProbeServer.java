package io.myriad.apiserver.trust;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import io.myriad.certificates.SingleKeyManager;
import io.myriad.certificates.TrustedAuthorities;

/** A TLS server on the loopback that presents a chain, finds out whether clients accept it, and answers with {@code {}}. */
final class ProbeServer implements AutoCloseable {
    private static final byte[] RESPONSE = ("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 2\r\n"
            + "Connection: close\r\n\r\n{}").getBytes(StandardCharsets.US_ASCII);

    /** Completes when a client has sent data. */
    final CompletableFuture<Void> accepted = new CompletableFuture<>();
    /** Completes when a connection has ended without data. */
    final CompletableFuture<Void> abandoned = new CompletableFuture<>();
    /** Completes when a client has ended a handshake with an alert. */
    final CompletableFuture<Void> alerted = new CompletableFuture<>();
    private final ServerSocket listener;
    private final SSLContext tls;
    private volatile boolean handshakesEnded;

    ProbeServer(Chain chain) {
        try {
            listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        tls = TrustedAuthorities.of(List.of()).context(SingleKeyManager.of(chain.presented()));
        Thread.startVirtualThread(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    String url() {
        return "https://localhost:" + port();
    }

    /** Closes further connections at once. The port stays bound, so that a client's retry cannot reach another probe. */
    void endHandshakes() {
        handshakesEnded = true;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                if (handshakesEnded) {
                    client.close();
                } else {
                    Thread.startVirtualThread(() -> serve(client));
                }
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void serve(Socket client) {
        try (client; SSLSocket secure = (SSLSocket) tls.getSocketFactory().createSocket(client, null, true)) {
            client.setTcpNoDelay(true);
            secure.setHandshakeApplicationProtocolSelector(
                    (socket, offered) -> offered.contains("http/1.1") ? "http/1.1" : offered.getFirst());
            InputStream input = secure.getInputStream();
            if (input.read() >= 0) {
                accepted.complete(null);
                input.read(new byte[1 << 14]);
                secure.getOutputStream().write(RESPONSE);
                input.readAllBytes();
            }
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("Received fatal alert")) {
                alerted.complete(null);
            }
        } finally {
            abandoned.complete(null);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
