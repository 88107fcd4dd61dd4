package io.myriad.bench;

import java.util.OptionalLong;

import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.TransportException;

/** Counts objects from the first page of their lists. A count is empty if the server does not report it. */
public final class ObjectCount {
    /** This group serves the objects of the core group's Events once more. */
    private static final String EVENTS_GROUP = "events.k8s.io";

    private ObjectCount() {}

    /**
     * Returns the number of objects of all resources that can be watched, which are the stored ones.
     *
     * @throws StatusException if the server rejects a list
     * @throws TransportException if it does not answer
     */
    public static OptionalLong ofCluster(ApiClient client) {
        long total = 0;
        for (Discovery.ApiResource resource : new Discovery(client, System::nanoTime).known().preferred()) {
            GroupVersionResource name = resource.name();
            if (resource.verbs().contains("watch") && !name.group().equals(EVENTS_GROUP)) {
                OptionalLong count = of(firstPage(client, ApiPath.of(name)));
                if (count.isEmpty()) {
                    return count;
                }
                total += count.getAsLong();
            }
        }
        return OptionalLong.of(total);
    }

    private static JsonNode firstPage(ApiClient client, ApiPath collection) {
        ApiRequest request = ApiRequest.of("GET", collection.text()).withQuery("limit=1").withAccept(ApiRequest.JSON);
        return client.send(request).tree();
    }

    /** Returns the size of a collection; empty also if its list fails. */
    public static OptionalLong of(ApiClient client, ApiPath collection) {
        try {
            return of(firstPage(client, collection));
        } catch (StatusException | TransportException _) {
            return OptionalLong.empty(); // An overloaded server must not cost the other figures.
        }
    }

    /** Returns the size of the collection whose list begins with this page. */
    public static OptionalLong of(JsonNode page) {
        JsonNode metadata = page.path("metadata");
        return metadata.has("remainingItemCount") || metadata.path("continue").asString("").isEmpty()
                ? OptionalLong.of(page.path("items").size() + metadata.path("remainingItemCount").asLong(0))
                : OptionalLong.empty();
    }
}
