package io.myriad.apiserver.proxy;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A blocking connection to a backend. {@link #close} may be called from any thread, and never blocks. */
final class BackendConnection implements AutoCloseable {
    /** Generous, because many concurrent handshakes can be slow on a loaded machine. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

    /** The JDK sends a host name in the handshake only if it has a dot. */
    private static final Pattern SINGLE_LABEL = Pattern.compile("[a-zA-Z]([-a-zA-Z0-9]{0,61}[a-zA-Z0-9])?");

    private final Backend backend;
    private final Socket tcp = new ReadableSocket();
    private Socket socket = tcp;

    /**
     * A socket that discards writes after the backend has closed the connection; the reader detects the close. An
     * exception would make the TLS layer discard the unread end of the response.
     */
    private static final class ReadableSocket extends Socket {
        ReadableSocket() {
            super(Proxy.NO_PROXY);
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    try {
                        out.write(bytes, offset, length);
                    } catch (IOException e) {
                        if (isClosed()) {
                            throw e;
                        }
                    }
                }
            };
        }
    }

    BackendConnection(Backend backend) {
        this.backend = backend;
    }

    Backend backend() {
        return backend;
    }

    void connect() throws IOException {
        tcp.connect(backend.address(), millis(backend.connectTimeout()));
        tcp.setTcpNoDelay(true);
        tcp.setKeepAlive(true);
        SSLContext tls = backend.tls();
        if (tls != null) {
            SSLSocket secure = (SSLSocket) tls.getSocketFactory().createSocket(tcp, backend.host(),
                    backend.address().getPort(), true);
            if (SINGLE_LABEL.matcher(backend.host()).matches()) {
                SSLParameters parameters = secure.getSSLParameters();
                parameters.setServerNames(List.of(new SNIHostName(backend.host())));
                secure.setSSLParameters(parameters);
            }
            secure.setSoTimeout(millis(HANDSHAKE_TIMEOUT));
            secure.startHandshake();
            socket = secure;
        }
    }

    /** Whether an idle connection is usable: the backend has neither closed it nor sent anything. */
    boolean isIdle() {
        try {
            input(Duration.ofMillis(1)).read();
            return false;
        } catch (SocketTimeoutException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** @param timeout the timeout of each read; zero for none */
    InputStream input(Duration timeout) throws IOException {
        socket.setSoTimeout(millis(timeout));
        return socket.getInputStream();
    }

    OutputStream output() throws IOException {
        return socket.getOutputStream();
    }

    private static int millis(Duration duration) {
        return Math.clamp(duration.toMillis(), 0, Integer.MAX_VALUE);
    }

    /** Closes the TCP connection. Closing the TLS layer would wait for a write that is blocked. */
    @Override
    public void close() {
        try {
            tcp.close();
        } catch (IOException e) {
            // The socket is closed either way.
        }
    }
}
