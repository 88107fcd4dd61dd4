package io.myriad.control.client;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.output.Omission;
import io.myriad.api.schema.Schema;

/**
 * A client of the Kubernetes API over HTTP/2 and TLS. Thread-safe; one per identity and process is enough.
 *
 * <p>Operations are available as blocking calls, for virtual threads, and as futures ({@link #sendAsync}). They throw
 * {@link StatusException} if a server rejected the request and {@link TransportException} if none responded. Requests
 * rejected because of load are retried, at another server if there is one; see {@link ClientOptions}.
 *
 * <p>{@link #fenced} returns a client for leaders: its writes must pass a {@link WriteFence}, so that a process that
 * lost its lease without noticing writes nothing.
 */
public final class ApiClient implements AutoCloseable {

    /** The status codes with which an API server or a proxy reports that it lost track of a write. */
    private static final Set<Integer> UNKNOWN_OUTCOMES = Set.of(500, 502, 504);
    private static final String PARTIAL = ";as=PartialObjectMetadata;g=meta.k8s.io;v=v1";
    private static final String PARTIAL_LIST = ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";

    private final Transport transport;
    private final @Nullable WriteFence fence;

    private ApiClient(Transport transport, @Nullable WriteFence fence) {
        this.transport = transport;
        this.fence = fence;
    }

    /** Creates a client. It connects on the first request. */
    public static ApiClient create(ClientOptions options, MeterRegistry registry) {
        return new ApiClient(new Transport(options, registry, System::nanoTime,
                () -> ThreadLocalRandom.current().nextLong()), null);
    }

    /** Returns a view of this client whose writes must pass the fence. Closing the view has no effect. */
    public ApiClient fenced(WriteFence newFence) {
        return new ApiClient(transport, newFence);
    }

    /** Returns the configured API servers. */
    public List<URI> servers() {
        return transport.options().servers();
    }

    // ---- requests

    /**
     * Sends a raw request. The future fails with {@link StatusException} or {@link TransportException}; cancelling it
     * aborts the request. Continuations run on virtual threads and may block.
     */
    public CompletableFuture<ApiResponse> sendAsync(ApiRequest request) {
        WriteFence gate = request.method().equals("GET") ? null : fence;
        return gate == null ? exchange(request) : sendAsync(request, gate, response -> {});
    }

    private CompletableFuture<ApiResponse> exchange(ApiRequest request) {
        return new Exchange(transport, request, () -> true).start();
    }

    private CompletableFuture<ApiResponse> sendAsync(ApiRequest request, WriteFence gate,
            Consumer<ApiResponse> succeeded) {
        return gate.pass(() -> new Exchange(transport, request, gate::admits).start(), succeeded);
    }

    /** Sends a request and blocks for the response. */
    public ApiResponse send(ApiRequest request) {
        return await(sendAsync(request));
    }

    /** Gets a path without keeping the response body, which may be larger than the heap. Returns its size in bytes. */
    public long getAndDiscard(String path, String accept) {
        AtomicLong bytes = new AtomicLong();
        await(new Exchange(transport, ApiRequest.of("GET", path).withAccept(accept), () -> true,
                () -> new DiscardingReceiver(bytes)).start());
        return bytes.get();
    }

    /** Reads a page of a list without decoding its items, and returns the token of the next page, or the empty string. */
    public String skipPage(ApiRequest list) {
        return ListPage
                .continueTokenOf(await(new Exchange(transport, list, () -> true, ListPage.HeadReceiver::new).start()));
    }

    /** Waits for a future of this client and rethrows its failure. */
    public static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            future.cancel(true);
            Thread.currentThread().interrupt();
            throw new TransportException("interrupted", true, null);
        } catch (CancellationException e) {
            throw new TransportException("cancelled", true, null);
        } catch (ExecutionException e) {
            Throwable cause = Futures.unwrap(e.getCause());
            if (cause instanceof StatusException || cause instanceof TransportException) {
                throw (RuntimeException) cause;
            }
            if (cause instanceof CancellationException) { // the underlying request was cancelled
                throw new TransportException("cancelled", true, null);
            }
            throw new IllegalStateException(cause);
        }
    }

    // ---- objects

    public ObjectNode get(ApiPath path) {
        return send(ApiRequest.of("GET", path.text()).withAccept(accept(path, ""))).tree();
    }

    /** Whether a write that failed in this way may have been applied nevertheless, or may still be. */
    public static boolean mayBeApplied(@Nullable Throwable failure) {
        return switch (failure) {
            case CancellationException _ -> true;
            case TransportException broken -> broken.mayHaveBeenSent();
            case StatusException failed -> UNKNOWN_OUTCOMES.contains(failed.status().code());
            case null, default -> false;
        };
    }

    /** Gets an object, or returns null if it does not exist. */
    public @Nullable ObjectNode find(ApiPath path) {
        try {
            return get(path);
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }

    /** Creates an object in the collection {@code path}, and returns the stored object. */
    public ObjectNode create(ApiPath path, ObjectNode object) {
        return await(createAsync(path, object));
    }

    public CompletableFuture<ObjectNode> createAsync(ApiPath path, ObjectNode object) {
        return write("POST", path, ApiRequest.JSON, object);
    }

    /** Returns a function that creates the object each time it is called. The object is encoded only once. */
    public Supplier<CompletableFuture<ObjectNode>> creation(ApiPath path, ObjectNode object) {
        byte[] body = Json.write(object);
        return () -> write("POST", path, ApiRequest.JSON, body);
    }

    /** Updates an object. If its {@code metadata.resourceVersion} is set, a concurrent change causes a conflict. */
    public ObjectNode update(ApiPath path, ObjectNode object) {
        return await(updateAsync(path, object));
    }

    public CompletableFuture<ObjectNode> updateAsync(ApiPath path, ObjectNode object) {
        return write("PUT", path, ApiRequest.JSON, object);
    }

    /** Patches the object. */
    public ObjectNode patch(ApiPath path, PatchType type, JsonNode patch) {
        return await(patchAsync(path, type, patch));
    }

    public CompletableFuture<ObjectNode> patchAsync(ApiPath path, PatchType type, JsonNode patch) {
        return write("PATCH", path, type.mediaType(), patch);
    }

    private CompletableFuture<ObjectNode> write(String method, ApiPath path, String contentType, JsonNode body) {
        return write(method, path, contentType, Json.write(body));
    }

    private CompletableFuture<ObjectNode> write(String method, ApiPath path, String contentType, byte[] body) {
        ApiRequest request = ApiRequest.of(method, path.text()).withBody(contentType, body)
                .withAccept(accept(path, ""));
        WriteFence gate = fence;
        return (gate == null || method.equals("DELETE")
                ? sendAsync(request)
                : sendAsync(request, gate, response -> gate.wrote(path.resource().groupResource(),
                        response.object().resourceVersion())))
                .thenApply(ApiResponse::tree);
    }

    /** Performs a server-side apply as the given field manager. {@code force} takes ownership of conflicting fields. */
    public ObjectNode apply(ApiPath path, String fieldManager, boolean force, ObjectNode object) {
        return send(ApiRequest.of("PATCH", path.text())
                .withQuery(ApiRequest.query(Map.of("fieldManager", fieldManager, "force", Boolean.toString(force))))
                .withBody(PatchType.APPLY.mediaType(), Json.write(object))).tree();
    }

    /** Deletes an object. Returns the server's response: the terminating object or a Status. */
    public ObjectNode delete(ApiPath path, DeleteOptions options) {
        return await(deleteAsync(path, options));
    }

    public CompletableFuture<ObjectNode> deleteAsync(ApiPath path, DeleteOptions options) {
        return write("DELETE", path, ApiRequest.JSON, options.body());
    }

    // ---- collections

    /**
     * Requests one page of a consistent list.
     *
     * @param limit the maximum number of items, or 0 for all
     * @param continueToken the token from the previous page, or empty
     */
    public CompletableFuture<ListPage> listAsync(ApiPath path, Selection selection, int limit, String continueToken) {
        Map<String, String> query = query(selection);
        query.put("limit", limit == 0 ? "" : Integer.toString(limit));
        query.put("continue", continueToken);
        return sendAsync(ApiRequest.of("GET", path.text()).withQuery(ApiRequest.query(query))
                .withAccept(accept(path, selection.metadataOnly() ? PARTIAL_LIST : "")))
                .thenApply(ListPage::of);
    }

    /** Returns one page of a consistent list. */
    public ListPage list(ApiPath path, Selection selection, int limit, String continueToken) {
        return await(listAsync(path, selection, limit, continueToken));
    }

    /**
     * Starts a watch on a collection and returns immediately. Events and errors go to the listener. The watch is not
     * retried; the caller decides what to do when it ends.
     */
    public Watch watch(ApiPath path, Selection selection, WatchOptions options, WatchListener listener) {
        Map<String, String> query = query(selection);
        query.put("watch", "true");
        query.put("allowWatchBookmarks", "true");
        query.put("resourceVersion", options.resourceVersion());
        if (options.sendInitialEvents()) {
            query.put("sendInitialEvents", "true");
            query.put("resourceVersionMatch", "NotOlderThan");
        }
        query.put("timeoutSeconds", options.timeoutSeconds() == 0 ? "" : Integer.toString(options.timeoutSeconds()));
        return watch(ApiRequest.of("GET", path.text()).withQuery(ApiRequest.query(query))
                .withAccept(accept(path, selection.metadataOnly() ? PARTIAL : "")), listener);
    }

    /** Starts a watch whose request the caller has built, for example to choose its encoding. */
    public Watch watch(ApiRequest request, WatchListener listener) {
        return transport.watch(request, listener);
    }

    /**
     * Returns the Accept header: protobuf for built-in types, which is much cheaper for both sides, and JSON for custom
     * resources.
     */
    private String accept(ApiPath path, String parameters) {
        boolean builtin = Schema.builtin().resource(path.resource()) != null;
        Omission unread = transport.options().route().isComponent() ? Omission.MANAGED_FIELDS : Omission.NOTHING;
        return builtin
                ? ApiRequest.PROTOBUF + parameters + unread.parameter() + "," + ApiRequest.JSON + parameters
                : ApiRequest.JSON + parameters;
    }

    private static Map<String, String> query(Selection selection) {
        Map<String, String> query = new LinkedHashMap<>();
        query.put("labelSelector", selection.labelSelector());
        query.put("fieldSelector", selection.fieldSelector());
        return query;
    }

    @Override
    public void close() {
        if (fence == null) {
            transport.close();
        }
    }
}
