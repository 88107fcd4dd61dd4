package io.myriad.testserver;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.local.cluster.Cluster;
import io.myriad.terminal.UserError;

/** Terminates TLS, which Kubernetes requires of webhooks, for a plain HTTP server on the loopback interface. */
final class TlsRelay implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TlsRelay.class);
    private static final int MAX_CONNECTIONS = 256;
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral(Cluster.ADDRESS);

    private final ServerSocket listener;
    private final int targetPort;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    private TlsRelay(ServerSocket listener, int targetPort) {
        this.listener = listener;
        this.targetPort = targetPort;
    }

    static TlsRelay open(SSLContext tls, int targetPort) throws IOException {
        try {
            new Socket(LOOPBACK, targetPort).close();
        } catch (IOException e) {
            throw new UserError("nothing listens on " + Cluster.ADDRESS + ":" + targetPort
                    + "; start the HTTP server of the webhooks first", e);
        }
        TlsRelay relay = new TlsRelay(tls.getServerSocketFactory().createServerSocket(0, MAX_CONNECTIONS, LOOPBACK),
                targetPort);
        Thread.startVirtualThread(relay::accept);
        return relay;
    }

    String url() {
        return "https://" + Cluster.ADDRESS + ":" + listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                if (connections.size() < MAX_CONNECTIONS) {
                    connections.add(client);
                    Thread.startVirtualThread(() -> relay(client));
                } else {
                    client.close();
                }
            }
        } catch (IOException e) {
            log.debug("Stopped relaying to port {}", targetPort, e);
        }
    }

    private void relay(Socket client) {
        try (client; Socket target = new Socket(LOOPBACK, targetPort)) {
            Thread.startVirtualThread(() -> copy(client, target));
            copy(target, client);
        } catch (IOException e) {
            log.warn("Failed to reach the webhooks on port {}: {}", targetPort, e.getMessage());
        } finally {
            connections.remove(client);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            log.debug("Webhook connection closed", e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket connection : connections) {
            connection.close();
        }
    }
}
