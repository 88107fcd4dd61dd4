package io.myriad.scheduler.core;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.version.Features;
import io.myriad.model.taint.Taint;
import io.myriad.scheduler.config.ConfigurationFile;
import io.myriad.scheduler.model.DisruptionBudgets;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.Workload;

import static io.myriad.scheduler.core.Nodes.node;
import static io.myriad.scheduler.core.Pods.pods;
import static org.assertj.core.api.Assertions.assertThat;

/** What profiles change. {@link RealSchedulerTest} compares more of them with upstream. */
class ProfileTest {
    @TempDir
    private Path directory;
    private final ClusterState cluster = new ClusterState();

    /** The node that the pod gets, or why it gets none. */
    private String decide(Pod pod, String profile) throws IOException {
        Path file = Files.writeString(directory.resolve("profile.yaml"),
                "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles:\n- "
                        + profile);
        ProfileScheduler algorithm = ProfileScheduler.of(
                ConfigurationFile.read("--config", file).scheduling(Features.LATEST).profiles().getFirst(),
                cluster,
                Extenders.NONE, new Random(1));
        return switch (algorithm.algorithm().decide(pod, 0)) {
            case Decision.Scheduled place -> place.node();
            case Decision.Unschedulable refuse -> refuse.diagnosis()
                    .message(algorithm.preemptor().find(pod, refuse.diagnosis(), new DisruptionBudgets()).message());
        };
    }

    private static String arguments(String plugin, String arguments) {
        return "pluginConfig: [{name: " + plugin + ", args: {" + arguments + "}}]";
    }

    @Test
    void mayFillNodesUp() throws IOException {
        cluster.setNode(node("empty").build());
        cluster.setNode(node("used").build());
        cluster.addPod(pods().cpu(1000).memory(2048).on("used", "x"));
        Pod pod = pods().cpu(100).memory(200).waiting("p");
        assertThat(decide(pod, "{}")).isEqualTo("empty");
        assertThat(decide(pod, arguments("NodeResourcesFit", "scoringStrategy: {type: MostAllocated}")))
                .isEqualTo("used");
        assertThat(decide(pod, arguments("NodeResourcesFit", "scoringStrategy: {type: RequestedToCapacityRatio, "
                + "requestedToCapacityRatio: {shape: [{utilization: 0, score: 0}, {utilization: 100, score: 10}]}}")))
                .isEqualTo("used");
    }

    @Test
    void mayLeaveOutFilters() throws IOException {
        cluster.setNode(node("a").cordoned().taint("k", "v", Taint.Effect.NO_SCHEDULE).cpu(10).build());
        Pod pod = pods().cpu(100).onNodesWith("disk", "ssd").port(80).waiting("p");
        assertThat(decide(pod, "{}")).startsWith("0/1 nodes are available: 1 node(s) were unschedulable.");
        assertThat(decide(pod, "plugins: {multiPoint: {disabled: [{name: NodeUnschedulable}, {name: TaintToleration}, "
                + "{name: NodeAffinity}, {name: NodeResourcesFit}]}}")).isEqualTo("a");
    }

    @Test
    void mayIgnoreResources() throws IOException {
        cluster.setNode(node("a").build());
        Pod pod = pods().scalar("example.com/gpu", 1).waiting("p");
        assertThat(decide(pod, "{}")).contains("1 Insufficient example.com/gpu.");
        assertThat(decide(pod, arguments("NodeResourcesFit", "ignoredResources: [example.com/gpu]"))).isEqualTo("a");
        assertThat(decide(pod, arguments("NodeResourcesFit", "ignoredResourceGroups: [example.com]"))).isEqualTo("a");
    }

    @Test
    void mayChooseNodesForAllPods() throws IOException {
        cluster.setNode(node("a").label("size", "1").build());
        cluster.setNode(node("b").label("size", "2").build());
        String terms = "{matchExpressions: [{key: size, operator: In, values: [%s]}]}";
        String required = "addedAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: ["
                + terms
                + "]}}";
        assertThat(decide(pods().waiting("p"), arguments("NodeAffinity", required.formatted("'2'")))).isEqualTo("b");
        assertThat(decide(pods().waiting("p"), arguments("NodeAffinity", required.formatted("'3'"))))
                .startsWith("0/2 nodes are available: 2 node(s) didn't match scheduler-enforced node affinity.");
        assertThat(decide(pods().waiting("p"), arguments("NodeAffinity",
                "addedAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: "
                        + terms.formatted("'2'") + "}]}")))
                .isEqualTo("b");
    }

    @Test
    void maySpreadPodsOfOneOwner() throws IOException {
        Workload owner = new Workload(Workload.Kind.REPLICA_SET, "web");
        cluster.setWorkload("default", owner, LabelSelector.parse("app=web"));
        cluster.setNode(node("a").build());
        cluster.addPod(pods().label("app", "web").of(owner).on("a", "x"));
        cluster.setNode(node("b").cordoned().build());
        Pod pod = pods().label("app", "web").of(owner).waiting("p");
        assertThat(decide(pod, "{}")).isEqualTo("a");
        assertThat(decide(pod, arguments("PodTopologySpread", "defaultingType: List, defaultConstraints: [{maxSkew: 1, "
                + "topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}]")))
                .contains("1 node(s) didn't match pod topology spread constraints");
    }

    @Test
    void mayNotDisplacePods() throws IOException {
        cluster.setNode(node("a").cpu(100).build());
        cluster.addPod(pods().cpu(100).on("a", "x"));
        Pod pod = Pods.waiting(pods().cpu(100).template(), "p", 5);
        assertThat(decide(pod, "{}")).endsWith("preempting 1 victims");
        assertThat(decide(pod, "plugins: {postFilter: {disabled: [{name: DefaultPreemption}]}}"))
                .isEqualTo("0/1 nodes are available: 1 Insufficient cpu.");
    }
}
