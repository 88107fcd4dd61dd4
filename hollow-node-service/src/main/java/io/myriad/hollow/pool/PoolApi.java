package io.myriad.hollow.pool;

import java.util.function.Consumer;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Selection;

/** The blocking requests of {@link PoolReconciler}. They throw StatusException or TransportException. */
public interface PoolApi {
    /** Lists objects page by page, so that they are never all in memory. */
    void list(ApiPath collection, Selection selection, Consumer<ApiObject> visitor);

    ObjectNode get(ApiPath object);

    void create(ApiPath collection, ObjectNode object);

    /** Applies a JSON merge patch, and returns the changed object. */
    ObjectNode patch(ApiPath object, ObjectNode patch);

    /** Creates or updates an object with server-side apply. */
    void apply(ApiPath object, String fieldManager, ObjectNode configuration);

    void delete(ApiPath object, DeleteOptions options);

    /** Returns the implementation that calls an API server. */
    static PoolApi of(ApiClient client) {
        return new PoolApi() {
            private static final int PAGE_OBJECTS = 1_000;

            @Override
            public void list(ApiPath collection, Selection selection, Consumer<ApiObject> visitor) {
                String next = "";
                do {
                    ListPage page = client.list(collection, selection, PAGE_OBJECTS, next);
                    page.items().forEach(visitor);
                    next = page.continueToken();
                } while (!next.isEmpty());
            }

            @Override
            public ObjectNode get(ApiPath object) {
                return client.get(object);
            }

            @Override
            public void create(ApiPath collection, ObjectNode object) {
                client.create(collection, object);
            }

            @Override
            public ObjectNode patch(ApiPath object, ObjectNode patch) {
                return client.patch(object, PatchType.MERGE, patch);
            }

            @Override
            public void apply(ApiPath object, String fieldManager, ObjectNode configuration) {
                client.apply(object, fieldManager, true, configuration);
            }

            @Override
            public void delete(ApiPath object, DeleteOptions options) {
                client.delete(object, options);
            }
        };
    }
}
