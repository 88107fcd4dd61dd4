package io.myriad.bench.matrix;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.patch.MergePatch;
import io.myriad.api.tree.JsonNodes;
import io.myriad.bench.FillLoad;
import io.myriad.bench.Requests;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Selection;

/** Numbered copies of a sample, in a workspace of their own. Copy N has the label {@code group=N modulo groups}. */
final class Copies {

    static final String GROUP = "group";

    private final ApiClient admin;
    private final Workspace workspace;
    private final Sample sample;

    Copies(Target target, Sample sample) throws InterruptedException {
        this.admin = target.client();
        this.workspace = target.workspace();
        this.sample = sample;
    }

    Sample sample() {
        return sample;
    }

    Workspace workspace() {
        return workspace;
    }

    ApiPath collection() {
        return ApiPath.of(sample.resource()).in(sample.namespaced() ? workspace.name() : "");
    }

    ApiPath path(int number) {
        return collection().named(workspace.name() + "-" + number);
    }

    /** Narrows a label selector down to these copies, unless their namespace does so. */
    String selector(String labels) {
        return sample.namespaced()
                ? labels
                : Workspace.LABEL + "=" + workspace.name() + (labels.isEmpty() ? "" : "," + labels);
    }

    /** Builds a copy as its creator sends it. It has the sample's change for a count, and no status. */
    ObjectNode manifest(int number, int groups, long count) {
        ObjectNode own = workspace.objects().object(sample.manifest().path("apiVersion").asString(),
                sample.manifest().path("kind").asString(), path(number).name()).putNull("status");
        own.withObject("/metadata/labels").put(GROUP, Integer.toString(number % groups));
        own.withObject("/metadata").put("namespace", sample.namespaced() ? workspace.name() : null);
        if (sample.manifest().has("involvedObject")) {
            own.putObject("involvedObject").put("namespace", workspace.name());
        }
        return MergePatch.apply(MergePatch.apply(sample.manifest(), own), sample.change(false, count));
    }

    /** Creates the first copies, and writes the sample's status as another field manager. */
    void create(int count, int groups) throws InterruptedException {
        sendAll("creating", count, number -> {
            CompletableFuture<ApiResponse> created = admin.sendAsync(write("POST", collection(), ApiRequest.JSON,
                    manifest(number, groups, 0)).withQuery("fieldManager=" + Operations.MANAGER));
            return sample.manifest().has("status")
                    ? created.thenCompose(_ -> admin.sendAsync(write("PATCH", path(number).sub("status"),
                            PatchType.MERGE.mediaType(),
                            JsonNodes.FACTORY.objectNode().set("status", sample.manifest().get("status")))))
                    : created;
        });
    }

    void delete(int count) throws InterruptedException {
        sendAll("deleting", count, number -> admin.sendAsync(deletion(path(number))));
    }

    /** Waits until the server's watch cache has all writes so far. */
    void awaitCache() {
        admin.list(collection(), new Selection("", "metadata.name=none", true), 0, "");
    }

    private void sendAll(String action, int count, Function<Integer, CompletableFuture<?>> request)
            throws InterruptedException {
        Requests.sendAll(FillLoad.WRITES_AT_A_TIME, action + " copies of " + sample.name(),
                IntStream.range(0, count).boxed().toList(), request);
    }

    /** Builds a request that deletes objects without a grace period. */
    static ApiRequest deletion(ApiPath path) {
        return write("DELETE", path, ApiRequest.JSON, JsonNodes.FACTORY.objectNode().put("gracePeriodSeconds", 0));
    }

    static ApiRequest write(String method, ApiPath path, String contentType, JsonNode body) {
        return ApiRequest.of(method, path.text()).withBody(contentType, JsonWriter.write(body));
    }
}
