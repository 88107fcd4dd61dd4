package io.myriad.control.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;

/** A cache of the API server's resources. Thread-safe. */
public final class Discovery {
    private static final String ACCEPT = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,"
            + ApiRequest.JSON;
    /** How long a kind that was not served is cached as unknown. */
    private static final long UNKNOWN_KIND_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * A served API resource.
     *
     * @param name its group, version and plural name
     * @param kind the kind of its objects
     * @param namespaced whether its objects are namespaced
     * @param verbs the supported verbs
     */
    public record ApiResource(GroupVersionResource name, GroupVersionKind kind, boolean namespaced,
            Set<String> verbs) {}

    /** The result of one discovery. */
    public static final class Snapshot {
        private final List<ApiResource> preferred;
        private final Map<GroupVersionKind, ApiResource> byKind;
        private final List<String> missing;
        private final long startedNanos;

        private Snapshot(List<ApiResource> preferred, Map<GroupVersionKind, ApiResource> byKind, List<String> missing,
                long startedNanos) {
            this.preferred = List.copyOf(preferred);
            this.byKind = Map.copyOf(byKind);
            this.missing = List.copyOf(missing);
            this.startedNanos = startedNanos;
        }

        /** Returns each resource once, in its group's preferred version. */
        public List<ApiResource> preferred() {
            return preferred;
        }

        /** Returns the resource of a kind in exactly this version, or null. */
        public @Nullable ApiResource kind(GroupVersionKind kind) {
            return byKind.get(kind);
        }

        /** Returns the kind of a resource in exactly this version, or null. */
        public @Nullable GroupVersionKind kindOf(GroupVersionResource name) {
            return byKind.values().stream().filter(resource -> resource.name().equals(name)).map(ApiResource::kind)
                    .findAny().orElse(null);
        }

        /** Returns the group versions whose discovery failed because an extension API server is unavailable. */
        public List<String> missing() {
            return missing;
        }

        /** Returns when this discovery started. It includes every resource that was served at that time. */
        public long startedNanos() {
            return startedNanos;
        }
    }

    private final ApiClient client;
    private final LongSupplier nanoTime;
    private @Nullable Snapshot last;

    public Discovery(ApiClient client, LongSupplier nanoTime) {
        this.client = client;
        this.nanoTime = nanoTime;
    }

    /** Returns a snapshot no older than {@code sinceNanos}, refreshing the cache only if necessary. */
    public synchronized Snapshot since(long sinceNanos) {
        Snapshot known = last;
        if (known != null && known.startedNanos - sinceNanos >= 0) {
            return known;
        }
        long started = nanoTime.getAsLong();
        Collector collector = new Collector();
        for (String path : List.of("/api", "/apis")) {
            ObjectNode response = client.send(ApiRequest.of("GET", path).withAccept(ACCEPT)).tree();
            collector.read(response.has("items") ? response : LegacyDiscovery.aggregate(client, response));
        }
        Snapshot found = new Snapshot(collector.preferred, collector.byKind, collector.missing, started);
        last = found;
        return found;
    }

    /** Returns the resource of a kind, or null. An unknown kind refreshes the cache unless it is recent. */
    public @Nullable ApiResource find(GroupVersionKind kind) {
        ApiResource known = known().kind(kind);
        return known != null ? known : since(nanoTime.getAsLong() - UNKNOWN_KIND_NANOS).kind(kind);
    }

    /** Returns the cached snapshot regardless of its age, running discovery only on the first call. */
    public synchronized Snapshot known() {
        Snapshot known = last;
        return known != null ? known : since(nanoTime.getAsLong());
    }

    private static final class Collector {
        final List<ApiResource> preferred = new ArrayList<>();
        final Map<GroupVersionKind, ApiResource> byKind = new HashMap<>();
        final List<String> missing = new ArrayList<>();

        void read(ObjectNode list) {
            for (JsonNode group : list.path("items")) {
                String name = group.path("metadata").path("name").asString("");
                Set<String> seen = new HashSet<>();
                for (JsonNode version : group.path("versions")) { // the preferred version comes first
                    String versionName = version.path("version").asString("");
                    if (version.path("freshness").asString("").equals("Stale")) {
                        missing.add(name + "/" + versionName);
                    }
                    for (JsonNode resource : version.path("resources")) {
                        ApiResource found = resource(name, versionName, resource);
                        byKind.putIfAbsent(found.kind, found);
                        if (seen.add(found.name.resource())) {
                            preferred.add(found);
                        }
                    }
                }
            }
        }

        private static ApiResource resource(String group, String version, JsonNode resource) {
            JsonNode kind = resource.path("responseKind");
            String kindGroup = kind.path("group").asString("");
            String kindVersion = kind.path("version").asString("");
            boolean own = kindVersion.isEmpty();
            Set<String> verbs = new HashSet<>();
            resource.path("verbs").forEach(verb -> verbs.add(verb.asString("")));
            return new ApiResource(
                    new GroupVersionResource(group, version, resource.path("resource").asString("")),
                    new GroupVersionKind(own ? group : kindGroup, own ? version : kindVersion,
                            kind.path("kind").asString("")),
                    resource.path("scope").asString("").equals("Namespaced"), Set.copyOf(verbs));
        }
    }
}
