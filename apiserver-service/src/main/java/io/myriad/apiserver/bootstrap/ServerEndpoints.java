package io.myriad.apiserver.bootstrap;

import java.util.Collection;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.ServerKeys;

/**
 * Reconciles the endpoints of the {@code kubernetes} Service with the API servers that hold a lease in the store.
 * Compatible with kube-apiserver's {@code --endpoint-reconciler-type=lease}, whose keys and intervals it uses.
 */
public final class ServerEndpoints implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ServerEndpoints.class);
    private static final GroupVersionResource ENDPOINTS = new GroupVersionResource("", "v1", "endpoints");
    private static final GroupVersionResource SLICES = new GroupVersionResource("discovery.k8s.io", "v1",
            "endpointslices");
    private static final String NAMESPACE = "default";
    private static final String NAME = "kubernetes";
    private static final long LEASE_SECONDS = 15;
    private static final long RENEWAL_SECONDS = 10;

    private final ServerKeys leases;
    private final String address;
    private final boolean forwarded;
    private final int port;
    private final ObjectLookup lookup;
    private final ObjectWriter writer;
    private final ObjectType endpointsType;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("server-endpoints").factory());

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
        this.port = port;
        this.lookup = lookup;
        this.writer = writer;
        ObjectType type = schema.kind(new GroupVersionKind("", "v1", "Endpoints"));
        if (type == null) {
            throw new IllegalStateException("missing from the schema tables: Endpoints");
        }
        this.endpointsType = type;
    }

    /** Registers this server and keeps renewing its lease in the background. */
    public void start() {
        timer.scheduleWithFixedDelay(() -> attempt(this::renew), 0, RENEWAL_SECONDS, TimeUnit.SECONDS);
    }

    private static void attempt(Isolated.Step step) {
        Isolated.run(log, "update the endpoints of service \"kubernetes\"", step);
    }

    void renew() {
        ObjectNode lease = JsonNodeFactory.instance.objectNode();
        lease.putArray("subsets").addObject().putArray("addresses").addObject().put("ip", address);
        leases.renew(Envelope.wrap("v1", "Endpoints", ProtobufWriter.write(lease, endpointsType)));
        reconcile();
    }

    private void reconcile() {
        Collection<String> servers = leases.all().keySet();
        write(ENDPOINTS, endpoints(servers), "subsets");
        write(SLICES, slice(servers), "endpoints");
    }

    private void write(GroupVersionResource resource, ObjectNode wanted, String content) {
        @Nullable
        ObjectNode existing = lookup.current(resource, NAMESPACE, NAME);
        if (existing == null) {
            writer.create(resource, NAMESPACE, wanted);
        } else if (!existing.path(content).equals(wanted.path(content))
                || !existing.path("ports").equals(wanted.path("ports"))) {
            wanted.withObjectProperty("metadata").set("resourceVersion",
                    existing.path("metadata").path("resourceVersion"));
            writer.update(resource, NAMESPACE, wanted);
        }
    }

    private static ObjectNode named(String apiVersion, String kind, String label, String value) {
        ObjectNode object = JsonNodeFactory.instance.objectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", NAME).put("namespace", NAMESPACE).putObject("labels").put(label,
                value);
        return object;
    }

    private ObjectNode endpoints(Collection<String> servers) {
        ObjectNode object = named("v1", "Endpoints", "endpointslice.kubernetes.io/skip-mirror", "true");
        if (!servers.isEmpty()) {
            ObjectNode subset = object.putArray("subsets").addObject();
            var addresses = subset.putArray("addresses");
            servers.forEach(server -> addresses.addObject().put("ip", server));
            subset.putArray("ports").addObject().put("name", "https").put("port", port).put("protocol", "TCP");
        }
        return object;
    }

    private ObjectNode slice(Collection<String> servers) {
        ObjectNode object = named("discovery.k8s.io/v1", "EndpointSlice", "kubernetes.io/service-name", NAME);
        object.put("addressType", address.indexOf(':') >= 0 ? "IPv6" : "IPv4");
        var endpoints = object.putArray("endpoints");
        for (String server : servers) {
            ObjectNode endpoint = endpoints.addObject();
            endpoint.putArray("addresses").add(server);
            endpoint.putObject("conditions").put("ready", true);
        }
        object.putArray("ports").addObject().put("name", "https").put("port", port).put("protocol", "TCP");
        return object;
    }

    /** Removes this server's endpoint, unless other servers may share its address; then the lease is left to expire. */
    @Override
    public void close() {
        timer.shutdownNow();
        if (forwarded) {
            return;
        }
        attempt(() -> {
            if (leases.remove()) {
                reconcile();
            }
        });
    }
}
