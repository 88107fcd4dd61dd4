package io.myriad.check.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.myriad.local.cluster.Cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The operator's HTTP proxy. It forwards nothing, and reports where the requests would have gone. */
final class RefusingProxy {
    private static final int REQUEST_LINE_BYTES = 1024;
    private static final int READ_TIMEOUT_MILLIS = 1000;
    private static final int BACKLOG = 128;
    private static final Pattern HOST = Pattern.compile("[A-Z]+ (?:https?://)?(?:[^/@ ]*@)?([^/? ]+)");
    private static final byte[] RESPONSE = "HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
            .getBytes(UTF_8);

    private RefusingProxy() {}

    /** Serves until this process ends, and returns the proxy's URL. */
    static String start(Consumer<String> hosts) throws IOException {
        ServerSocket listener = new ServerSocket(0, BACKLOG, InetAddress.ofLiteral(Cluster.ADDRESS));
        Thread.ofPlatform().daemon().name("proxy").start(() -> {
            while (!listener.isClosed()) {
                refuseNext(listener, hosts);
            }
        });
        return "http://" + Cluster.ADDRESS + ":" + listener.getLocalPort();
    }

    private static void refuseNext(ServerSocket listener, Consumer<String> hosts) {
        try (Socket client = listener.accept()) {
            client.setSoTimeout(READ_TIMEOUT_MILLIS);
            byte[] request = new byte[REQUEST_LINE_BYTES];
            int length = client.getInputStream().read(request);
            Matcher host = HOST.matcher(new String(request, 0, Math.max(0, length), UTF_8));
            if (host.lookingAt()) {
                hosts.accept(host.group(1));
            }
            client.getOutputStream().write(RESPONSE);
        } catch (IOException e) {
            // The client has given up, which is as good as a refusal.
        }
    }
}
