package io.myriad.apiserver;

import java.net.InetAddress;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import io.myriad.api.schema.Schema;
import io.myriad.api.value.IpAddresses;
import io.myriad.apiserver.balance.ConnectionBalancer;
import io.myriad.apiserver.bootstrap.NamedEndpoints;
import io.myriad.apiserver.bootstrap.ServerEndpoints;
import io.myriad.apiserver.http.ApiServer;
import io.myriad.apiserver.registry.RegistryWriter;
import io.myriad.apiserver.storage.EtcdStore;
import io.myriad.apiserver.storage.ObjectLookup;

/** Announces this server to the other API servers, and in the endpoints of the {@code kubernetes} Service. */
@Component
final class ServerAdvertisement {
    private final ApiserverOptions options;
    private final EtcdStore store;
    private final ObjectLookup lookup;
    private final RegistryWriter writer;
    private final RunningParts announcements = new RunningParts();
    private @Nullable ConnectionBalancer balance;

    ServerAdvertisement(ApiserverOptions options, Stores stores, ObjectLookup lookup, RegistryWriter writer) {
        this.options = options;
        this.store = stores.main();
        this.lookup = lookup;
        this.writer = writer;
    }

    /** Returns a check of whether other API servers are serving. */
    BooleanSupplier join() {
        ConnectionBalancer joined = announcements
                .add(new ConnectionBalancer(store, options.store().prefix() + "/", UUID.randomUUID().toString()));
        balance = joined;
        return () -> !joined.isAlone();
    }

    /** Starts balancing connections, and publishes the address unless it is reachable only from this machine. */
    void publish(ApiServer server) {
        Objects.requireNonNull(balance).start(server.connections());
        InetAddress address = options.serving().advertiseAddress();
        int port = options.serving().advertisePort();
        if (options.api().endpointReconciler() != ApiserverOptions.EndpointReconciler.LEASE) {
            return;
        }
        String host = options.serving().advertiseHost();
        if (!host.isEmpty()) {
            announcements.add(new NamedEndpoints(host, port == 0 ? server.port() : port, lookup, writer)).start();
        } else if (!address.isLoopbackAddress() && !address.isAnyLocalAddress()) {
            announcements.add(new ServerEndpoints(store, options.store().prefix() + "/",
                    IpAddresses.format(address), HostAddress.isForwarded(address),
                    port == 0 ? server.port() : port, Schema.builtin(), lookup, writer)).start();
        }
    }

    /** Ends the announcements; called before the server stops serving. */
    void withdraw() {
        announcements.close();
    }
}
