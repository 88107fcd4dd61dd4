package io.myriad.hollow.pod;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.node.TestNode;

import static org.assertj.core.api.Assertions.assertThat;

/** What clients read of a pod's status, field by field as a real kubelet writes it. */
class PodStatusesTest {
    private static final String CONTAINER = "{'name':'c','image':'nginx','resources':{'requests':{'cpu':'%s'},"
            + "'limits':{'memory':'1Gi'}}}";

    private final TestNode node = new TestNode();

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private static String spec(String cpu) {
        return "'containers':[" + CONTAINER.formatted(cpu) + "]";
    }

    @Test
    void aPodThatNoSchedulerHasBoundCountsAsScheduled() {
        node.see("", spec("1"), "");
        assertThat(node.condition("PodScheduled").path("status").asString()).isEqualTo("True");
        assertThat(node.condition("PodScheduled").path("lastTransitionTime").asString())
                .isEqualTo("2026-01-01T00:00:00Z");
    }

    @Test
    void theSchedulersTimeOfSchedulingStays() {
        node.see("", spec("1"), "'conditions':[{'type':'PodScheduled','status':'True'}]");
        assertThat(node.condition("PodScheduled").path("status").asString()).isEqualTo("True");
        assertThat(node.condition("PodScheduled").has("lastTransitionTime")).isFalse();
    }

    @Test
    void listsWhatContainersHave() {
        node.see("", spec("100m"), "");
        assertThat(node.container().has("resources")).isFalse(); // there is no container yet
        node.pass(200);
        assertThat(node.container().path("resources"))
                .isEqualTo(json("{'requests':{'cpu':'100m'},'limits':{'memory':'1Gi'}}"));
        assertThat(node.container().path("allocatedResources")).isEqualTo(json("{'cpu':'100m'}"));
        assertThat(node.status().path("allocatedResources").path("cpu").asString()).isEqualTo("100m");
        assertThat(node.status().path("resources").path("limits").path("memory").asString()).isEqualTo("1Gi");
    }

    @Test
    void resourcesAreThereForAContainerThatAsksForNone() {
        node.see("", "'containers':[{'name':'c'}]", "");
        node.pass(200);
        assertThat(node.container().path("resources")).isEqualTo(json("{}"));
        assertThat(node.container().has("allocatedResources")).isFalse();
    }

    @Test
    void listsUserAndVolumes() {
        node.see("", "'securityContext':{'runAsUser':1000,'fsGroup':7},'volumes':[{'name':'kube-api-access-x2b4c'}],"
                + "'containers':[{'name':'c','securityContext':{'runAsGroup':3000},'volumeMounts':["
                + "{'name':'kube-api-access-x2b4c','readOnly':true,'mountPath':'/var/run'},"
                + "{'name':'data','mountPath':'/data'}]}]", "");
        node.pass(200);
        assertThat(node.container().path("user").toString())
                .isEqualTo("{\"linux\":{\"uid\":1000,\"gid\":3000,\"supplementalGroups\":[7,3000]}}");
        assertThat(node.container().path("volumeMounts")).isEqualTo(json("[{'name':'kube-api-access-x2b4c',"
                + "'mountPath':'/var/run','readOnly':true,'recursiveReadOnly':'Disabled'},"
                + "{'name':'data','mountPath':'/data'}]"));
    }

    @Test
    void podsThatDifferOnlyInTheirTokenVolumeShareTheirSpec() {
        String spec = "'volumes':[{'name':'kube-api-access-%1$s'}],'containers':[{'name':'c','volumeMounts':"
                + "[{'name':'kube-api-access-%1$s','mountPath':'/var/run'}]}]";
        assertThat(node.pod("a", "", spec.formatted("aaaaa"), "").spec())
                .isSameAs(node.pod("b", "", spec.formatted("bbbbb"), "").spec());
    }

    @Test
    void aResizeChangesWhatContainersHaveWithoutARestart() {
        node.see("'generation':1", spec("1"), "");
        node.pass(200);
        node.events();
        node.see("'generation':2", spec("2"), "");
        assertThat(node.container().path("resources").path("requests").path("cpu").asString()).isEqualTo("2");
        assertThat(node.container().path("allocatedResources").path("cpu").asString()).isEqualTo("2");
        assertThat(node.container().path("restartCount").asInt()).isZero();
        assertThat(node.status().path("observedGeneration").asInt()).isEqualTo(2);
        assertThat(node.events()).hasSize(2).first().asString().isEqualTo("web ResizeStarted: Pod resize started: "
                + "{\"containers\":[{\"name\":\"c\",\"resources\":{\"limits\":{\"memory\":\"1Gi\"},"
                + "\"requests\":{\"cpu\":\"2\"}}}],\"generation\":2}");
    }

    @Test
    void aResizeWaitsUntilTheNodeHasRoom() {
        PodView other = node.pod("other", "", spec("30"), "");
        node.tell(new NodeInput.PodSeen(0, null, other));
        node.see("", spec("1"), "");
        node.pass(200);
        node.see("'generation':2", spec("4"), "");
        assertThat(node.condition("PodResizePending").path("reason").asString()).isEqualTo("Deferred");
        assertThat(node.condition("PodResizePending").path("message").asString()).isEqualTo(
                "Node didn't have enough resource: cpu, requested: 4000, used: 30000, capacity: 32000");
        assertThat(node.container().path("allocatedResources").path("cpu").asString()).isEqualTo("1");
        node.pass(100);
        node.tell(new NodeInput.PodSeen(0, other, null));
        node.tell(new NodeInput.LeaseWritten(0, 200, FakeNodeApi.lease("2")));
        assertThat(node.container().path("allocatedResources").path("cpu").asString()).isEqualTo("4");
        assertThat(node.condition("PodResizePending").path("$patch").asString()).isEqualTo("delete");
    }

    @Test
    void startsEphemeralContainers() {
        node.see("'generation':1", spec("1"), "");
        node.pass(200);
        node.events();
        node.see("'generation':2", spec("1") + ",'ephemeralContainers':[{'name':'debug','image':'busybox'}]", "");
        JsonNode debug = node.status().path("ephemeralContainerStatuses").path(0);
        assertThat(debug.path("name").asString()).isEqualTo("debug");
        assertThat(debug.path("state").path("running").path("startedAt").asString()).isNotEmpty();
        assertThat(node.events()).hasSize(3).last().isEqualTo("web/debug Started: Container started");
        assertThat(node.container().path("restartCount").asInt()).isZero();
    }
}
