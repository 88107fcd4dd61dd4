package io.myriad.scheduler.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.NodeRequirement;
import io.myriad.model.taint.Toleration;

/**
 * All properties of a pod that affect filtering and scoring: its equivalence class. The pods of one controller share an
 * instance, so each pod needs little memory.
 *
 * @param hostPorts the host ports that it uses
 * @param nodes its node selector and required node affinity
 * @param preferredNodes its preferred node affinity terms
 * @param spread its topology spread constraints; if empty, the defaults apply
 * @param affinities its inter-pod affinity and anti-affinity terms
 * @param images the normalized image names of all containers and image volumes, including duplicates
 * @param workload its controller, if that contributes to the default spread selector
 * @param claims the PersistentVolumeClaims that it mounts
 * @param disks its inline disk volumes
 * @param devices the ResourceClaims that it uses
 * @param extended the extended resources that its containers request
 * @param features the node declared features that it requires
 */
public record PodTemplate(String namespace, Map<String, String> labels, Requests requests, List<HostPort> hostPorts,
        List<Toleration> tolerations, NodeRequirement nodes, List<PreferredNodeTerm> preferredNodes,
        List<SpreadConstraint> spread, PodAffinities affinities, List<String> images, @Nullable Workload workload,
        List<ClaimUse> claims, List<DiskUse> disks, List<DeviceUse> devices, List<ExtendedRequest> extended,
        Set<String> features) {
    public PodTemplate {
        labels = Map.copyOf(labels);
        hostPorts = List.copyOf(hostPorts);
        tolerations = List.copyOf(tolerations);
        preferredNodes = List.copyOf(preferredNodes);
        spread = List.copyOf(spread);
        images = List.copyOf(images);
        claims = List.copyOf(claims);
        disks = List.copyOf(disks);
        devices = List.copyOf(devices);
        extended = List.copyOf(extended);
        features = Set.copyOf(features);
    }
}
