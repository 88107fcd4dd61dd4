package io.myriad.scheduler.core;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.PersistentVolumeClaim;
import io.myriad.model.storage.StorageClass;
import io.myriad.scheduler.RealScheduler;
import io.myriad.scheduler.config.ConfigurationFile;
import io.myriad.scheduler.device.AllocationException;
import io.myriad.scheduler.device.AllocationTexts;
import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceClass;
import io.myriad.scheduler.device.DeviceGrant;
import io.myriad.scheduler.device.DeviceRequirements;
import io.myriad.scheduler.device.DeviceSlice;
import io.myriad.scheduler.device.DeviceTaintRule;
import io.myriad.scheduler.model.Attachment;
import io.myriad.scheduler.model.CsiDriver;
import io.myriad.scheduler.model.CsiNode;
import io.myriad.scheduler.model.DisruptionBudget;
import io.myriad.scheduler.model.DisruptionBudgets;
import io.myriad.scheduler.model.NodeReader;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodReader;
import io.myriad.scheduler.model.StorageCapacity;
import io.myriad.scheduler.model.Workload;

import static io.myriad.scheduler.RealScheduler.FEATURES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Myriad's scheduler and the real kube-scheduler judge the same pods in the same clusters: the same nodes are feasible with
 * the same scores, the same pods would be displaced, and users are told the same. {@code -Dclusters=N} takes more clusters,
 * {@code -Dseed=N} begins with another one.
 */
@Tag("peers")
class RealSchedulerTest {
    private static final int CLUSTERS = Integer.getInteger("clusters", 40);
    private static final int PODS_PER_CLUSTER = 50;
    private static final long FIRST_SEED = Long.getLong("seed", 1);

    /** Every other cluster has the default profile. */
    private static final List<String> PROFILES = List.of("""
            profiles:
            - pluginConfig:
              - name: NodeResourcesFit
                args:
                  ignoredResources: [example.com/gpu]
                  scoringStrategy:
                    type: MostAllocated
                    resources: [{name: cpu, weight: 2}, {name: memory}, {name: ephemeral-storage, weight: 3}]
              - name: NodeResourcesBalancedAllocation
                args: {resources: [{name: cpu}, {name: memory}, {name: example.com/gpu}]}
              - {name: InterPodAffinity, args: {hardPodAffinityWeight: 10}}
            """, """
            profiles:
            - plugins:
                score: {enabled: [{name: PodTopologySpread, weight: 5}, {name: ImageLocality}]}
              pluginConfig:
              - name: NodeResourcesFit
                args:
                  scoringStrategy:
                    type: RequestedToCapacityRatio
                    resources: [{name: cpu, weight: 3}, {name: example.com/gpu, weight: 2}]
                    requestedToCapacityRatio: {shape: [{utilization: 10, score: 2}, {utilization: 70, score: 9}]}
              - name: PodTopologySpread
                args:
                  defaultingType: List
                  defaultConstraints:
                  - {maxSkew: 1, topologyKey: example.com/rack, whenUnsatisfiable: ScheduleAnyway}
                  - {maxSkew: 4, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
              - name: NodeAffinity
                args:
                  addedAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms: [{matchExpressions: [{key: size, operator: NotIn, values: ["1"]}]}]
                    preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 7
                      preference: {matchExpressions: [{key: size, operator: In, values: ["2", "3"]}]}
              - {name: VolumeBinding, args: {shape: [{utilization: 0, score: 0}, {utilization: 100, score: 10}]}}
            """, """
            profiles:
            - plugins:
                multiPoint: {disabled: [{name: TaintToleration}, {name: VolumeZone}, {name: DefaultPreemption}]}
                preScore: {disabled: [{name: NodeResourcesBalancedAllocation}]}
                score: {disabled: [{name: NodeResourcesBalancedAllocation}]}
              pluginConfig:
              - {name: InterPodAffinity, args: {ignorePreferredTermsOfExistingPods: true}}
            """);

    @Test
    void theyDecideAlike(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        List<String> differences = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + CLUSTERS; seed++) {
            RandomCluster cluster = new RandomCluster(seed);
            Path own = Files.createDirectory(directory.resolve("seed-" + seed));
            String profiles = seed % 2 == 0 ? PROFILES.get((int) (seed / 2 % PROFILES.size())) : "";
            if (!FEATURES.isEnabled(Feature.STORAGE_CAPACITY_SCORING)) {
                profiles = profiles.replaceAll(".*name: VolumeBinding, args.*\n", "");
            }
            Myriad myriad = new Myriad(cluster.objects(), profile(own, profiles));
            try (RealScheduler real = new RealScheduler(own, cluster.objects(), profiles)) {
                for (int i = 0; i < PODS_PER_CLUSTER; i++) {
                    ObjectNode pod = cluster.pendingPod("pending-" + i);
                    String difference = difference(myriad, real.schedule(pod), pod);
                    if (!difference.isEmpty()) {
                        differences.add("seed " + seed + ", " + difference + "\n    " + pod);
                    }
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    @Test
    void theyAllocateTheSameDevices(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        assumeTrue(FEATURES.equals(Features.LATEST), "the claims have fields that older API servers drop");
        List<String> differences = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + CLUSTERS; seed++) {
            RandomDevices cluster = new RandomDevices(seed);
            Path own = Files.createDirectory(directory.resolve("seed-" + seed));
            Myriad myriad = new Myriad(cluster.objects(), profile(own, ""));
            try (RealScheduler real = new RealScheduler(own, cluster.objects(), "")) {
                for (int i = 0; i < RandomDevices.PODS; i++) {
                    ObjectNode pod = cluster.pendingPod(i);
                    RealScheduler.Verdict verdict = real.schedule(pod);
                    String difference = deviceDifference(myriad, verdict, pod);
                    if (!difference.isEmpty()) {
                        differences.add("seed " + seed + ", " + difference + "\n    " + cluster.claimOf(i));
                    }
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    private static String deviceDifference(Myriad myriad, RealScheduler.Verdict real, ObjectNode json) {
        try {
            String difference = difference(myriad, real, json);
            if (!difference.isEmpty() || real.allocations.isEmpty()) {
                return difference;
            }
        } catch (AllocationException failure) {
            // Upstream looks at several nodes at a time, and names the problem of any of them.
            return real.message.startsWith("running \"DynamicResources\" filter plugin: ")
                    ? ""
                    : json.at("/metadata/name") + ": says\n    " + real.message + "\n    not\n    "
                            + failure.getMessage();
        }
        Pod pod = myriad.pods.read(ObjectBytes.of(JsonWriter.write(json)));
        List<String> possible = new ArrayList<>();
        for (String node : real.feasible) {
            DeviceRequirements needs = Profile.standard("a").devices(myriad.cluster.devices(), pod);
            List<DeviceGrant> grants = myriad.cluster.devices().reserve(pod, needs, myriad.cluster.node(node));
            myriad.cluster.devices().release(pod);
            if (grants.isEmpty()) {
                continue; // the node itself has what the pod asks for
            }
            if (grants.getFirst().allocation() == null) {
                return ""; // it had its devices before
            }
            possible.add(AllocationTexts.of(grants.getFirst().allocation()));
        }
        String wanted = AllocationTexts.of(real.allocations.values().iterator().next());
        return possible.contains(wanted)
                ? ""
                : pod.name() + ": gets\n    " + wanted + "\n    not\n    " + String.join("\n    ", possible);
    }

    private static Profile profile(Path directory, String profiles) throws IOException {
        Path file = directory.resolve("profiles.yaml");
        Files.writeString(file,
                "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n" + profiles);
        return ConfigurationFile.read("--config", file).scheduling(FEATURES).with(FEATURES).profiles().getFirst();
    }

    private static String difference(Myriad myriad, RealScheduler.Verdict real, JsonNode json) {
        Pod pod = myriad.pods.read(ObjectBytes.of(JsonWriter.write(json)));
        Decision decision = myriad.placer.decide(pod, 0);
        if (decision instanceof Decision.Unschedulable refuse) {
            if (!real.feasible.isEmpty()) {
                return pod.name() + ": feasible are " + real.feasible + ", not " + refuse.diagnosis().message("");
            }
            String difference = refusal(myriad, real, pod, refuse);
            // When upstream tries what happens without victims, it also subtracts pods that a spread constraint has not
            // counted: those that are ending, and all of them when its selector is empty.
            return !myriad.placer.classOf(pod.template()).hardSpread.isEmpty()
                    && real.message.startsWith(refuse.diagnosis().message("")) ? "" : difference;
        }
        Map<String, Long> ranking = new TreeMap<>(myriad.placer.ranking());
        if (!ranking.keySet().equals(real.feasible)) {
            return pod.name() + ": feasible are " + real.feasible + ", not " + ranking.keySet() + " " + real.message;
        }
        Map<String, Long> scores = real.feasible.stream().collect(Collectors.toMap(node -> node, real::score));
        return scores.equals(ranking) ? "" : pod.name() + ": scores are " + real.scores + ", not " + ranking;
    }

    private static String refusal(Myriad myriad, RealScheduler.Verdict real, Pod pod, Decision.Unschedulable refuse) {
        Diagnosis diagnosis = refuse.diagnosis();
        Map<String, Set<String>> victims = new TreeMap<>();
        List<Preemptor.Candidate> candidates = myriad.preemptor.candidates(pod, diagnosis.preemptionCandidates(),
                myriad.budgets, new TreeMap<>());
        for (Preemptor.Candidate candidate : candidates) {
            victims.put(candidate.node().name,
                    candidate.victims().stream().map(Pod::uid).collect(Collectors.toCollection(TreeSet::new)));
        }
        Preemptor.Outcome outcome = myriad.preemptor.find(pod, diagnosis, myriad.budgets);
        if (pod.pending().preempts() && !victims.equals(real.victims)) {
            return pod.name() + ": victims are " + real.victims + ", not " + victims + "; " + real.message;
        }
        String nominated = outcome.node() == null ? pod.pending().nominatedNode() : outcome.node();
        if (!nominated.equals(real.nominated) && !areEqual(candidates, nominated, real.nominated)) {
            return pod.name() + ": room is made on " + real.nominated + ", not on " + nominated + ": " + victims;
        }
        String message = refuse.message(outcome.message());
        if (!nominated.equals(real.nominated)) {
            message = message.replace("on node " + nominated + ",", "on node " + real.nominated + ",");
        }
        // Older versions word the results of the PostFilter plugins differently.
        boolean same = FEATURES.equals(Features.LATEST)
                ? message.equals(real.message)
                : real.message.startsWith(diagnosis.message(""));
        return same ? "" : pod.name() + ": says\n    " + real.message + "\n    not\n    " + message;
    }

    /** Whether both nodes are as good for preemption: one is taken at random then. */
    private static boolean areEqual(List<Preemptor.Candidate> candidates, String one, String other) {
        List<Preemptor.Candidate> both = candidates.stream()
                .filter(candidate -> Set.of(one, other).contains(candidate.node().name)).toList();
        return both.size() == 2 && Preemptor.BETTER.compare(both.getFirst(), both.getLast()) == 0;
    }

    /** Myriad's decisions, without its loop. */
    private static final class Myriad {
        final PodReader pods = new PodReader();
        final ClusterState cluster = new ClusterState();
        final SchedulingAlgorithm placer;
        final Preemptor preemptor;
        final DisruptionBudgets budgets = new DisruptionBudgets();

        Myriad(Map<String, List<ObjectNode>> objects, Profile profile) {
            this.placer = new SchedulingAlgorithm(cluster, profile, Extenders.NONE, new Random(1));
            this.preemptor = new Preemptor(cluster, placer, profile, Extenders.NONE, new Random(1));
            objects.forEach((path, list) -> list.forEach(object -> take(path, object)));
        }

        private void take(String path, JsonNode object) {
            String namespace = object.at("/metadata/namespace").asString("");
            String name = object.at("/metadata/name").asString();
            JsonNode selector = object.at("/spec/selector");
            switch (path.substring(path.lastIndexOf('/') + 1)) {
                case "nodes" -> cluster.setNode(NodeReader.read(object));
                case "pods" -> cluster.addPod(pods.read(ObjectBytes.of(JsonWriter.write(object))));
                case "namespaces" ->
                    cluster.setNamespace(name, PodReader.strings(object.at("/metadata/labels")));
                case "services" -> cluster.setService(namespace, name, PodReader.strings(selector));
                case "replicasets" -> cluster.setWorkload(namespace, new Workload(Workload.Kind.REPLICA_SET, name),
                        LabelSelector.of(selector));
                case "poddisruptionbudgets" -> {
                    DisruptionBudget budget = DisruptionBudget.read(object);
                    budgets.set(budget.namespace(), budget.name(), budget);
                }
                case "persistentvolumeclaims" ->
                    cluster.volumes().setClaim(namespace, name, PersistentVolumeClaim.of(object));
                case "persistentvolumes" -> cluster.volumes().setVolume(name, PersistentVolume.of(object));
                case "storageclasses" -> cluster.volumes().setClass(name, StorageClass.of(object));
                case "csidrivers" -> cluster.volumes().setDriver(name, CsiDriver.read(object));
                case "csinodes" -> cluster.volumes().setDriversOf(name, CsiNode.read(object));
                case "csistoragecapacities" ->
                    cluster.volumes().setCapacity(namespace, name, StorageCapacity.read(object));
                case "resourceclaims" -> cluster.devices().setClaim(namespace, name, DeviceClaim.read(object));
                case "resourceslices" -> cluster.devices().setSlice(name, DeviceSlice.read(object));
                case "deviceclasses" -> cluster.devices().setClass(name, DeviceClass.read(object));
                case "devicetaintrules" -> cluster.devices().setTaintRule(name, DeviceTaintRule.read(object));
                case "volumeattachments" -> cluster.volumes().setAttachment(name, Attachment.read(object));
                default -> {
                }
            }
        }
    }
}
