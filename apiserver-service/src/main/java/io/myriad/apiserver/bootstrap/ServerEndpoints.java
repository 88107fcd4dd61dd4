package io.myriad.apiserver.bootstrap;

import java.time.Duration;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Reconciles the endpoints of the {@code kubernetes} Service with the API servers that hold a lease in the store.
 * Compatible with kube-apiserver's {@code --endpoint-reconciler-type=lease}, whose keys and intervals it uses.
 */
public final class ServerEndpoints implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ServerEndpoints.class);
    private static final long LEASE_SECONDS = 15;
    private static final String ACTION = "update the endpoints of the Service kubernetes";
    static final Duration RENEWAL = Duration.ofSeconds(10);

    private final ServerKeys leases;
    private final String address;
    private final boolean forwarded;
    private final KubernetesEndpoints endpoints;
    private final ObjectType endpointsType;
    private final ReconcileLoop loop = ReconcileLoop.every(RENEWAL, ACTION, this::renew);

    /**
     * @param root the prefix of all keys, with a trailing slash
     * @param address the advertise address, which must not be a loopback address
     * @param forwarded whether other servers may share the address, as behind a load balancer
     */
    public ServerEndpoints(KeyValueStore store, String root, String address, boolean forwarded, int port,
            Schema schema, ObjectLookup lookup, ObjectWriter writer) {
        this.leases = new ServerKeys(store, root + "masterleases/", address, LEASE_SECONDS);
        this.address = address;
        this.forwarded = forwarded;
        this.endpoints = new KubernetesEndpoints(address.indexOf(':') >= 0, port, lookup, writer);
        ObjectType type = schema.kind(new GroupVersionKind("", "v1", "Endpoints"));
        if (type == null) {
            throw new IllegalStateException("missing from the schema tables: Endpoints");
        }
        this.endpointsType = type;
    }

    /** Registers this server and keeps renewing its lease in the background. */
    public void start() {
        loop.start();
    }

    void renew() {
        ObjectNode lease = JsonNodes.FACTORY.objectNode();
        lease.putArray("subsets").addObject().putArray("addresses").addObject().put("ip", address);
        leases.renew(Envelope.wrap("v1", "Endpoints", ProtobufWriter.write(lease, endpointsType)));
        reconcile();
    }

    private void reconcile() {
        endpoints.reconcile(leases.all().keySet());
    }

    /** Removes this server's endpoint, unless other servers may share its address; then the lease is left to expire. */
    @Override
    public void close() {
        loop.close();
        if (forwarded) {
            return;
        }
        Isolated.run(log, ACTION, () -> {
            if (leases.remove()) {
                reconcile();
            }
        });
    }
}
