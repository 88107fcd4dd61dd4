package io.myriad.hollow.model;

import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.model.taint.Toleration;

/**
 * What a new pod requires of its node, apart from resources and host ports.
 *
 * @param nodes its node selector and required node affinity
 * @param os {@code spec.os.name}, or empty
 * @param forbiddenSysctl why one of its sysctls is not allowed, or empty
 * @param osLabel the pod's label {@link #OS_LABEL}, or empty
 * @param claimsExtendedResources whether a ResourceClaim, rather than the node, provides extended resources
 */
public record PodRequirements(NodeRequirement nodes, List<Toleration> tolerations, String os, String forbiddenSysctl,
        String osLabel, boolean claimsExtendedResources) {
    static final String OS_LABEL = "kubernetes.io/os";

    /** The sysctls that a kubelet allows by default. */
    private static final Set<String> SAFE_SYSCTLS = Set.of("kernel.shm_rmid_forced", "net.ipv4.ip_local_port_range",
            "net.ipv4.tcp_syncookies", "net.ipv4.ping_group_range", "net.ipv4.ip_unprivileged_port_start",
            "net.ipv4.ip_local_reserved_ports", "net.ipv4.tcp_keepalive_time", "net.ipv4.tcp_fin_timeout",
            "net.ipv4.tcp_keepalive_intvl", "net.ipv4.tcp_keepalive_probes", "net.ipv4.tcp_rmem", "net.ipv4.tcp_wmem",
            "net.ipv4.tcp_slow_start_after_idle", "net.ipv4.tcp_notsent_lowat");

    /** Reads the requirements in a pod's spec. */
    static PodRequirements of(JsonNode spec) {
        return new PodRequirements(NodeRequirement.of(spec), Toleration.allOf(ObjectView.of(spec.path("tolerations"))),
                spec.path("os").path("name").asString(""), forbiddenSysctl(spec), "", false);
    }

    /** Adds the requirements that are outside the spec. */
    PodRequirements with(String label, boolean claims) {
        return label.isEmpty() && !claims
                ? this
                : new PodRequirements(nodes, tolerations, os, forbiddenSysctl, label, claims);
    }

    private static String forbiddenSysctl(JsonNode spec) {
        for (JsonNode sysctl : spec.path("securityContext").path("sysctls")) {
            String name = sysctl.path("name").asString("").replace('/', '.');
            if (!SAFE_SYSCTLS.contains(name)) {
                return '"' + name + "\" not allowlisted";
            }
            boolean network = name.startsWith("net.");
            if ((network ? spec.path("hostNetwork") : spec.path("hostIPC")).asBoolean(false)) {
                return '"' + name + "\" not allowed with host " + (network ? "Net" : "IPC") + " enabled";
            }
        }
        return "";
    }
}
