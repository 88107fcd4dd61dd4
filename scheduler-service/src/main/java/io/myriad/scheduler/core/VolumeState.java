package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.model.storage.ClaimSpec;
import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.PersistentVolumeClaim;
import io.myriad.model.storage.StorageClass;
import io.myriad.model.storage.VolumeHandle;
import io.myriad.scheduler.model.Attachment;
import io.myriad.scheduler.model.ClaimUse;
import io.myriad.scheduler.model.CsiDriver;
import io.myriad.scheduler.model.CsiNode;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.StorageCapacity;

/** The cluster's claims, volumes, StorageClasses and CSI objects, as the volume plugins use them. */
public final class VolumeState {
    private static final Set<Plugin> PLUGINS = Set.of(Plugin.VOLUME_RESTRICTIONS, Plugin.NODE_VOLUME_LIMITS,
            Plugin.VOLUME_BINDING, Plugin.VOLUME_ZONE);

    private final Map<String, PersistentVolumeClaim> claims = new HashMap<>();
    private final Map<String, PersistentVolume> volumes = new HashMap<>();
    /** The unbound volumes, including pre-bound ones, by storage class and name. */
    private final Map<String, Map<String, PersistentVolume>> free = new HashMap<>();
    /** The assumed bindings that have not been observed yet: maps a volume name to the pod's UID. */
    private final Map<String, String> assumed = new HashMap<>();
    private final Map<String, StorageClass> classes = new HashMap<>();
    private final Map<String, CsiDriver> drivers = new HashMap<>();
    private final Map<String, CsiNode> driversByNode = new HashMap<>();
    private final Map<String, StorageCapacity> capacities = new HashMap<>();
    private final Map<String, Attachment> attachments = new HashMap<>();
    private final Map<String, Map<String, Attachment>> attachedTo = new HashMap<>();
    /** The number of scheduled pods that use each claim. */
    private final Map<String, Integer> users = new HashMap<>();

    /** Adds or updates a claim, or removes it if null. */
    public void setClaim(String namespace, String name, @Nullable PersistentVolumeClaim claim) {
        set(claims, namespace + "/" + name, claim);
    }

    /** Adds or updates a volume, or removes it if null. */
    public void setVolume(String name, @Nullable PersistentVolume volume) {
        PersistentVolume before = volumes.get(name);
        if (before != null) {
            free.computeIfPresent(before.className(), (key, some) -> {
                some.remove(name);
                return some.isEmpty() ? null : some;
            });
        }
        assumed.remove(name);
        set(volumes, name, volume);
        if (volume != null && volume.claimUid().isEmpty()) {
            free.computeIfAbsent(volume.className(), any -> new HashMap<>()).put(name, volume);
        }
    }

    /** Assumes that the volume is bound to a claim of this pod. */
    public void assume(String volume, Pod pod) {
        assumed.put(volume, pod.uid());
    }

    /** Reverts the assumed volume bindings of the pod with this UID. */
    public void revertAssumed(String pod) {
        assumed.values().removeIf(pod::equals);
    }

    /** Adds or updates a StorageClass, or removes it if null. */
    public void setClass(String name, @Nullable StorageClass storageClass) {
        set(classes, name, storageClass);
    }

    private static <T> void set(Map<String, T> map, String key, @Nullable T value) {
        if (value == null) {
            map.remove(key);
        } else {
            map.put(key, value);
        }
    }

    // ---- CSI objects

    /** Adds or updates a CSIDriver, or removes it if null. */
    public void setDriver(String name, @Nullable CsiDriver driver) {
        set(drivers, name, driver);
    }

    /** Adds or updates a node's CSINode, or removes it if null. */
    public void setDriversOf(String node, @Nullable CsiNode driversOfNode) {
        set(driversByNode, node, driversOfNode);
    }

    /** Adds or updates a CSIStorageCapacity, or removes it if null. */
    public void setCapacity(String namespace, String name, @Nullable StorageCapacity capacity) {
        set(capacities, namespace + "/" + name, capacity);
    }

    /** Adds or updates a VolumeAttachment, or removes it if null. */
    public void setAttachment(String name, @Nullable Attachment attachment) {
        Attachment before = attachments.get(name);
        if (before != null) {
            attachedTo.getOrDefault(before.node(), Map.of()).remove(name);
        }
        set(attachments, name, attachment);
        if (attachment != null) {
            attachedTo.computeIfAbsent(attachment.node(), any -> new HashMap<>()).put(name, attachment);
        }
    }

    // ---- pod requirements

    /** Counts a pod's claims as used (1) or no longer used (-1). */
    void use(Pod pod, int delta) {
        for (ClaimUse use : pod.template().claims()) {
            if (!use.ephemeral()) {
                users.merge(pod.namespace() + "/" + use.name(), delta,
                        (before, more) -> before + more == 0 ? null : before + more);
            }
        }
    }

    /** Returns the node requirements of a pod's volumes for the plugins that the profile enables. */
    VolumeRequirements needs(Pod pod, Profile profile) {
        VolumeRequirements needs = needs(pod);
        return needs == VolumeRequirements.NONE || profile.filters().containsAll(PLUGINS)
                ? needs
                : needs.without(profile);
    }

    /** Returns the node requirements of a pod's volumes. */
    public VolumeRequirements needs(Pod pod) {
        List<ClaimUse> uses = pod.template().claims();
        if (uses.isEmpty()) {
            return VolumeRequirements.NONE;
        }
        for (ClaimUse use : uses) {
            String refusal = refusal(pod, use, claims.get(pod.namespace() + "/" + use.name()));
            if (!refusal.isEmpty()) {
                return VolumeRequirements.refused(refusal);
            }
        }
        List<@Nullable PersistentVolume> bound = new ArrayList<>();
        List<VolumeRequirements.Unbound> unbound = new ArrayList<>();
        List<String> exclusive = new ArrayList<>(0);
        for (ClaimUse use : uses) {
            String key = pod.namespace() + "/" + use.name();
            PersistentVolumeClaim claim = claims.get(key);
            if (claim == null) {
                continue;
            }
            if (claim.readWriteOncePod() && !use.ephemeral()) {
                exclusive.add(key);
            }
            if (claim.pendingSpec() == null) {
                bound.add(volumes.get(claim.volumeName()));
                continue;
            }
            StorageClass storageClass = classes.get(claim.className());
            if (storageClass == null || !storageClass.waitsForFirstConsumer() || !claim.volumeName().isEmpty()) {
                return VolumeRequirements.refused("pod has unbound immediate PersistentVolumeClaims");
            }
            unbound.add(unbound(claim, claim.pendingSpec(), storageClass));
        }
        unbound.sort(Comparator.comparing(one -> one.spec().size()));
        return new VolumeRequirements("", bound, unbound, exclusive, attachable(pod));
    }

    private VolumeRequirements.Unbound unbound(PersistentVolumeClaim claim, ClaimSpec spec, StorageClass storageClass) {
        CsiDriver driver = drivers.get(storageClass.provisioner());
        List<StorageCapacity> room = driver == null || !driver.tracksCapacity()
                ? null
                : capacities.values().stream().filter(capacity -> capacity.className().equals(claim.className()))
                        .toList();
        return new VolumeRequirements.Unbound(spec, free(spec), storageClass.provisions(),
                storageClass.allowedTopologies(),
                room,
                claim.selectedNode());
    }

    /** Returns the available volumes that match a claim: pre-bound ones first, then by ascending capacity. */
    private List<PersistentVolume> free(ClaimSpec spec) {
        return free.getOrDefault(spec.className(), Map.of()).values().stream()
                .filter(volume -> !assumed.containsKey(volume.name()) && spec.accepts(volume))
                .sorted(Comparator.comparing((PersistentVolume volume) -> !spec.owns(volume))
                        .thenComparing(volume -> volume.capacity())
                        .thenComparing(volume -> volume.name()))
                .toList();
    }

    // ---- node volume limits

    /** Returns the pod's CSI volumes whose driver has an attach limit or must be installed on the node. */
    private Set<VolumeHandle> attachable(Pod pod) {
        if (driversByNode.isEmpty() && drivers.isEmpty()) {
            return Set.of();
        }
        Set<VolumeHandle> handles = handles(pod);
        handles.removeIf(handle -> !needsNode(handle.driver())
                && driversByNode.values().stream().noneMatch(node -> node.limits(handle.driver())));
        return handles;
    }

    private boolean needsNode(String driver) {
        CsiDriver known = drivers.get(driver);
        return known != null && known.needsNode();
    }

    private Set<VolumeHandle> handles(Pod pod) {
        Set<VolumeHandle> handles = new HashSet<>();
        for (ClaimUse use : pod.template().claims()) {
            String key = pod.namespace() + "/" + use.name();
            PersistentVolumeClaim claim = claims.get(key);
            PersistentVolume volume = claim == null ? null : volumes.get(claim.volumeName());
            StorageClass storageClass = claim == null ? null : classes.get(claim.className());
            if (volume != null) {
                if (volume.handle() != null) {
                    handles.add(volume.handle());
                }
            } else if (storageClass != null) {
                handles.add(new VolumeHandle(
                        storageClass.provisions() ? storageClass.provisioner() : StorageClass.NO_PROVISIONER,
                        "claim " + key));
            }
        }
        return handles;
    }

    /** Returns a CSI driver that the pod requires but the node lacks, or null. */
    @Nullable
    String missingDriver(VolumeRequirements needs, NodeState node) {
        for (VolumeHandle volume : needs.attached()) {
            if (needsNode(volume.driver())
                    && !driversByNode.getOrDefault(node.name, CsiNode.NONE).limits().containsKey(volume.driver())) {
                return volume.driver();
            }
        }
        return null;
    }

    private boolean exceedsLimits(VolumeRequirements needs, NodeState node) {
        CsiNode limits = driversByNode.get(node.name);
        if (limits == null || needs.attached().stream().noneMatch(volume -> limits.limits(volume.driver()))) {
            return false;
        }
        Set<VolumeHandle> there = new HashSet<>();
        for (Pod pod : node.pods) {
            if (!pod.template().claims().isEmpty()) {
                there.addAll(handles(pod));
            }
        }
        Set<VolumeHandle> wanted = new HashSet<>(needs.attached());
        wanted.removeAll(there);
        for (Attachment attachment : attachedTo.getOrDefault(node.name, Map.of()).values()) {
            PersistentVolume volume = volumes.get(attachment.volume());
            if (volume != null && volume.handle() != null) {
                there.add(new VolumeHandle(attachment.driver(), volume.handle().handle()));
            }
        }
        for (VolumeHandle volume : wanted) {
            if (count(there, volume.driver()) + count(wanted, volume.driver()) > limits.limit(volume.driver())) {
                return true;
            }
        }
        return false;
    }

    private static long count(Set<VolumeHandle> volumes, String driver) {
        return volumes.stream().filter(volume -> volume.driver().equals(driver)).count();
    }

    /** Returns the first volume filter's rejection of the node, or null if all pass. */
    @Nullable
    Rejection reject(VolumeRequirements needs, NodeState node) {
        if (needs == VolumeRequirements.NONE || node.node == null) {
            return null;
        }
        if (needs.exclusive().stream().anyMatch(users::containsKey)) {
            return Rejection.CLAIM_IN_USE;
        }
        if (missingDriver(needs, node) != null) {
            return Rejection.DRIVER_MISSING;
        }
        if (exceedsLimits(needs, node)) {
            return Rejection.TOO_MANY_VOLUMES;
        }
        List<Rejection> binding = needs.rejectBinding(node.node);
        if (!binding.isEmpty()) {
            return binding.getFirst();
        }
        return needs.isOutOfZone(node.node) ? Rejection.VOLUME_ZONE : null;
    }

    // ---- PreFilter rejections

    private static String refusal(Pod pod, ClaimUse use, @Nullable PersistentVolumeClaim claim) {
        String quoted = "persistentvolumeclaim \"" + use.name() + "\"";
        if (claim == null) {
            return use.ephemeral()
                    ? "waiting for ephemeral volume controller to create the " + quoted
                    : quoted + " not found";
        }
        if (claim.isLost()) {
            return quoted + " bound to non-existent persistentvolume \"" + claim.volumeName() + "\"";
        }
        if (claim.terminating()) {
            return quoted + " is being deleted";
        }
        return use.ephemeral() && !claim.controllerUid().equals(pod.uid())
                ? "PVC " + pod.namespace() + "/" + use.name() + " was not created for pod " + pod.key()
                        + " (pod is not owner)"
                : "";
    }
}
