package io.myriad.control.election;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;

/**
 * A lock backed by a Lease object. Fields written by other clients are preserved. Requires the verbs get, create and
 * update.
 */
public final class ApiLeaseStore implements LeaseStore {
    private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'")
            .withZone(ZoneOffset.UTC);

    /** Annotation with {@link LeaseRecord#written} as JSON. */
    private static final String WRITTEN = "myriad.io/written";

    private final ApiClient client;
    private final ApiPath path;
    private @Nullable ObjectNode last;

    /**
     * @param client a dedicated client with a short timeout, so that renewals never queue behind other requests
     * @param namespace the Lease's namespace
     * @param name the Lease's name
     */
    public ApiLeaseStore(ApiClient client, String namespace, String name) {
        this.client = client;
        this.path = ApiPath.of(Resources.LEASES).in(namespace).named(name);
    }

    @Override
    public @Nullable LeaseRecord get(long timeoutMillis) {
        try {
            return keep(client.send(ApiRequest.of("GET", path.text()).withTimeoutMillis(timeoutMillis)).tree());
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }

    @Override
    public LeaseRecord create(LeaseRecord record, long timeoutMillis) {
        ObjectNode lease = JsonNodes.FACTORY.objectNode().put("apiVersion", "coordination.k8s.io/v1")
                .put("kind", "Lease");
        lease.putObject("metadata").put("namespace", path.namespace()).put("name", path.name());
        return write("POST", path.named("").text(), fill(lease, record), timeoutMillis);
    }

    @Override
    public LeaseRecord update(LeaseRecord record, long timeoutMillis) {
        ObjectNode known = last;
        ObjectNode lease = known == null
                ? JsonNodes.FACTORY.objectNode().put("apiVersion", "coordination.k8s.io/v1").put("kind", "Lease")
                : known.deepCopy();
        lease.withObject("metadata").put("namespace", path.namespace()).put("name", path.name()).put("resourceVersion",
                record.resourceVersion());
        return write("PUT", path.text(), fill(lease, record), timeoutMillis);
    }

    private LeaseRecord write(String method, String text, ObjectNode lease, long timeoutMillis) {
        return keep(client.send(ApiRequest.of(method, text)
                .withBody(ApiRequest.JSON, lease.toString().getBytes(StandardCharsets.UTF_8))
                .withTimeoutMillis(timeoutMillis)).tree());
    }

    private LeaseRecord keep(ObjectNode lease) {
        last = lease;
        return read(lease);
    }

    /** Reads the leader election record from a Lease. */
    static LeaseRecord read(ObjectNode lease) {
        JsonNode spec = lease.path("spec");
        return new LeaseRecord(spec.path("holderIdentity").asString(""), spec.path("leaseDurationSeconds").asInt(0),
                time(spec.path("acquireTime")), time(spec.path("renewTime")), spec.path("leaseTransitions").asInt(0),
                written(lease),
                lease.path("metadata").path("resourceVersion").asString(""));
    }

    static ObjectNode fill(ObjectNode lease, LeaseRecord record) {
        ObjectNode spec = lease.withObject("spec");
        spec.put("holderIdentity", record.holder()).put("leaseDurationSeconds", record.durationSeconds())
                .put("leaseTransitions", record.transitions());
        if (record.acquireTime() != null) {
            spec.put("acquireTime", MICRO_TIME.format(record.acquireTime()));
        }
        if (record.renewTime() != null) {
            spec.put("renewTime", MICRO_TIME.format(record.renewTime()));
        }
        ObjectNode metadata = lease.withObject("metadata");
        if (!record.written().isEmpty()) {
            ObjectNode written = JsonNodes.FACTORY.objectNode();
            record.written().forEach(written::put);
            metadata.withObject("annotations").put(WRITTEN, written.toString());
        } else if (metadata.get("annotations") instanceof ObjectNode annotations) {
            annotations.remove(WRITTEN);
        }
        return lease;
    }

    private static Map<String, Long> written(ObjectNode lease) {
        Map<String, Long> versions = new HashMap<>();
        try {
            JsonMapper.shared().readTree(lease.path("metadata").path("annotations").path(WRITTEN).asString("{}"))
                    .forEachEntry((resource, version) -> versions.put(resource, version.asLong(0)));
        } catch (JacksonException e) {
            return Map.of(); // malformed, probably edited by hand
        }
        return versions;
    }

    private static @Nullable Instant time(JsonNode node) {
        try {
            return node.isString() ? Instant.parse(node.asString()) : null;
        } catch (DateTimeException e) {
            return null; // the timestamp is only informational
        }
    }
}
