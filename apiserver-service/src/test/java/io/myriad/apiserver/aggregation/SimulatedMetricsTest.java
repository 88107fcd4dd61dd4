package io.myriad.apiserver.aggregation;

import java.time.Instant;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.storage.KnownObjects;

import static org.assertj.core.api.Assertions.assertThat;

class SimulatedMetricsTest {
    private final KnownObjects objects = new KnownObjects();
    private final SimulatedMetrics metrics = new SimulatedMetrics(objects, () -> Instant.parse("2026-01-01T00:00:00Z"));

    @BeforeEach
    void aClusterWithOneRealNode() {
        node("simulated", "hollow://1");
        node("real", "containerd://2");
        pod("plain", "simulated", "", "");
        pod("asking", "simulated", "", "{'cpu':'100m','memory':'64Mi'}");
        pod("busy", "simulated", "'annotations':{'myriad.io/cpu':'300m','myriad.io/memory':'1Gi'},'labels':{'a':'b'},",
                "{'cpu':'100m'}");
        pod("elsewhere", "real", "", "");
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private void node(String name, String runtime) {
        objects.add("nodes", json("{'metadata':{'name':'" + name
                + "'},'status':{'nodeInfo':{'containerRuntimeVersion':'" + runtime + "'}}}"));
    }

    private void pod(String name, String node, String metadata, String requests) {
        objects.add("pods",
                json("{'metadata':{" + metadata + "'name':'" + name + "','namespace':'n'},'spec':{'nodeName':'"
                        + node + "','containers':[{'name':'c'" + (requests.isEmpty()
                                ? ""
                                : ",'resources':{'requests':" + requests + "}")
                        + "}]},'status':{'phase':'Running'}}"));
    }

    private String usage(String pod) {
        JsonNode found = metrics.get("pods", "n", pod);
        return found == null ? "none" : found.path("containers").path(0).path("usage").toString().replace('"', '\'');
    }

    @Test
    void aPodUsesWhatItSaysOrHalfOfWhatItRequests() {
        assertThat(usage("plain")).isEqualTo("{'cpu':'1m','memory':'10Mi'}");
        assertThat(usage("asking")).isEqualTo("{'cpu':'50m','memory':'32Mi'}");
        assertThat(usage("busy")).isEqualTo("{'cpu':'300m','memory':'1Gi'}");
    }

    @Test
    void usageRisesAndFallsWithTime() {
        pod("wave", "simulated", "'annotations':{'myriad.io/cpu':'100m..500m/32h','myriad.io/memory':'wrong'},", "");
        assertThat(usage("wave")).isEqualTo("{'cpu':'500m','memory':'10Mi'}"); // in the middle of a period
    }

    @Test
    void usageCanBeThatOfASingleContainer() {
        objects.add("pods", json("{'metadata':{'name':'two','namespace':'n','annotations':{'myriad.io/cpu':'300m',"
                + "'myriad.io/container':'b'}},'spec':{'nodeName':'simulated','containers':[{'name':'a'},{'name':'b'}]},"
                + "'status':{'phase':'Running'}}"));
        assertThat(metrics.get("pods", "n", "two").path("containers").valueStream()
                .map(container -> container.path("usage").path("cpu").asString())).containsExactly("1m", "300m");
    }

    @Test
    void cpuIsThrottledAtTheLimitAndSidecarsAreListed() {
        objects.add("pods", json("""
                {'metadata': {'name': 'limited', 'namespace': 'n',
                  'annotations': {'myriad.io/cpu': '4', 'myriad.io/container': 'app'}},
                 'spec': {'nodeName': 'simulated',
                  'initContainers': [{'name': 'init'},
                   {'name': 'proxy', 'restartPolicy': 'Always', 'resources': {'requests': {'cpu': '40m'}}}],
                  'containers': [{'name': 'app', 'resources': {'limits': {'cpu': '100m'}}}]},
                 'status': {'phase': 'Running'}}"""));
        assertThat(metrics.get("pods", "n", "limited").path("containers").valueStream()
                .map(container -> container.path("name").asString() + " " + container.at("/usage/cpu").asString()))
                .containsExactly("app 100m", "proxy 20m");
    }

    @Test
    void realPodsHaveNone() {
        assertThat(usage("elsewhere")).isEqualTo("none");
        assertThat(metrics.get("nodes", "", "real")).isNull();
    }

    @Test
    void aNodeUsesWhatItsPodsUse() {
        ObjectNode node = metrics.get("nodes", "", "simulated");

        assertThat(node).isNotNull();
        assertThat(node.path("usage").path("cpu").asString()).isEqualTo("352m");
        assertThat(node.path("kind").asString()).isEqualTo("NodeMetrics");
    }

    @Test
    void selectorsChoose() {
        ObjectNode list = metrics.list("pods", "n", LabelSelector.parse("a=b"));

        assertThat(list.path("items").valueStream().map(item -> item.path("metadata").path("name").asString()))
                .containsExactly("busy");
        assertThat(metrics.list("nodes", "", LabelSelector.parse("")).path("items").size()).isOne();
    }
}
