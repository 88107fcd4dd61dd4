package io.myriad.scheduler.core;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.api.selector.NodeTerm;
import io.myriad.api.value.Quantity;
import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.PersistentVolumeClaim;
import io.myriad.model.storage.StorageClass;
import io.myriad.model.storage.ZoneLabel;
import io.myriad.scheduler.model.CsiDriver;
import io.myriad.scheduler.model.CsiNode;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.StorageCapacity;

import static io.myriad.scheduler.core.Nodes.node;
import static io.myriad.scheduler.core.Pods.pods;
import static org.assertj.core.api.Assertions.assertThat;

class VolumeStateTest {
    private static final NodeRequirement IN_ZONE_Y = new NodeRequirement(LabelSelector.everything(),
            List.of(new NodeTerm(LabelSelector.parse("topology.kubernetes.io/zone=y"), List.of(), true)), null);

    private final ClusterState cluster = new ClusterState();
    private final VolumeState volumes = cluster.volumes();
    private final SchedulingAlgorithm placer = new SchedulingAlgorithm(cluster, new Random(1));

    @BeforeEach
    void twoZones() {
        cluster.setNode(node("a").zone("x").build());
        cluster.setNode(node("b").zone("y").build());
        cluster.setNode(node("c").zone("x").build());
        volumes.setClass("now", new StorageClass(false, "csi.example.com", NodeRequirement.NONE, false));
        volumes.setClass("later", new StorageClass(true, "csi.example.com", NodeRequirement.NONE, false));
        volumes.setClass("later-in-y", new StorageClass(true, "csi.example.com", IN_ZONE_Y, false));
        volumes.setClass("local", new StorageClass(true, "", NodeRequirement.NONE, false));
        volumes.setVolume("everywhere", Volumes.volume("everywhere", "", "1Gi", ""));
        volumes.setVolume("in-y", Volumes.volume("in-y", "", "1Gi", "y"));
    }

    private void claim(String name, String className, String volume, String selectedNode) {
        volumes.setClaim("default", name, Volumes.claim(name, className, volume, selectedNode));
    }

    private String decide(Pod pod) {
        return switch (placer.decide(pod, 0)) {
            case Decision.Scheduled place -> place.node();
            case Decision.Unschedulable refuse -> refuse.diagnosis().message("");
        };
    }

    @Test
    void goesWhereItsVolumesAre() {
        claim("c", "", "in-y", "");
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("b");
        cluster.setNode(node("b").zone("y").cordoned().build());
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("0/3 nodes are available: "
                + "1 node(s) were unschedulable, 2 node(s) didn't match PersistentVolume's node affinity.");
    }

    @Test
    void goesWhereItsVolumesCanBeMade() {
        claim("c", "later-in-y", "", "");
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("b");
        claim("c", "later", "", "c");
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("c");
        claim("c", "local", "", "");
        assertThat(decide(pods().claim("c").waiting("p")))
                .isEqualTo("0/3 nodes are available: 3 node(s) didn't find available persistent volumes to bind.");
    }

    @Test
    void goesWhereThereIsAFreeVolume() {
        claim("c", "local", "", "");
        volumes.setVolume("small", Volumes.volume("small", "local", "1Mi", "x"));
        volumes.setVolume("large", Volumes.volume("large", "local", "9Gi", "y"));
        volumes.setVolume("right", Volumes.volume("right", "local", "2Gi", "y"));
        Pod pod = pods().claim("c").waiting("p");
        assertThat(decide(pod)).isEqualTo("b");
        assertThat(volumes.needs(pod).supply(cluster.node("b")).staticBindings().values())
                .extracting(volume -> volume.name()).containsExactly("right");
        volumes.assume("right", pod);
        volumes.assume("large", pod);
        assertThat(decide(pods().claim("c").waiting("q"))).contains("didn't find available persistent volumes");
        volumes.revertAssumed(pod.uid());
        assertThat(decide(pods().claim("c").waiting("q"))).isEqualTo("b");
    }

    @Test
    void goesNowhereWithoutItsVolumes() {
        claim("c", "now", "", "");
        assertThat(decide(pods().claim("c").waiting("p")))
                .isEqualTo("0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found");
        assertThat(decide(pods().claim("d").waiting("p")))
                .isEqualTo("0/3 nodes are available: persistentvolumeclaim \"d\" not found. not found");
        assertThat(decide(pods().ephemeral("p-v").waiting("p"))).isEqualTo("0/3 nodes are available: waiting for "
                + "ephemeral volume controller to create the persistentvolumeclaim \"p-v\". not found");
        assertThat(decide(pods().ephemeral("c").waiting("p"))).isEqualTo("0/3 nodes are available: "
                + "PVC default/c was not created for pod default/p (pod is not owner). not found");
        claim("c", "", "gone", "");
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("0/3 nodes are available: "
                + "3 node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s).");
        volumes.setClaim("default", "c", new PersistentVolumeClaim("", "", "v", "Bound", true, false, "",
                Quantity.parse("1"), Quantity.parse("1"), List.of(), null));
        assertThat(decide(pods().claim("c").waiting("p")))
                .isEqualTo("0/3 nodes are available: persistentvolumeclaim \"c\" is being deleted. not found");
        volumes.setClaim("default", "c", new PersistentVolumeClaim("", "", "v", "Lost", false, false, "",
                Quantity.parse("1"), Quantity.parse("1"), List.of(), null));
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("0/3 nodes are available: "
                + "persistentvolumeclaim \"c\" bound to non-existent persistentvolume \"v\". not found");
    }

    @Test
    void goesAnywhereWithVolumesThatAreReachedFromEverywhere() {
        claim("c", "", "everywhere", "");
        claim("d", "later", "", "");
        assertThat(decide(pods().claim("c").claim("d").waiting("p"))).isIn(Set.of("a", "b", "c"));
    }

    @Test
    void goesNowhereWhileAnotherPodHasAClaimForOne() {
        volumes.setClaim("default", "c", new PersistentVolumeClaim("", "", "everywhere", "Bound", false, true, "",
                Quantity.parse("1"), Quantity.parse("1"), List.of(), null));
        Pod first = pods().claim("c").on("a", "first");
        cluster.addPod(first);
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("0/3 nodes are available: "
                + "3 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use "
                + "by another pod.");
        cluster.removePod(first);
        assertThat(decide(pods().claim("c").waiting("p"))).isIn(Set.of("a", "b", "c"));
    }

    @Test
    void goesWhereAnotherVolumeCanBeAttached() {
        claim("c", "later", "", "");
        claim("d", "later", "", "");
        for (String name : Set.of("a", "b", "c")) {
            volumes.setDriversOf(name, new CsiNode(Map.of("csi.example.com", name.equals("b") ? 2 : 1)));
            cluster.addPod(pods().claim("d").on(name, "on-" + name));
        }
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("b");
        volumes.setDriversOf("b", new CsiNode(Map.of("csi.example.com", 1)));
        assertThat(decide(pods().claim("c").waiting("p")))
                .isEqualTo("0/3 nodes are available: 3 node(s) exceed max volume count.");
        assertThat(decide(pods().claim("d").waiting("p"))).isIn(Set.of("a", "b", "c"));
    }

    @Test
    void goesWhereTheDriverIs() {
        claim("c", "later", "", "");
        volumes.setDriver("csi.example.com", new CsiDriver(false, true));
        volumes.setDriversOf("b", new CsiNode(Map.of("csi.example.com", 9)));
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("b");
        volumes.setDriversOf("b", null);
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo(
                "0/3 nodes are available: 3 csi.example.com CSI driver is not installed on the node.");
    }

    @Test
    void goesWhereStorageIsLeft() {
        claim("c", "later", "", "");
        volumes.setDriver("csi.example.com", new CsiDriver(true, false));
        volumes.setCapacity("default", "x", new StorageCapacity("later", LabelSelector.everything(), 1 << 29, 1 << 29));
        assertThat(decide(pods().claim("c").waiting("p")))
                .isEqualTo("0/3 nodes are available: 3 node(s) did not have enough free storage.");
        LabelSelector inY = LabelSelector.parse("topology.kubernetes.io/zone=y");
        volumes.setCapacity("default", "y", new StorageCapacity("later", inY, 4L << 30, 4L << 30));
        assertThat(decide(pods().claim("c").waiting("p"))).isEqualTo("b");
        assertThat(volumes.needs(pods().claim("c").waiting("p")).score(cluster.node("b"), Shape.LEAST_USED))
                .isEqualTo(75);
    }

    @Test
    void goesToTheZoneThatItsVolumeNames() {
        claim("c", "", "labelled", "");
        PersistentVolume volume = Volumes.volume("labelled", "", "1Gi", "");
        volumes.setVolume("labelled", volume.withTopology(volume.nodeAffinity(),
                List.of(new ZoneLabel("failure-domain.beta.kubernetes.io/zone", Set.of("y", "z")))));
        assertThat(decide(pods().claim("c").waiting("p"))).isIn(Set.of("b", "c"));
    }
}
