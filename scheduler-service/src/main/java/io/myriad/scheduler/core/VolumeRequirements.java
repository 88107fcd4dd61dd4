package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.NodeRequirement;
import io.myriad.model.storage.ClaimSpec;
import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.VolumeHandle;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.StorageCapacity;

/**
 * The node requirements of a pod's volumes.
 *
 * @param refusal why the pod is unschedulable on every node, or empty
 * @param bound the volumes of its bound claims; null for a volume that does not exist
 * @param unbound its claims with delayed binding, smallest first
 * @param exclusive its ReadWriteOncePod claims, as {@code namespace/name}
 * @param attached its CSI volumes that count toward a node's attach limits
 */
public record VolumeRequirements(String refusal, List<@Nullable PersistentVolume> bound, List<Unbound> unbound,
        List<String> exclusive,
        Set<VolumeHandle> attached) {
    /** The requirements of a pod without claims. */
    static final VolumeRequirements NONE = new VolumeRequirements("", List.of(), List.of(), List.of(), Set.of());

    /**
     * An unbound claim.
     *
     * @param free the matching available volumes, best first
     * @param provisions whether a volume can be provisioned dynamically
     * @param topologies the allowed topologies for provisioning
     * @param capacities the CSIStorageCapacity objects of its class; null if capacity is not tracked
     * @param selectedNode the selected node for which provisioning has already started, or empty
     */
    record Unbound(ClaimSpec spec, List<PersistentVolume> free, boolean provisions, NodeRequirement topologies,
            @Nullable List<StorageCapacity> capacities, String selectedNode) {
        private @Nullable PersistentVolume firstOn(Node node, Set<String> taken) {
            for (PersistentVolume volume : free) {
                if (!taken.contains(volume.name()) && volume.nodeAffinity().matches(node.name(), node.labels())) {
                    return volume;
                }
            }
            return null;
        }

        private boolean canBeMadeFor(Node node) {
            return provisions && topologies.matches(node.name(), node.labels());
        }

        private boolean hasRoomFor(Node node) {
            return capacities == null || capacity(node) != null;
        }

        private @Nullable StorageCapacity capacity(Node node) {
            for (StorageCapacity capacity : capacities == null ? List.<StorageCapacity>of() : capacities) {
                if (capacity.largestVolumeBytes() >= spec.size().value() && capacity.nodes().matches(node.labels())) {
                    return capacity;
                }
            }
            return null;
        }
    }

    /**
     * The volume bindings for one node.
     *
     * @param staticBindings the static bindings: the existing volume for each claim
     * @param dynamicProvisions the names of the claims to provision dynamically
     */
    public record Bindings(Map<ClaimSpec, PersistentVolume> staticBindings, List<String> dynamicProvisions) {}

    static VolumeRequirements refused(String why) {
        return new VolumeRequirements(why, List.of(), List.of(), List.of(), Set.of());
    }

    /** Whether the volumes neither exclude nor favor any node. */
    boolean isAnywhere() {
        return exclusive.isEmpty() && attached.isEmpty()
                && bound.stream().allMatch(
                        volume -> volume != null && volume.nodeAffinity().isNone() && volume.zones().isEmpty())
                && unbound.stream().allMatch(claim -> claim.provisions && claim.topologies.isNone()
                        && claim.capacities == null && claim.free.isEmpty() && claim.selectedNode.isEmpty());
    }

    /** Returns the VolumeBinding rejections for a node: at most one for bound claims and one for unbound claims. */
    List<Rejection> rejectBinding(Node node) {
        List<Rejection> rejections = new ArrayList<>(0);
        for (PersistentVolume volume : bound) {
            if (volume == null || !volume.nodeAffinity().matches(node.name(), node.labels())) {
                rejections.add(volume == null ? Rejection.VOLUME_LOST : Rejection.VOLUME_AFFINITY);
                break;
            }
        }
        Rejection missing = unbound.isEmpty() ? null : rejectUnbound(node);
        if (missing != null) {
            rejections.add(missing);
        }
        return rejections;
    }

    /** Returns the requirements without those of the volume plugins that the profile disables. */
    VolumeRequirements without(Profile profile) {
        boolean binds = profile.filters(Plugin.VOLUME_BINDING);
        boolean zones = profile.filters(Plugin.VOLUME_ZONE);
        List<@Nullable PersistentVolume> seen = new ArrayList<>();
        for (PersistentVolume volume : bound) {
            if (volume != null) {
                seen.add(volume.withTopology(binds ? volume.nodeAffinity() : NodeRequirement.NONE,
                        zones ? volume.zones() : List.of()));
            } else if (binds) {
                seen.add(null);
            }
        }
        return new VolumeRequirements(binds ? refusal : "", seen, binds ? unbound : List.of(),
                profile.filters(Plugin.VOLUME_RESTRICTIONS) ? exclusive : List.of(),
                profile.filters(Plugin.NODE_VOLUME_LIMITS) ? attached : Set.of());
    }

    private @Nullable Rejection rejectUnbound(Node node) {
        Map<ClaimSpec, PersistentVolume> given = new HashMap<>();
        List<Unbound> made = new ArrayList<>();
        if (!divide(node, given, made)) {
            return Rejection.VOLUME_UNAVAILABLE;
        }
        for (Unbound claim : made) {
            if (!claim.canBeMadeFor(node)) {
                return Rejection.VOLUME_UNAVAILABLE;
            }
            if (!claim.hasRoomFor(node)) {
                return Rejection.VOLUME_CAPACITY;
            }
        }
        return null;
    }

    /**
     * Divides the unbound claims into static bindings and dynamic provisions. Returns false if a claim has another
     * selected node.
     */
    private boolean divide(Node node, Map<ClaimSpec, PersistentVolume> given, List<Unbound> made) {
        Set<String> taken = new HashSet<>();
        for (Unbound claim : unbound) {
            if (!claim.selectedNode.isEmpty() && !claim.selectedNode.equals(node.name())) {
                return false;
            }
            PersistentVolume volume = claim.selectedNode.isEmpty() ? claim.firstOn(node, taken) : null;
            if (volume == null) {
                made.add(claim);
            } else {
                taken.add(volume.name());
                given.put(claim.spec, volume);
            }
        }
        return true;
    }

    /** Whether the zone labels of a bound volume conflict with the node's. */
    boolean isOutOfZone(Node node) {
        for (PersistentVolume volume : bound) {
            if (volume != null && !volume.zones().stream().allMatch(zone -> zone.matches(node.labels()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the bindings of the unbound claims on this node, or null if they cannot be satisfied there. */
    public @Nullable Bindings supply(Node node) {
        if (rejectUnbound(node) != null) {
            return null;
        }
        Map<ClaimSpec, PersistentVolume> given = new HashMap<>();
        List<Unbound> made = new ArrayList<>();
        divide(node, given, made);
        return new Bindings(given, made.stream().map(claim -> claim.spec.name()).toList());
    }

    /**
     * Returns the VolumeBinding score, 0 to 100, from storage utilization: that of the static bindings or, without any,
     * of the capacity for provisioning.
     */
    long score(Node node, Shape shape) {
        if (unbound.isEmpty()) {
            return 0;
        }
        Map<ClaimSpec, PersistentVolume> given = new HashMap<>();
        List<Unbound> made = new ArrayList<>();
        divide(node, given, made);
        Map<String, long[]> use = new HashMap<>(); // requested and available bytes by storage class
        given.forEach((spec, volume) -> {
            long[] sums = use.computeIfAbsent(volume.className(), any -> new long[2]);
            sums[0] += spec.size().value();
            sums[1] += volume.capacity().value();
        });
        for (Unbound claim : given.isEmpty() ? made : List.<Unbound>of()) {
            StorageCapacity capacity = claim.capacity(node);
            if (capacity != null) {
                long[] sums = use.computeIfAbsent(capacity.className(), any -> new long[2]);
                sums[0] += claim.spec.size().value();
                sums[1] = capacity.bytes();
            }
        }
        long sum = 0;
        for (long[] sums : use.values()) {
            sum += shape.score(sums[0], sums[1]);
        }
        return use.isEmpty() ? 0 : Math.round((double) sum / use.size());
    }

    /** Returns the names of the unbound claims. */
    public List<String> missing() {
        return unbound.stream().map(claim -> claim.spec.name()).toList();
    }
}
