package io.myriad.bench.matrix;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.patch.MergePatch;
import io.myriad.api.tree.JsonNodes;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.PatchType;

/** Turns a cell into requests. */
final class Operations {

    static final String MANAGER = "matrix";
    /** The number of values of the label {@link Copies#GROUP}, except where groups are deleted. */
    static final int GROUPS = 20;
    /** The number of objects that one request of the verb {@code deletecollection} removes. */
    static final int COLLECTION = 10;
    /** The number of objects that updates and patches change in turn. Each belongs to one client. */
    private static final int CHANGED = 4 * Operation.CLIENTS;

    private final Cell cell;
    private final ApiClient client;
    private final AtomicLong changes = new AtomicLong();

    Operations(Cell cell, ApiClient client) {
        this.cell = cell;
        this.client = client;
    }

    /** Returns a get of the cell's path. */
    Operation ofPath() {
        return _ -> client.getAndDiscard(cell.path(), cell.accept());
    }

    /** Returns a get or a list of copies that exist. */
    Operation read(Copies copies, int count) {
        return cell.verb() == Cell.Verb.GET
                ? number -> client.getAndDiscard(copies.path(number % count).text(), cell.accept())
                : _ -> list(copies);
    }

    private void list(Copies copies) {
        String token = "";
        do {
            ApiRequest page = ApiRequest.of("GET", copies.collection().text()).withAccept(cell.accept())
                    .withQuery(ApiRequest.query(Map.of("labelSelector",
                            copies.selector(cell.selection().labelSelector()), "fieldSelector",
                            cell.selection().fieldSelector(), "limit",
                            cell.limit() == 0 ? "" : Integer.toString(cell.limit()), "continue", token)));
            // kube-apiserver writes the metadata of a list of custom resources after its items.
            token = cell.sample().definition().isPresent() && cell.format() == Cell.Format.JSON
                    ? client.send(page).tree().at("/metadata/continue").asString("")
                    : client.skipPage(page);
        } while (!token.isEmpty());
    }

    /** Returns a write of copies, of which none exists yet. */
    Operation write(Copies copies) throws InterruptedException {
        return switch (cell.verb()) {
            case CREATE -> creation(copies);
            case DELETE -> deletion(copies, 1, number -> Copies.deletion(copies.path(number)));
            case DELETECOLLECTION -> deletion(copies, COLLECTION, number -> Copies.deletion(copies.collection())
                    .withQuery(
                            ApiRequest.query(Map.of("labelSelector", copies.selector(Copies.GROUP + "=" + number)))));
            case UPDATE -> change(copies, updates(copies));
            case JSON_PATCH -> patch(copies, PatchType.JSON, _ -> additions(nextChange(), ""));
            case MERGE_PATCH -> patch(copies, PatchType.MERGE, _ -> nextChange());
            case STRATEGIC_PATCH -> patch(copies, PatchType.STRATEGIC, _ -> nextChange());
            case APPLY -> patch(copies, PatchType.APPLY,
                    number -> copies.manifest(number, GROUPS, changes.incrementAndGet()));
            case WATCH -> new WatchedChanges(patch(copies, PatchType.MERGE, _ -> nextChange()),
                    IntStream.range(0, CHANGED).mapToObj(number -> copies.path(number).name()).toList(), client,
                    copies, cell.accept());
            case GET, LIST -> throw new IllegalArgumentException(cell.name() + " is no write");
        };
    }

    private Operation creation(Copies copies) {
        return new Operation() {
            @Override
            public void send(int number) {
                client.send(whole("POST", copies.collection(),
                        copies.manifest(number, GROUPS, changes.incrementAndGet())));
            }

            @Override
            public void after(int requests) throws InterruptedException {
                copies.delete(requests);
            }
        };
    }

    private Operation deletion(Copies copies, int objectsEach, IntFunction<ApiRequest> request) {
        return new Operation() {
            @Override
            public void before(int requests) throws InterruptedException {
                copies.create(requests * objectsEach, requests);
            }

            @Override
            public void send(int number) {
                client.send(request.apply(number).withAccept(cell.accept()));
            }
        };
    }

    /** Like a controller, each client changes the previous response, and sends it back. */
    private IntConsumer updates(Copies copies) {
        Map<Integer, ObjectNode> responses = new ConcurrentHashMap<>();
        return number -> {
            ObjectNode current = responses.containsKey(number)
                    ? responses.get(number)
                    : client.get(copies.path(number));
            responses.put(number,
                    client.send(whole("PUT", target(copies, number), MergePatch.apply(current, nextChange()))).tree());
        };
    }

    private Operation patch(Copies copies, PatchType type, IntFunction<JsonNode> patch) throws InterruptedException {
        return change(copies,
                number -> client
                        .send(Copies.write("PATCH", target(copies, number), type.mediaType(), patch.apply(number))
                                .withAccept(cell.accept())
                                .withQuery(
                                        "fieldManager=" + MANAGER + (type == PatchType.APPLY ? "&force=true" : ""))));
    }

    private static Operation change(Copies copies, IntConsumer write) throws InterruptedException {
        copies.create(CHANGED, GROUPS);
        return new Operation() {
            @Override
            public void send(int number) {
                write.accept(number % CHANGED);
            }

            @Override
            public void close() throws InterruptedException {
                copies.delete(CHANGED);
            }
        };
    }

    private ObjectNode nextChange() {
        return cell.sample().change(cell.has(Cell.Option.STATUS), changes.incrementAndGet());
    }

    private ApiPath target(Copies copies, int number) {
        return copies.path(number).sub(cell.has(Cell.Option.STATUS) ? "status" : "");
    }

    private ApiRequest whole(String method, ApiPath path, ObjectNode object) {
        return (cell.format() == Cell.Format.PROTOBUF
                ? Workspace.asProtobuf(method, path, object)
                : Copies.write(method, path, ApiRequest.JSON, object)).withAccept(cell.accept())
                .withQuery("fieldManager=" + MANAGER);
    }

    /** Returns the JSON Patch that sets the values of a merge patch below a pointer. */
    static ArrayNode additions(JsonNode change, String pointer) {
        ArrayNode operations = JsonNodes.FACTORY.arrayNode();
        if (change.isObject()) {
            change.forEachEntry((name, value) -> operations
                    .addAll(additions(value, JsonPointer.compile(pointer).appendProperty(name).toString())));
        } else {
            operations.addObject().put("op", "add").put("path", pointer).set("value", change);
        }
        return operations;
    }
}
