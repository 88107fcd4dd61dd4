package io.myriad.bench.storm;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.bench.FillLoad;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Requests;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Waiting;
import io.myriad.bench.WebhookServer;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.terminal.UserError;

/** Many custom resources that are stored as v1, and then served as v2 through a slow conversion webhook. */
final class SlowConversion implements Webhook {
    private static final GroupVersionResource STORED = new GroupVersionResource("bench.myriad.io", "v1", "workloads");
    private static final ApiPath DEFINITION = ApiPath.of(Resources.CUSTOM_RESOURCE_DEFINITIONS)
            .named(STORED.groupResource());
    /** The time of each review, however many objects it has. */
    private static final Duration REVIEW_TIME = Duration.ofMillis(10);

    private final ApiClient client;
    private final Duration limit;
    private final WebhookServer server;

    private SlowConversion(ApiClient client, Duration limit, WebhookServer server) {
        this.client = client;
        this.limit = limit;
        this.server = server;
    }

    /** The workspace deletes the CustomResourceDefinition if this fails. */
    static Webhook install(Target target, Workspace workspace, Settings settings)
            throws IOException, InterruptedException {
        Webhook.requireLocal(target);
        SlowConversion webhook = new SlowConversion(target.client(),
                Duration.ofMillis(settings.get(LoadOption.TIMEOUT)), new WebhookServer(SlowConversion::convert));
        webhook.store(workspace, settings.count(LoadOption.OBJECTS));
        webhook.addVersion();
        return webhook;
    }

    private void store(Workspace workspace, int count) throws InterruptedException {
        ObjectNode definition = workspace.objects().object("apiextensions.k8s.io/v1", "CustomResourceDefinition",
                STORED.groupResource());
        ObjectNode spec = definition.putObject("spec").put("group", STORED.group()).put("scope", "Namespaced");
        spec.putObject("names").put("plural", STORED.resource()).put("kind", "Workload");
        spec.putArray("versions").add(version("v1", true));
        workspace.define(definition, limit);
        Requests.sendAll(FillLoad.WRITES_AT_A_TIME, "creating the custom resources",
                IntStream.range(0, count).boxed().toList(), number -> {
                    ObjectNode workload = workspace.objects().object(STORED.group() + "/v1", "Workload",
                            "workload-" + number);
                    workload.putObject("spec").put("priorityClassName", "default");
                    return client.sendAsync(workspace.creation(STORED, workload).withAccept(ApiRequest.JSON));
                });
    }

    private static JsonNode version(String name, boolean storage) {
        return JsonMapper.shared().readTree(
                """
                        {"name": "%s", "served": true, "storage": %b, "schema": {"openAPIV3Schema": {"type": "object",
                          "properties": {"spec": {"type": "object", "properties": {"priorityClassName": {"type": "string"}}}}}}}"""
                        .formatted(name, storage));
    }

    private void addVersion() {

        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        ObjectNode spec = patch.putObject("spec");
        spec.putArray("versions").add(version("v1", true)).add(version("v2", false));
        ObjectNode webhook = spec.putObject("conversion").put("strategy", "Webhook").putObject("webhook");
        webhook.putArray("conversionReviewVersions").add("v1");
        webhook.set("clientConfig", server.clientConfig());
        client.send(ApiRequest.of("PATCH", DEFINITION.text()).withBody(PatchType.MERGE.mediaType(),
                JsonWriter.write(patch)));
    }

    private static void convert(JsonNode request, ObjectNode response) throws InterruptedException {
        response.putObject("result").put("status", "Success");
        ArrayNode converted = response.putArray("convertedObjects");
        request.path("objects").forEach(object -> converted
                .add(object.asObject().put("apiVersion", request.path("desiredAPIVersion").asString())));
        Thread.sleep(REVIEW_TIME);

    }

    @Override
    public long calls() {
        return server.calls();
    }

    /** The API server may call the webhook until it has deleted all objects. */
    @Override
    public void close() throws InterruptedException {
        try {
            client.delete(DEFINITION, DeleteOptions.DEFAULT);
            if (!Waiting.until(limit, () -> client.find(DEFINITION) == null)) {
                throw new UserError("the CustomResourceDefinition was not deleted");
            }
        } finally {
            server.close();
        }
    }
}
