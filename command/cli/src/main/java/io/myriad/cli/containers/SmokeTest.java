package io.myriad.cli.containers;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.TransportException;
import io.myriad.local.client.NodeCount;
import io.myriad.local.client.Polling;
import io.myriad.terminal.Progress;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Checks that a cluster works, for {@code helm test}. It deletes the objects that it creates.
 *
 * @param limit how long each check may take
 */
public record SmokeTest(ApiClient client, Progress progress, Duration limit) {
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String CONFIG_MAP = """
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "myriad-test-"}}""";
    /** Its pod runs only on a simulated node, where no image is pulled. */
    private static final String DEPLOYMENT = """
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"generateName": "myriad-test-"},
             "spec": {"selector": {"matchLabels": {"app": "myriad-test"}},
              "template": {"metadata": {"labels": {"app": "myriad-test"}},
               "spec": {"nodeSelector": {"myriad.io/simulated": "true"},
                "tolerations": [{"key": "myriad.io/simulated", "operator": "Exists"}],
                "containers": [{"name": "test", "image": "myriad-test"}]}}}}""";

    /**
     * Runs the checks.
     *
     * @param nodes the number of nodes that must be ready
     * @param workload whether to run a Deployment
     */
    public void run(int nodes, boolean workload) throws IOException, InterruptedException {
        check("The API server is ready", () -> client.send(ApiRequest.of("GET", "/readyz")).body().length > 0);
        withObject(CONFIG_MAPS, CONFIG_MAP, "An object can be written and read", object -> object.has("metadata"));
        check(nodes + " nodes are ready", () -> NodeCount.of(client).ready() >= nodes);
        if (workload) {
            withObject(DEPLOYMENTS, DEPLOYMENT, "A Deployment becomes available",
                    object -> object.path("status").path("availableReplicas").asInt(0) > 0);
        }
    }

    private void withObject(String collection, String body, String title, Predicate<JsonNode> condition)
            throws IOException, InterruptedException {
        String path = collection + "/"
                + send(ApiRequest.of("POST", collection).withBody(ApiRequest.JSON, body.getBytes(UTF_8)))
                        .path("metadata").path("name").asString();
        try {
            check(title, () -> condition.test(send(ApiRequest.of("GET", path))));
        } finally {
            client.send(ApiRequest.of("DELETE", path));
        }
    }

    private JsonNode send(ApiRequest request) {
        return JsonMapper.shared().readTree(client.send(request).body());
    }

    private void check(String title, BooleanSupplier condition) throws IOException, InterruptedException {
        progress.step(title, step -> {
            Polling.until("the check has not passed", limit, () -> {
                try {
                    return condition.getAsBoolean();
                } catch (StatusException | TransportException e) {
                    throw new IOException(e.getMessage(), e);
                }
            });
            return "";
        });
    }
}
