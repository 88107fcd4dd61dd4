package io.myriad.hollow.node;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.model.Shard;

import static io.myriad.hollow.node.FakeCluster.condition;
import static io.myriad.hollow.node.FakeCluster.json;
import static org.assertj.core.api.Assertions.assertThat;

/** Which Nodes are simulated, and what their kubelets make of the Node object. */
final class NodeAdoptionTest {
    private static final String LABELED = "'labels':{'myriad.io/simulated':'true'}";
    private static final String KWOK = "'annotations':{'kwok.x-k8s.io/node':'fake'}";

    private final FakeCluster cluster = new FakeCluster();

    private void create(String name, String metadata, String rest) {
        cluster.createNode("{'metadata':{'name':'" + name + "'," + metadata + "}" + rest + "}");
    }

    private JsonNode status(String name) {
        return cluster.node(name).path("status");
    }

    @ParameterizedTest
    @ValueSource(strings = {LABELED, KWOK})
    void aMarkedNodeIsCompletedAndRunsPods(String mark) {
        cluster.start(1);
        create("any.name", mark, "");
        cluster.createPod("web", "any.name");
        cluster.passSeconds(2);

        assertThat(condition(cluster.node("any.name"), "Ready")).isEqualTo("True");
        assertThat(status("any.name").path("allocatable")).isEqualTo(status("any.name").path("capacity"))
                .isEqualTo(json("{'cpu':'32','memory':'256Gi','pods':'110','ephemeral-storage':'107374182400'}"));
        assertThat(status("any.name").path("addresses").findValuesAsString("address"))
                .containsExactly("10.64.0.2", "any.name", "127.0.0.1");
        assertThat(status("any.name").at("/nodeInfo/kubeletVersion").asString()).startsWith("v1.");
        assertThat(cluster.node("any.name").at("/metadata/labels").propertyNames()).containsExactlyInAnyOrder(
                "myriad.io/simulated", "kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch");
        assertThat(cluster.pod("web").at("/status/podIP").asString()).isEqualTo("10.128.1.2");

        cluster.writes.clear();
        cluster.passSeconds(200);
        assertThat(cluster.writes).as("nothing is corrected twice").allMatch(write -> write.contains("lease"));
    }

    @Test
    void aNodeKeepsWhatItHas() {
        create("prod", KWOK,
                """
                        ,'spec':{'podCIDRs':['192.168.7.0/24'],'taints':[{'key':'a','effect':'NoSchedule'}]},
                        'status':{'capacity':{'cpu':'8','a.com/gpu':'8'},'allocatable':{'cpu':'7500m','a.com/gpu':'7'},
                         'nodeInfo':{'kubeletVersion':'v1.30.1','architecture':'arm64','containerRuntimeVersion':'containerd://1'},
                         'addresses':[{'type':'InternalIP','address':'192.0.2.7'},{'type':'InternalDNS','address':'prod.example'}]}""");
        cluster.start(0);
        cluster.createPod("web", "prod");
        cluster.passSeconds(2);

        assertThat(status("prod").at("/allocatable/cpu").asString()).isEqualTo("7500m");
        assertThat(status("prod").at("/allocatable/a.com~1gpu").asString()).isEqualTo("7");
        assertThat(status("prod").at("/nodeInfo/kubeletVersion").asString()).isEqualTo("v1.30.1");
        assertThat(cluster.node("prod").at("/metadata/labels/kubernetes.io~1arch").asString()).isEqualTo("arm64");
        assertThat(cluster.node("prod").at("/spec/taints")).hasSize(1);
        assertThat(status("prod").path("addresses").findValuesAsString("address"))
                .containsExactly("192.0.2.7", "127.0.0.1", "prod.example", "prod");
        assertThat(cluster.pod("web").at("/status/hostIP").asString()).isEqualTo("192.0.2.7");
        assertThat(cluster.pod("web").at("/status/podIP").asString()).isEqualTo("192.168.7.2");
        assertThat(cluster.lease("prod", "/metadata/annotations/myriad.io~1kubelet-endpoint"))
                .isEqualTo("127.0.0.1:10250");
    }

    @Test
    void allocatableFollowsCapacity() {
        create("n", LABELED, ",'status':{'capacity':{'cpu':'8'},'allocatable':{'cpu':'7'}}");
        cluster.start(0);
        cluster.passSeconds(1);
        for (String gpus : List.of("4", "2")) {
            cluster.patchNode("n", "{'status':{'capacity':{'cpu':'16','a.com/gpu':'" + gpus + "'}}}");
            cluster.passSeconds(1);
            assertThat(status("n").at("/allocatable/a.com~1gpu").asString()).isEqualTo(gpus);
            assertThat(status("n").at("/allocatable/cpu").asString()).as("one core stays reserved").isEqualTo("15");
        }
        cluster.patchNode("n", "{'status':{'capacity':{'cpu':'4','a.com/gpu':null},'allocatable':{'cpu':'2'}}}");
        cluster.passSeconds(1);
        assertThat(status("n").path("allocatable").has("a.com/gpu")).isFalse();
        assertThat(status("n").at("/allocatable/cpu").asString()).isEqualTo("2");
    }

    @Test
    void removingTheLabelEndsTheSimulationAndRestoringItResumes() {
        FakeCluster.Simulator simulator = cluster.start(1);
        cluster.createPod("web", "node-0");
        cluster.passSeconds(2);
        cluster.patchNode("node-0", "{'metadata':{'labels':{'myriad.io/simulated':null}}}");
        cluster.passSeconds(0.05); // one step, in which a renewal may precede the watch event
        cluster.writes.clear();
        cluster.passSeconds(20);

        assertThat(cluster.writes).isEmpty();
        assertThat(simulator.watched).isEmpty();
        assertThat(simulator.loop.nodes() + simulator.loop.pods()).isZero();
        assertThat(simulator.loop.network().has("node-0")).isFalse();

        cluster.patchNode("node-0", "{'metadata':{" + LABELED + "}}");
        cluster.passSeconds(3);
        assertThat(simulator.loop.pods()).isOne();
    }

    @Test
    void aRecreatedNodeTakesOverTheLeaseOfItsPredecessor() {
        cluster.start(0);
        create("n", KWOK, "");
        cluster.passSeconds(2);
        cluster.deleteNode("n");
        create("n", KWOK, "");
        cluster.passSeconds(2);

        assertThat(condition(cluster.node("n"), "Ready")).isEqualTo("True");
        assertThat(cluster.lease("n", "/metadata/ownerReferences/0/uid"))
                .isEqualTo(cluster.node("n").at("/metadata/uid").asString());
    }

    /** A real kubelet is the holder under the node's name, KWOK's controller under its own. */
    @ParameterizedTest
    @ValueSource(strings = {"n", "kwok-controller"})
    void aNodeIsLeftAloneWhileAnotherProgramRenewsItsLease(String holder) {
        FakeCluster.Simulator simulator = cluster.start(0);
        cluster.renewAsOther("n", holder);
        create("n", KWOK, "");
        renewFor(120, "n", holder);
        assertThat(cluster.writes).isEmpty();
        assertThat(simulator.loop.hasStarted()).isTrue();

        cluster.passSeconds(32);
        assertThat(condition(cluster.node("n"), "Ready")).isEqualTo("True");
        assertThat(cluster.lease("n", "/spec/holderIdentity")).isEqualTo("n");
    }

    @Test
    void aKubeletYieldsToAProgramThatBeginsToRenewItsLease() {
        cluster.start(1);
        cluster.passSeconds(2);
        renewFor(20, "node-0", "node-0");
        cluster.writes.clear();
        cluster.createPod("web", "node-0");
        renewFor(120, "node-0", "node-0");
        assertThat(cluster.writes).isEmpty();
    }

    private void renewFor(int seconds, String node, String holder) {
        for (int i = 0; i < seconds; i += 10) {
            cluster.renewAsOther(node, holder);
            cluster.passSeconds(10);
        }
    }

    @Test
    void aNodeThatNobodyReportsGetsOneEvent() {
        cluster.start(0);
        create("forgotten", "'labels':{}", "");
        create("opted-out", KWOK + ",'labels':{'myriad.io/simulated':'false'}", "");
        create("real", "'labels':{}", "");
        renewFor(60, "real", "real");
        cluster.markUnknown("forgotten");
        renewFor(60, "real", "real");

        assertThat(cluster.writes).isEmpty();
        assertThat(cluster.events).hasSize(2).allMatch(event -> event.contains(" NotSimulated: "))
                .anyMatch(event -> event.endsWith("node forgotten myriad.io/simulated=true"))
                .anyMatch(event -> event.startsWith("opted-out"));
    }

    @Test
    void anExistingNodeOfTheDefaultPoolGetsItsLabelAndTaint() {
        create("node-0", "'labels':{'a':'b'}", ",'spec':{'taints':[{'key':'a','effect':'NoExecute'}]}");
        cluster.start(NodeLoopFixture.profile(0, true), Shard.ALL, FakeNodeApi.nodes(1));
        cluster.passSeconds(10);

        assertThat(cluster.node("node-0").at("/spec/taints").findValuesAsString("key"))
                .containsExactly("a", "myriad.io/simulated");
        assertThat(cluster.node("node-0").at("/spec/podCIDR").asString()).isEqualTo("10.128.0.0/24");
        assertThat(status("node-0").at("/addresses/0/address").asString()).isEqualTo("10.64.0.1");
        assertThat(cluster.events).noneMatch(event -> event.contains("NotSimulated"));
    }

    @Test
    void copiesOfOneTemplateGiveTheirPodsDifferentAddresses() {
        FakeCluster.Simulator simulator = cluster.start(0);
        for (String name : List.of("a", "b", "c")) {
            create(name, KWOK, ",'spec':{'podCIDRs':['10.244.1.0/24']}");
            cluster.createPod("on-" + name, name);
            cluster.passSeconds(2);
        }
        simulator.kill();
        cluster.start(0);
        List.of("a", "b", "c").forEach(name -> cluster.createPod("later-" + name, name));
        cluster.passSeconds(2);

        assertThat(cluster.pods.values().stream().map(pod -> pod.at("/status/podIP").asString())).hasSize(6)
                .doesNotHaveDuplicates().contains("10.244.1.2", "10.244.1.3");
    }

    @Test
    void podRangesAreReusedOnlyWhenAllAreTaken() {
        cluster.start("node-", 1, Shard.ALL, 10250, "10.0.0.0/23");
        create("a", KWOK, ",'status':{'capacity':{'pods':'1M'}}");
        cluster.passSeconds(1);
        create("b", KWOK, "");
        cluster.passSeconds(30);
        assertThat(cluster.node("a").at("/spec/podCIDR").asString()).isEqualTo("10.0.0.0/24");
        assertThat(cluster.events).filteredOn(event -> event.startsWith("b ")).singleElement().asString()
                .contains("CIDRNotAvailable", "--cluster-cidr");

        cluster.deleteNode("a");
        cluster.passSeconds(12);
        assertThat(cluster.node("b").at("/spec/podCIDR").asString()).isEqualTo("10.0.0.0/24");
    }

    @Test
    void registeringAndRestartingCostOneWritePerObject() {
        FakeCluster.Simulator simulator = cluster.start(1);
        cluster.passSeconds(0.3);
        assertThat(cluster.writes).containsExactly("10250 create node-0", "10250 lease node-0");
        simulator.kill();
        cluster.writes.clear();
        cluster.start(1);
        cluster.passSeconds(0.2);
        assertThat(cluster.writes).containsExactly("10250 lease node-0");
    }
}
