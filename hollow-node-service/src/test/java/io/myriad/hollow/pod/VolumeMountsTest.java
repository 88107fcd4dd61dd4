package io.myriad.hollow.pod;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.BehaviorRules;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.PodViewReader;
import io.myriad.hollow.node.NodeLoopFixture;
import io.myriad.hollow.node.TestNode;

import static org.assertj.core.api.Assertions.assertThat;

/** A ReadWriteOnce volume is used on one node at a time. */
class VolumeMountsTest extends NodeLoopFixture {
    private static final String RUNNING = "'phase':'Running','podIP':'10.128.0.5','containerStatuses':"
            + "[{'name':'c','state':{'running':{'startedAt':'2025-12-31T00:00:00Z'}}}]";

    private final PodViewReader reader = new PodViewReader(BehaviorRules.NONE);
    private final Map<String, Integer> nodes = new HashMap<>();
    private final Map<String, String> phases = new HashMap<>();
    private String mode = "ReadWriteOnce";
    private String provisioner = "simulated.myriad.io";

    @BeforeEach
    void registerTwoNodes() {
        loop = loop(2, 100);
        exist(manifest(0), manifest(1));
    }

    private void listed(int... listed) {
        for (int node : listed) {
            tell(new NodeInput.PodsListed(node));
        }
    }

    private PodView see(int node, String name, String metadata, String status, String... claims) {
        List<String> volumes = List.of(claims).stream()
                .map("{'name':'%1$s','persistentVolumeClaim':{'claimName':'%1$s'}}"::formatted).toList();
        List<String> mounts = List.of(claims).stream().map("{'name':'%s'}"::formatted).toList();
        String policy = metadata.contains("run-seconds") ? "Never" : "Always";
        PodView pod = TestNode.pod(reader, name, metadata, "'restartPolicy':'" + policy + "','volumes':" + volumes
                + ",'containers':[{'name':'c','image':'app','volumeMounts':" + mounts + "}]", status);
        nodes.put(name, node);
        tell(new NodeInput.PodSeen(node, null, pod));
        return pod;
    }

    private PodView start(int node, String name, String... claims) {
        PodView pod = see(node, name, "", "", claims);
        run(300);
        return pod;
    }

    /** Lets time pass, and answers reads of claims and writes of pods. */
    private void run(long millis) {
        for (long until = now + millis; now < until;) {
            pass(10);
            for (String call : api.take()) {
                String[] words = call.split("[ /]", -1);
                if (call.startsWith("read CLAIM")) {
                    tell(NodeInput.ObjectRead.of(0, new ObjectName(ObjectName.Kind.CLAIM, words[2], words[3]), 200,
                            JsonMapper.shared().readTree("""
                                    {"metadata": {"annotations": {"volume.kubernetes.io/storage-provisioner": "%s"}},
                                     "spec": {"accessModes": ["%s"], "volumeName": "pv-%s"},
                                     "status": {"phase": "Bound"}}"""
                                    .formatted(provisioner, mode, words[3]))));
                } else if (words[0].equals("pod")) {
                    phases.put(words[1], words[2]);
                    tell(new NodeInput.PodWritten(nodes.getOrDefault(words[1], 0), "uid-" + words[1], 200));
                }
            }
        }
    }

    private List<String> conflicts() {
        return api.events.stream().filter(event -> event.contains("FailedAttachVolume")).toList();
    }

    @Test
    void aPodWaitsUntilAllPodsOfTheOtherNodeAreGone() {
        listed(0, 1);
        PodView first = start(0, "a", "data");
        PodView second = start(0, "b", "data");
        start(1, "c", "data");
        run(3_000);
        assertThat(phases).isEqualTo(Map.of("a", "Running", "b", "Running", "c", "Pending"));
        assertThat(api.podPatches.getLast().at("/status/containerStatuses/0/state/waiting/reason").asString())
                .isEqualTo("ContainerCreating");
        assertThat(conflicts()).containsExactly("c FailedAttachVolume: Waiting for detach for volume \"pv-data\""
                + " Volume is already used by pod(s) a, b");
        tell(new NodeInput.PodSeen(0, first, null));
        run(1_100);
        assertThat(phases).containsEntry("c", "Pending");
        tell(new NodeInput.PodSeen(0, second, null));
        start(0, "replacement", "data");
        assertThat(phases).containsEntry("c", "Running").containsEntry("replacement", "Pending");
    }

    @Test
    void aPodThatEndsReleasesItsVolume() {
        listed(0, 1);
        see(0, "a", "'annotations':{'myriad.io/run-seconds':'2'}", "", "data");
        run(300);
        start(1, "b", "data");
        assertThat(phases).isEqualTo(Map.of("a", "Running", "b", "Pending"));
        run(3_000);
        assertThat(phases).isEqualTo(Map.of("a", "Succeeded", "b", "Running"));
    }

    @ParameterizedTest
    @CsvSource({"ReadWriteMany, simulated.myriad.io", "ReadOnlyMany, simulated.myriad.io", "ReadWriteOnce, ''"})
    void otherVolumesAreSharedWithoutDelay(String accessMode, String provisionedBy) {
        mode = accessMode;
        provisioner = provisionedBy;
        listed(0);
        start(0, "a", "data");
        start(1, "b", "data");
        assertThat(phases).isEqualTo(Map.of("a", "Running", "b", "Running"));
    }

    @Test
    void aWaitingPodHoldsNoneOfItsVolumes() {
        listed(0, 1);
        start(0, "a", "second");
        start(1, "b", "first", "second");
        start(0, "c", "first");
        assertThat(phases).isEqualTo(Map.of("a", "Running", "b", "Pending", "c", "Running"));
    }

    @Test
    void afterARestartTheRunningPodKeepsTheVolumeEvenIfItIsSeenLast() {
        start(1, "waiting", "data");
        listed(1);
        run(5_000);
        assertThat(conflicts()).isEmpty();
        see(0, "running", "", RUNNING, "data");
        see(0, "ended", "", "'phase':'Succeeded','podIP':'10.128.0.6'", "data");
        listed(0);
        run(1_100);
        assertThat(phases).containsEntry("waiting", "Pending");
        assertThat(conflicts()).singleElement().asString().endsWith("used by pod(s) running");
    }

    @Test
    void aNodeThatNeverListsItsPodsDoesNotBlockVolumesForEver() {
        listed(1);
        start(1, "a", "data");
        assertThat(phases).containsEntry("a", "Pending");
        run(VolumeMounts.LISTING_PAUSE_MAX_MILLIS + 1_000);
        assertThat(phases).containsEntry("a", "Running");
    }
}
