package io.myriad.apiserver.bootstrap;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Keeps the endpoints of the {@code kubernetes} Service at the IPv4 addresses of a DNS name, such as a load balancer's.
 * They stay as they are while the name does not resolve.
 */
public final class NamedEndpoints implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NamedEndpoints.class);

    private final String name;
    private final KubernetesEndpoints endpoints;
    private final ReconcileLoop loop = ReconcileLoop.every(ServerEndpoints.RENEWAL,
            "publish the addresses of --advertise-host", () -> publish(resolve()));

    public NamedEndpoints(String name, int port, ObjectLookup lookup, ObjectWriter writer) {
        this.name = name;
        this.endpoints = new KubernetesEndpoints(false, port, lookup, writer);
    }

    /** Resolves the name periodically in the background. */
    public void start() {
        loop.start();
    }

    private List<InetAddress> resolve() {
        try {
            return List.of(InetAddress.getAllByName(name));
        } catch (UnknownHostException e) {
            log.warn("Failed to resolve --advertise-host: {}", e.getMessage());
            return List.of();
        }
    }

    void publish(List<InetAddress> resolved) {
        List<String> addresses = resolved.stream()
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .map(InetAddress::getHostAddress).sorted().toList();
        if (!addresses.isEmpty()) {
            endpoints.reconcile(addresses);
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
