package io.myriad.scheduler.queue;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;
import io.myriad.scheduler.core.Plugin;
import io.myriad.scheduler.model.AffinityTerm;
import io.myriad.scheduler.model.HostPort;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.PodTemplate;
import io.myriad.scheduler.model.Resources;
import io.myriad.scheduler.model.SpreadConstraint;

/**
 * Decides whether an event may make a pod schedulable that a plugin has rejected, like upstream's queueing hints. If in
 * doubt it returns true: an unnecessary attempt is cheap, while a missed one delays the pod by minutes.
 */
final class QueueingHints {
    /** The plugins for which a pod's removal may help whatever its labels are. */
    static final List<Plugin> HELPED_WITHOUT_SELECTOR = List.of(Plugin.NODE_PORTS, Plugin.NODE_RESOURCES_FIT,
            Plugin.VOLUME_RESTRICTIONS, Plugin.NODE_VOLUME_LIMITS, Plugin.EXTENDER);

    private QueueingHints() {}

    static boolean mayHelp(Plugin plugin, PodTemplate pod, ClusterEvent event) {
        return switch (plugin) {
            case NODE_UNSCHEDULABLE, TAINT_TOLERATION, NODE_AFFINITY, NODE_DECLARED_FEATURES ->
                event instanceof ClusterEvent.NodeChanged node && admits(plugin, pod, node.now())
                        && (node.before() == null || !admits(plugin, pod, node.before()));
            case NODE_PORTS -> switch (event) {
                case ClusterEvent.PodRemoved removed -> sharesPort(pod, removed.pod().template());
                case ClusterEvent.NodeChanged changed -> changed.before() == null;
                default -> false;
            };
            case NODE_RESOURCES_FIT -> resources(pod, event);
            case POD_TOPOLOGY_SPREAD -> spread(pod, event);
            case INTER_POD_AFFINITY -> affinity(pod, event);
            case EXTENDER -> true;
            case DYNAMIC_RESOURCES -> devices(pod, event);
            case VOLUME_BINDING, VOLUME_ZONE -> volumes(pod, event);
            case VOLUME_RESTRICTIONS, NODE_VOLUME_LIMITS -> switch (event) {
                case ClusterEvent.PodRemoved removed -> !removed.pod().template().claims().isEmpty()
                        || !removed.pod().template().disks().isEmpty();
                case ClusterEvent.NodeChanged changed -> changed.before() == null;
                case ClusterEvent.ClaimChanged changed -> uses(pod, changed);
                case ClusterEvent.StorageReported reported -> plugin == Plugin.NODE_VOLUME_LIMITS;
                default -> false;
            };
        };
    }

    private static boolean uses(PodTemplate pod, ClusterEvent.ClaimChanged claim) {
        return pod.namespace().equals(claim.namespace())
                && pod.claims().stream().anyMatch(use -> use.name().equals(claim.name()));
    }

    private static boolean volumes(PodTemplate pod, ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.ClaimChanged changed -> uses(pod, changed);
            case ClusterEvent.StorageReported reported -> true;
            case ClusterEvent.VolumeFreed freed -> true;
            case ClusterEvent.StorageClassChanged changed -> true;
            case ClusterEvent.NodeChanged changed -> changed.before() == null
                    || !changed.before().labels().equals(changed.now().labels());
            default -> false;
        };
    }

    private static boolean devices(PodTemplate pod, ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.DeviceClaimChanged changed -> changed.freed()
                    || pod.namespace().equals(changed.namespace())
                            && pod.devices().stream().anyMatch(use -> changed.name().equals(use.claim()));
            case ClusterEvent.DevicesReported reported -> true;
            case ClusterEvent.NodeChanged changed -> changed.before() == null
                    || !changed.before().labels().equals(changed.now().labels())
                    || !changed.before().allocatable().equals(changed.now().allocatable());
            default -> false;
        };
    }

    private static boolean admits(Plugin plugin, PodTemplate pod, Node node) {
        return switch (plugin) {
            case NODE_UNSCHEDULABLE -> !node.unschedulable()
                    || Toleration.tolerated(pod.tolerations(), Taint.UNSCHEDULABLE);
            case NODE_DECLARED_FEATURES -> node.features().containsAll(pod.features());
            case TAINT_TOLERATION -> Toleration.allowsScheduling(pod.tolerations(), node.taints());
            default -> pod.nodes().matches(node.name(), node.labels());
        };
    }

    private static boolean sharesPort(PodTemplate pod, PodTemplate gone) {
        for (HostPort wanted : pod.hostPorts()) {
            for (HostPort freed : gone.hostPorts()) {
                if (wanted.conflicts(freed)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean resources(PodTemplate pod, ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.PodRemoved removed -> true;
            case ClusterEvent.PodChanged changed -> !changed.before().template().requests()
                    .equals(changed.now().template().requests());
            case ClusterEvent.NodeChanged changed -> fitsEmpty(pod, changed.now())
                    && (changed.before() == null || grew(changed.before(), changed.now()));
            case ClusterEvent.NodeRemoved removed -> false;
            case ClusterEvent.ClaimChanged changed -> false;
            case ClusterEvent.VolumeFreed freed -> false;
            case ClusterEvent.StorageReported reported -> false;
            case ClusterEvent.StorageClassChanged changed -> false;
            case ClusterEvent.DeviceClaimChanged changed -> false;
            case ClusterEvent.DevicesReported reported -> !pod.extended().isEmpty()
                    && reported.name().startsWith("DeviceClass");
            case ClusterEvent.PodPlaced placed -> false;
        };
    }

    private static boolean fitsEmpty(PodTemplate pod, Node node) {
        Resources asked = pod.requests().resources();
        Resources there = node.allocatable();
        if (node.allowedPods() < 1 || asked.milliCpu() > there.milliCpu() || asked.memoryBytes() > there.memoryBytes()
                || asked.ephemeralStorageBytes() > there.ephemeralStorageBytes()) {
            return false;
        }
        return asked.scalars().entrySet().stream()
                .allMatch(scalar -> scalar.getValue() <= there.scalars().getOrDefault(scalar.getKey(), 0L));
    }

    private static boolean grew(Node before, Node now) {
        return !before.allocatable().equals(now.allocatable()) || now.allowedPods() > before.allowedPods();
    }

    private static boolean spread(PodTemplate pod, ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.ClaimChanged changed -> false;
            case ClusterEvent.VolumeFreed freed -> false;
            case ClusterEvent.StorageReported reported -> false;
            case ClusterEvent.StorageClassChanged changed -> false;
            case ClusterEvent.DeviceClaimChanged changed -> false;
            case ClusterEvent.DevicesReported reported -> false;
            case ClusterEvent.NodeRemoved removed -> true;
            case ClusterEvent.NodeChanged changed -> changed.before() == null
                    || !changed.before().labels().equals(changed.now().labels())
                    || !changed.before().taints().equals(changed.now().taints());
            case ClusterEvent.PodPlaced placed -> isCounted(pod, placed.pod().template());
            case ClusterEvent.PodRemoved removed -> isCounted(pod, removed.pod().template());
            case ClusterEvent.PodChanged changed -> changed.before().terminating() != changed.now().terminating()
                    || isCounted(pod, changed.before().template()) != isCounted(pod, changed.now().template());
        };
    }

    private static boolean isCounted(PodTemplate pod, PodTemplate other) {
        if (!pod.namespace().equals(other.namespace())) {
            return false;
        }
        for (SpreadConstraint constraint : pod.spread()) {
            if (constraint.selector().matches(other.labels())) {
                return true;
            }
        }
        return false;
    }

    private static boolean affinity(PodTemplate pod, ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.ClaimChanged changed -> false;
            case ClusterEvent.VolumeFreed freed -> false;
            case ClusterEvent.StorageReported reported -> false;
            case ClusterEvent.StorageClassChanged changed -> false;
            case ClusterEvent.DeviceClaimChanged changed -> false;
            case ClusterEvent.DevicesReported reported -> false;
            case ClusterEvent.NodeRemoved removed -> false;
            case ClusterEvent.NodeChanged changed -> changed.before() == null
                    || topologyChanged(pod, changed.before(), changed.now());
            case ClusterEvent.PodPlaced placed -> isMeantByAll(pod, placed.pod().template());
            case ClusterEvent.PodRemoved removed ->
                isMeantByAny(pod.affinities().requiredAnti(), removed.pod().template())
                        || isMeantByAny(removed.pod().template().affinities().requiredAnti(), pod);
            case ClusterEvent.PodChanged changed -> !changed.before().template().labels()
                    .equals(changed.now().template().labels());
        };
    }

    /**
     * Whether a node update changes a relevant topology label. For a pod without terms, any label may matter to other
     * pods' terms.
     */
    private static boolean topologyChanged(PodTemplate pod, Node before, Node now) {
        if (pod.affinities().required().isEmpty() && pod.affinities().requiredAnti().isEmpty()) {
            return !before.labels().equals(now.labels());
        }
        for (List<AffinityTerm> terms : List.of(pod.affinities().required(), pod.affinities().requiredAnti())) {
            for (AffinityTerm term : terms) {
                if (!Objects.equals(before.labels().get(term.topologyKey()),
                        now.labels().get(term.topologyKey()))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isMeantByAll(PodTemplate pod, PodTemplate other) {
        for (AffinityTerm term : pod.affinities().required()) {
            if (!mayMatch(term, other)) {
                return false;
            }
        }
        return !pod.affinities().required().isEmpty();
    }

    private static boolean isMeantByAny(List<AffinityTerm> terms, PodTemplate other) {
        for (AffinityTerm term : terms) {
            if (mayMatch(term, other)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a term may match a pod. Namespace labels are not available here, so a namespace selector matches any
     * namespace.
     */
    private static boolean mayMatch(AffinityTerm term, PodTemplate other) {
        return term.selectsNamespaces()
                ? term.selector().matches(other.labels())
                : term.matches(other.namespace(), Map.of(), other.labels());
    }
}
