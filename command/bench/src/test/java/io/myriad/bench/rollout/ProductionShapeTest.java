package io.myriad.bench.rollout;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.bench.StoredObjects;
import io.myriad.bench.rollout.ProductionNodes.Change;
import io.myriad.control.client.ApiObject;

import static org.assertj.core.api.Assertions.assertThat;

final class ProductionShapeTest {
    private static final StoredObjects OBJECTS = new StoredObjects("bench");

    private static JsonNode pod(int application) {
        return Shape.PRODUCTION.deployment(OBJECTS, application, 1).at("/spec/template/spec");
    }

    private static ApiObject node(String metadata, String status) {
        return ApiObject.of((ObjectNode) JsonMapper.shared().readTree(
                ("{'metadata':{'name':'a'," + metadata + "},'status':{" + status + "}}").replace('\'', '"')));
    }

    @Test
    void applicationsDifferButAreTheSameInEveryRun() {
        List<JsonNode> pods = IntStream.range(0, 45).mapToObj(ProductionShapeTest::pod).toList();

        assertThat(pods).doesNotHaveDuplicates().endsWith(pod(44));
        assertThat(pods.stream().map(pod -> pod.findValues("env").stream().mapToInt(JsonNode::size).sum()).toList())
                .contains(44).allMatch(variables -> Math.abs(variables - 44) <= 6);
        assertThat(pods.stream().map(pod -> pod.findValues("startupProbe").size())).contains(0, 1);
    }

    @Test
    void theBareShapeIsADeploymentAlone() {
        assertThat(Shape.parse("bare")).isSameAs(Shape.parse("minimal")).isSameAs(Shape.MINIMAL);
        assertThat(Shape.MINIMAL.dependencies(OBJECTS, 0)).isEmpty();
        assertThat(Shape.PRODUCTION.dependencies(OBJECTS, 0).values()).extracting(object -> object.get("kind"))
                .map(JsonNode::asString).containsExactly("ConfigMap", "Secret", "Service", "PodDisruptionBudget");
    }

    @Test
    void onlySimulatedNodesGetWhatTheyLack() {
        String simulated = "'labels':{'myriad.io/simulated':'true'";

        assertThat(Change.needed(node("'labels':{}", ""))).isEqualTo(new Change("a", false, false));
        assertThat(Change.needed(node("'annotations':{'kwok.x-k8s.io/node':'fake'}", "")))
                .isEqualTo(new Change("a", true, true));
        assertThat(Change.needed(node(simulated + "}", "'images':[{}]"))).isEqualTo(new Change("a", false, true));
        assertThat(Change.needed(node(simulated + ",'topology.kubernetes.io/zone':'x'}", "")))
                .isEqualTo(new Change("a", true, false));
    }

    @Test
    void onlyWhatWasAddedIsRemoved() {
        ObjectNode patched = new Change("a", true, false).patch(0, 1);

        assertThat(patched.at("/status/images").size()).isEqualTo(50);
        assertThat(Change.made(ApiObject.of(patched)).reversal())
                .hasToString("{'metadata':{'labels':{'myriad.io/bench-added':null}},'status':{'images':null}}"
                        .replace('\'', '"'));
    }
}
