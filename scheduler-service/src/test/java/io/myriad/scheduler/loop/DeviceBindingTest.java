package io.myriad.scheduler.loop;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.scheduler.core.ClusterState;
import io.myriad.scheduler.core.Extenders;
import io.myriad.scheduler.core.Profile;
import io.myriad.scheduler.core.ProfileScheduler;
import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceClass;
import io.myriad.scheduler.device.DeviceGrant;
import io.myriad.scheduler.device.DeviceSlice;
import io.myriad.scheduler.device.DeviceTaintRule;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodReader;
import io.myriad.scheduler.queue.SchedulingQueue;

import static io.myriad.scheduler.core.Nodes.node;
import static io.myriad.scheduler.core.Pods.pods;
import static org.assertj.core.api.Assertions.assertThat;

/** Pods with ResourceClaims, from the queue to the binding. */
class DeviceBindingTest {
    private final FakeWriter writer = new FakeWriter();
    private final ClusterState cluster = new ClusterState();
    private final SchedulingLoop loop = new SchedulingLoop(cluster,
            List.of(ProfileScheduler.of(Profile.standard("default-scheduler"), cluster, Extenders.NONE, new Random(1))),
            new SchedulingQueue(1_000, 10_000, (place, event) -> {}), writer, new Silent());
    private long now;
    private int version;

    @BeforeEach
    void nodesWithOneDeviceEach() {
        loop.submit(new Input.Synced());
        loop.submit(new Input.Leading(true, new CompletableFuture<>()));
        for (String name : List.of("a", "b")) {
            loop.submit(new Input.NodeSeen(null, node(name).build()));
            loop.submit(new Input.SliceSeen(name, null, slice(name, "")));
        }
        loop.submit(new Input.DeviceClassSeen("gpu", null,
                DeviceClass.read(json("{metadata: {name: gpu}, spec: {selectors: [{cel: {expression: "
                        + "'device.driver == \"d\"'}}]}}"))));
    }

    private static JsonNode json(String yaml) {
        return YamlReader.read(yaml.getBytes(StandardCharsets.UTF_8));
    }

    private static DeviceSlice slice(String node, String more) {
        return DeviceSlice.read(json("""
                {metadata: {name: %s}, spec: {driver: d, nodeName: %s, pool: {name: %s, generation: 1,
                 resourceSliceCount: 1}, devices: [{name: gpu-0%s}]}}""".formatted(node, node, node, more)));
    }

    private DeviceClaim claim(String name, String status) {
        return DeviceClaim.read(
                json("""
                        {metadata: {namespace: default, name: %s, uid: uid-%s, resourceVersion: '%d'}, spec: {devices: {requests: [
                         {name: one, exactly: {deviceClassName: gpu, allocationMode: ExactCount, count: 1}}]}}, status: {%s}}"""
                        .formatted(name, name, 100 + version++, status)));
    }

    private void claimSeen(DeviceClaim before, DeviceClaim after) {
        loop.submit(new Input.DeviceClaimSeen("default", (after == null ? before : after).name(), before, after));
        step(1);
    }

    private void podSeen(Pod pod) {
        loop.submit(new Input.PodSeen(null, pod));
        step(1);
    }

    private void step(long millis) {
        now += millis;
        while (loop.step(now) == 0) {
            continue;
        }
    }

    /** Answers as the API server would have it after the write. */
    private DeviceClaim written(String name, String more) {
        Pod pod = writer.reserved.getLast();
        ObjectNode allocation = writer.granted.get(name).allocation();
        DeviceClaim claim = claim(name, "allocation: " + JsonMapper.shared().writeValueAsString(allocation)
                + ", reservedFor: [{resource: pods, name: " + pod.name() + ", uid: " + pod.uid() + "}]" + more);
        loop.submit(new Input.Reserved(pod, List.of(claim)));
        step(1);
        return claim;
    }

    @Test
    void writesTheDevicesBeforeItBinds() {
        claimSeen(null, claim("x", ""));
        podSeen(pods().devices("x").waiting("p"));
        assertThat(writer.reserved).hasSize(1);
        assertThat(writer.bound).isEmpty();
        written("x", "");
        assertThat(writer.bound).extracting(Pod::name).containsExactly("p");
        assertThat(writer.granted.get("x").allocation().at("/devices/results/0/pool").asString())
                .isEqualTo(writer.bound.getFirst().node());
    }

    @Test
    void waitsForTheClaimInSilence() {
        podSeen(pods().devices("x").waiting("p"));
        step(10_000);
        assertThat(writer.explained).isEmpty();
        claimSeen(null, claim("x", ""));
        assertThat(writer.reserved).hasSize(1);
    }

    @Test
    void givesEachDeviceOnceAndWakesWhoWaitsForOne() {
        for (String name : List.of("k", "l", "m")) {
            claimSeen(null, claim(name, ""));
            podSeen(pods().devices(name).waiting("p" + name));
        }
        assertThat(writer.reserved).extracting(Pod::node).containsExactlyInAnyOrder("a", "b");
        assertThat(writer.explained).containsExactly("pm Unschedulable 0/2 nodes are available: 2 cannot allocate all "
                + "claims. preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling. nominated:null");
        claimSeen(written("l", ""), null);
        step(1_000);
        assertThat(writer.reserved).extracting(Pod::name).containsExactly("pk", "pl", "pm");
    }

    @Test
    void freesTheDevicesWhenTheClaimCannotBeWritten() {
        claimSeen(null, claim("x", ""));
        podSeen(pods().devices("x").waiting("p"));
        loop.submit(new Input.Bound(writer.reserved.getFirst(), Input.Bound.Outcome.FAILED, "no"));
        step(1);
        assertThat(writer.explained).containsExactly("p SchedulerError no nominated:null");
        step(1_000);
        assertThat(writer.reserved).hasSize(2);
    }

    @Test
    void releasesTheClaimWhenThePodCannotBeBound() {
        claimSeen(null, claim("x", ""));
        podSeen(pods().devices("x").waiting("p"));
        written("x", "");
        loop.submit(new Input.Bound(writer.bound.getFirst(), Input.Bound.Outcome.FAILED, "no"));
        step(1);
        assertThat(writer.released).containsExactly("x from p");
    }

    @Test
    void goesWhereTheDevicesOfTheClaimAre() {
        claimSeen(null,
                claim("x", "allocation: {nodeSelector: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, "
                        + "operator: In, values: [b]}]}]}, devices: {results: [{request: one, driver: d, pool: b, device: gpu-0}]}}"));
        podSeen(pods().devices("x").waiting("p"));
        assertThat(writer.reserved).extracting(Pod::node).containsExactly("b");
        assertThat(writer.granted.get("x").allocation()).isNull();
    }

    @Test
    void deallocatesAnIdleClaimWhoseDevicesAreElsewhere() {
        claimSeen(null,
                claim("x", "allocation: {nodeSelector: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, "
                        + "operator: In, values: [gone]}]}]}, devices: {results: [{request: one, driver: d, pool: c, device: gpu-0}]}}"));
        podSeen(pods().devices("x").waiting("p"));
        assertThat(writer.released).containsExactly("x");
        assertThat(writer.explained).containsExactly("p Unschedulable 0/2 nodes are available: 2 resourceclaim not "
                + "available on the node. deallocation of ResourceClaim completed, preemption: 0/2 nodes are available: "
                + "2 Preemption is not helpful for scheduling. nominated:null");
    }

    @Test
    void waitsUntilDriversHavePreparedTheDevices() {
        loop.submit(new Input.SliceSeen("a", null,
                slice("a", ", bindingConditions: [ok], bindingFailureConditions: [no]")));
        loop.submit(new Input.SliceSeen("b", null, null));
        claimSeen(null, claim("x", ""));
        podSeen(pods().devices("x").waiting("p"));
        DeviceClaim waiting = written("x", "");
        assertThat(writer.bound).isEmpty();
        String allocation = JsonMapper.shared().writeValueAsString(writer.granted.get("x").allocation());
        claimSeen(waiting,
                claim("x", "allocation: " + allocation + ", reservedFor: [{uid: uid-p}], devices: [{driver: d, "
                        + "pool: a, device: gpu-0, conditions: [{type: ok, status: 'True'}]}]"));
        assertThat(writer.bound).hasSize(1);
    }

    @Test
    void explainsWhatIsWrongWithAClaim() {
        loop.submit(new Input.DeviceClassSeen("gpu", null, null));
        claimSeen(null, claim("x", ""));
        podSeen(pods().devices("x").waiting("p"));
        assertThat(writer.explained.getLast()).startsWith(
                "p Unschedulable 0/2 nodes are available: request one: device class gpu does not exist.");
        loop.submit(new Input.DeviceClassSeen("gpu", null, DeviceClass.read(json("{metadata: {name: gpu}, spec: "
                + "{selectors: [{cel: {expression: 'device.attributes[\"d\"].none == 1'}}]}}"))));
        step(1_000);
        assertThat(writer.explained.getLast())
                .startsWith("p SchedulerError running \"DynamicResources\" filter plugin: "
                        + "class gpu: selector #0 on device ")
                .contains("no such key: none");
    }

    private static Pod podWithExtendedResource() {
        return Objects.requireNonNull(new PodReader().read(
                ObjectBytes.of(JsonWriter.write(
                        json("""
                                {metadata: {namespace: default, name: p, uid: uid-p}, spec: {schedulerName: default-scheduler, containers: [
                                 {name: c, resources: {requests: {example.com/gpu: 1}}}]}}""")))));
    }

    @Test
    void makesAClaimForAnExtendedResourceThatNoNodeHas() {
        podSeen(podWithExtendedResource());
        assertThat(writer.explained.getFirst()).contains("2 Insufficient example.com/gpu");
        loop.submit(new Input.DeviceClassSeen("gpu", null, DeviceClass.read(json(
                "{metadata: {name: gpu}, spec: {extendedResourceName: example.com/gpu}}"))));
        step(1_000);
        DeviceGrant grant = writer.granted.values().iterator().next();
        assertThat(Objects.requireNonNull(grant.extended()).spec().at("/spec/devices/requests/0/name").asString())
                .isEqualTo("container-0-request-0");
        assertThat(grant.allocation().at("/devices/results/0/device").asString()).isEqualTo("gpu-0");
    }

    @Test
    void deletesTheClaimThatAnEarlierAttemptHasMadeForExtendedResources() {
        loop.submit(new Input.DeviceClassSeen("gpu", null, DeviceClass.read(json(
                "{metadata: {name: gpu}, spec: {extendedResourceName: example.com/gpu}}"))));
        DeviceClaim old = DeviceClaim.read(
                json("""
                        {metadata: {namespace: default, name: old, uid: old, resourceVersion: '5', annotations: {
                         resource.kubernetes.io/extended-resource-claim: 'true'}, ownerReferences: [{uid: uid-p, controller: true}]}}"""));
        claimSeen(null, old);
        podSeen(podWithExtendedResource());
        assertThat(writer.released).containsExactly("old");
        assertThat(writer.explained.getFirst()).contains("deletion of ResourceClaim completed");
        claimSeen(old, null);
        step(1_000);
        assertThat(writer.reserved).hasSize(1);
    }

    @Test
    void avoidsTaintedDevices() {
        loop.submit(new Input.TaintRuleSeen("r", DeviceTaintRule.read(
                json("{spec: {deviceSelector: {pool: a}, taint: {key: k, effect: NoSchedule}}}"))));
        claimSeen(null, claim("x", ""));
        podSeen(pods().devices("x").waiting("p"));
        assertThat(writer.reserved).extracting(Pod::node).containsExactly("b");
    }
}
