package io.myriad.apiserver.admission.plugin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;

/**
 * The checks of the <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/">Pod Security
 * Standards</a>, for any minor version of Kubernetes that a namespace pins. Their order and messages match the upstream
 * plugin. Pure and thread-safe.
 */
final class PodSecurityChecks {
    private static final Set<String> CAPABILITIES = Set.of("AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID",
            "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT");
    /** The safe sysctls, with the minor version in which each became allowed. */
    private static final Map<String, Integer> SYSCTLS = Map.ofEntries(Map.entry("kernel.shm_rmid_forced", 0),
            Map.entry("net.ipv4.ip_local_port_range", 0), Map.entry("net.ipv4.ip_unprivileged_port_start", 0),
            Map.entry("net.ipv4.tcp_syncookies", 0), Map.entry("net.ipv4.ping_group_range", 0),
            Map.entry("net.ipv4.ip_local_reserved_ports", 27), Map.entry("net.ipv4.tcp_keepalive_time", 29),
            Map.entry("net.ipv4.tcp_fin_timeout", 29), Map.entry("net.ipv4.tcp_keepalive_intvl", 29),
            Map.entry("net.ipv4.tcp_keepalive_probes", 29), Map.entry("net.ipv4.tcp_rmem", 32),
            Map.entry("net.ipv4.tcp_wmem", 32), Map.entry("net.ipv4.tcp_slow_start_after_idle", 37),
            Map.entry("net.ipv4.tcp_notsent_lowat", 37));
    private static final Set<String> SELINUX_TYPES = Set.of("", "container_t", "container_init_t", "container_kvm_t");
    private static final Set<String> VOLUMES = Set.of("configMap", "csi", "downwardAPI", "emptyDir", "ephemeral",
            "image", "persistentVolumeClaim", "projected", "secret");
    private static final Set<String> PROFILES = Set.of("RuntimeDefault", "Localhost");
    private static final String SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String CONTAINER_SECCOMP = "container.seccomp.security.alpha.kubernetes.io/";
    private static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";
    /** Marks a violation by a boolean field, which has no value to report. */
    private static final List<String> FLAG_SET = List.of("");

    private final int version;
    private final JsonNode metadata;
    private final JsonNode spec;
    private final List<JsonNode> containers = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    private PodSecurityChecks(int version, JsonNode metadata, JsonNode spec) {
        this.version = version;
        this.metadata = metadata;
        this.spec = spec;
        for (String list : new String[]{"initContainers", "containers", "ephemeralContainers"}) {
            spec.path(list).forEach(containers::add);
        }
    }

    /**
     * The locations of a violation.
     *
     * @param pod whether the pod's security context has it
     * @param containers the names of the containers that have it
     * @param values the offending values, sorted
     */
    private record Locations(boolean pod, List<String> containers, Set<String> values) {
        boolean isEmpty() { return !pod && containers.isEmpty(); }

        String who() {
            return (pod ? "pod" : "") + (pod && !containers.isEmpty() ? " and " : "")
                    + (containers.isEmpty() ? "" : several("container", containers) + " " + quoted(containers));
        }
    }

    /**
     * Checks a pod or pod template against a level.
     *
     * @param version the minor version of Kubernetes whose standards apply
     * @return messages for the failed checks; empty if the pod is allowed
     */
    static List<String> violations(PodSecurityLevel level, int version, JsonNode metadata, JsonNode spec) {
        PodSecurityChecks checks = new PodSecurityChecks(version, metadata, spec);
        switch (level) {
            case PRIVILEGED -> {}
            case BASELINE -> checks.baseline(false);
            case RESTRICTED -> {
                checks.baseline(true);
                checks.restricted();
            }
        }
        return List.copyOf(checks.violations);
    }

    /** @param more whether the restricted checks follow, which override some baseline checks */
    private void baseline(boolean more) {
        appArmor();
        if (!more || version < 22) {
            Locations found = inContainers(container -> others(added(container), CAPABILITIES));
            report(found, "non-default capabilities",
                    " must not include " + quoted(found.values) + " in securityContext.capabilities.add");
        }
        hostNamespaces();
        if (!more) {
            List<String> names = volumes("hostPath"::equals);
            report(names, "hostPath volumes", several("volume", names) + " " + quoted(names));
        }
        Locations ports = inContainers(container -> container.path("ports").valueStream()
                .map(port -> port.path("hostPort").intValue(0)).filter(port -> port != 0).map(String::valueOf)
                .toList());
        report(ports, "hostPort", uses(ports.containers) + several("hostPort", ports.values) + " "
                + String.join(", ", ports.values));
        if (version >= 34) {
            Locations hosts = inContainers(PodSecurityChecks::hosts);
            report(hosts, "probe or lifecycle host", uses(hosts.containers)
                    + several("probe or lifecycle host", hosts.values) + " " + quoted(hosts.values));
        }
        report(inContainers(container -> flag(container.path("securityContext").path("privileged"))), "privileged",
                " must not set securityContext.privileged=true");
        if (!usesUserNamespace() && (!more || version < 35)) {
            procMount();
        }
        seLinux();
        if (version < 19) {
            seccompAnnotations();
        } else if (!more) {
            Locations found = inContexts(context -> wrongProfile(context, "seccompProfile"));
            report(found, "seccompProfile",
                    " must not set securityContext.seccompProfile.type to " + quoted(found.values));
        }
        List<String> sysctls = spec.path("securityContext").path("sysctls").valueStream()
                .map(sysctl -> sysctl.path("name").asString(""))
                .filter(name -> SYSCTLS.getOrDefault(name, Integer.MAX_VALUE) > version).toList();
        report(sysctls, "forbidden sysctls", String.join(", ", sysctls));
        report(inContexts(context -> flag(context.path("windowsOptions").path("hostProcess"))), "hostProcess",
                " must not set securityContext.windowsOptions.hostProcess=true");
    }

    private void restricted() {
        boolean windows = version >= 25 && spec.path("os").path("name").asString("").equals("windows");
        if (version >= 8 && !windows) {
            report(inContainers(container -> container.path("securityContext").path("allowPrivilegeEscalation")
                    .booleanValue(true) ? FLAG_SET : List.of()), "allowPrivilegeEscalation != false",
                    " must set securityContext.allowPrivilegeEscalation=false");
        }
        if (version >= 22 && !windows) {
            capabilities();
        }
        if (version >= 35) {
            procMount();
        }
        Set<String> types = new TreeSet<>();
        spec.path("volumes").forEach(volume -> types.addAll(volume.propertyNames()));
        types.removeIf(type -> type.equals("name") || VOLUMES.contains(type));
        List<String> names = volumes(types::contains);
        report(names, "restricted volume types", several("volume", names) + " " + quoted(names)
                + (names.size() == 1 ? " uses " : " use ") + several("restricted volume type", types) + " "
                + quoted(types));
        if (!usesUserNamespace()) {
            requireInEveryContext("runAsNonRoot != true", "runAsNonRoot",
                    set -> set.booleanValue(false) ? List.of() : FLAG_SET,
                    values -> "securityContext.runAsNonRoot=false", "securityContext.runAsNonRoot=true");
            if (version >= 23) {
                report(inContexts(context -> context.path("runAsUser").longValue(1) == 0 ? FLAG_SET : List.of()),
                        "runAsUser=0", " must not set runAsUser=0");
            }
        }
        if (version >= 19 && !windows) {
            requireInEveryContext("seccompProfile", "seccompProfile",
                    set -> others(List.of(set.path("type").asString("")), PROFILES),
                    values -> "securityContext.seccompProfile.type to " + quoted(values),
                    "securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"");
        }
    }

    /** Whether the pod runs in a user namespace ({@code hostUsers: false}), which relaxes some checks. */
    private boolean usesUserNamespace() {
        return version >= 35 && !spec.path("hostUsers").booleanValue(true);
    }

    private void hostNamespaces() {
        List<String> used = new ArrayList<>();
        for (String field : new String[]{"hostNetwork", "hostPID", "hostIPC"}) {
            if (spec.path(field).booleanValue(false)) {
                used.add(field + "=true");
            }
        }
        report(used, "host namespaces", String.join(", ", used));
    }

    private static List<String> hosts(JsonNode container) {
        List<String> hosts = new ArrayList<>();
        for (JsonNode handler : List.of(container.path("livenessProbe"), container.path("readinessProbe"),
                container.path("startupProbe"), container.path("lifecycle").path("postStart"),
                container.path("lifecycle").path("preStop"))) {
            for (String kind : new String[]{"httpGet", "tcpSocket"}) {
                String host = handler.path(kind).path("host").asString("");
                if (!host.isEmpty()) {
                    hosts.add(host);
                }
            }
        }
        return hosts;
    }

    private void procMount() {
        Locations found = inContainers(container -> others(
                List.of(container.path("securityContext").path("procMount").asString("Default")), Set.of("Default")));
        report(found, "procMount", " must not set securityContext.procMount to " + quoted(found.values));
    }

    private void seLinux() {
        Set<String> types = new TreeSet<>();
        Locations found = inContexts(context -> {
            JsonNode options = context.path("seLinuxOptions");
            String type = options.path("type").asString("");
            List<String> wrong = new ArrayList<>();
            if (!SELINUX_TYPES.contains(type) && !(version >= 31 && type.equals("container_engine_t"))) {
                types.add(type);
                wrong.add("");
            }
            // In the order in which they are reported.
            for (String field : new String[]{"user", "role"}) {
                if (!options.path(field).asString("").isEmpty()) {
                    wrong.add(field);
                }
            }
            return wrong;
        });
        List<String> what = new ArrayList<>();
        if (!types.isEmpty()) {
            what.add(several("type", types) + " " + quoted(types));
        }
        for (String field : new String[]{"user", "role"}) {
            if (found.values.contains(field)) {
                what.add(field + " may not be set");
            }
        }
        report(found, "seLinuxOptions",
                " set forbidden securityContext.seLinuxOptions: " + String.join("; ", what));
    }

    /** Checks the deprecated seccomp annotations, which predate the {@code seccompProfile} fields. */
    private void seccompAnnotations() {
        Set<String> forbidden = new TreeSet<>();
        metadata.path("annotations").forEachEntry((key, value) -> {
            String profile = value.asString("");
            boolean counts = key.equals(SECCOMP) || containers.stream()
                    .anyMatch(one -> key.equals(CONTAINER_SECCOMP + one.path("name").asString("")));
            if (counts && !profile.equals("runtime/default") && !profile.equals("docker/default")
                    && !profile.startsWith("localhost/")) {
                forbidden.add(key + "=\"" + profile + "\"");
            }
        });
        report(forbidden, "seccompProfile",
                "forbidden " + several("annotation", forbidden) + " " + String.join(", ", forbidden));
    }

    private void appArmor() {
        Set<String> annotations = new TreeSet<>();
        metadata.path("annotations").forEachEntry((key, value) -> {
            String profile = value.asString("");
            if (key.startsWith(APP_ARMOR) && !profile.isEmpty() && !profile.equals("runtime/default")
                    && !profile.startsWith("localhost/")) {
                annotations.add(key + "=\"" + profile + "\"");
            }
        });
        Locations found = inContexts(context -> wrongProfile(context, "appArmorProfile"));
        List<String> values = new ArrayList<>(found.values);
        values.addAll(annotations);
        String who = found.who() + (found.isEmpty() || annotations.isEmpty() ? "" : " and ")
                + (annotations.isEmpty() ? "" : several("annotation", annotations));
        report(values, several("forbidden AppArmor profile", values),
                who + " must not set AppArmor profile type to " + quoted(values));
    }

    private static List<String> wrongProfile(JsonNode context, String field) {
        JsonNode profile = context.path(field);
        return profile.isObject() ? others(List.of(profile.path("type").asString("")), PROFILES) : List.of();
    }

    private void capabilities() {
        Locations keeping = inContainers(
                container -> container.path("securityContext").path("capabilities").path("drop")
                        .valueStream().anyMatch(one -> one.asString("").equals("ALL")) ? List.of() : FLAG_SET);
        Locations adding = inContainers(container -> others(added(container), Set.of("NET_BIND_SERVICE")));
        List<String> details = new ArrayList<>();
        if (!keeping.isEmpty()) {
            details.add(keeping.who() + " must set securityContext.capabilities.drop=[\"ALL\"]");
        }
        if (!adding.isEmpty()) {
            details.add(adding.who() + " must not include " + quoted(adding.values)
                    + " in securityContext.capabilities.add");
        }
        report(details, "unrestricted capabilities", String.join("; ", details));
    }

    private static List<String> added(JsonNode container) {
        return container.path("securityContext").path("capabilities").path("add").valueStream()
                .map(one -> one.asString("")).toList();
    }

    /**
     * Checks a security context field that must be set on the pod or on every container, and be allowed wherever it is
     * set.
     *
     * @param bad returns the forbidden values of the field, if any
     * @param wrong builds the message for the forbidden values
     */
    private void requireInEveryContext(String reason, String field, Function<JsonNode, List<String>> bad,
            Function<Set<String>, String> wrong, String right) {
        Locations found = inContexts(context -> isSet(context, field) ? bad.apply(context.path(field)) : List.of());
        if (!found.isEmpty()) {
            report(found, reason, " must not set " + wrong.apply(found.values));
        } else if (!isSet(spec.path("securityContext"), field)) {
            Locations missing = inContainers(
                    container -> isSet(container.path("securityContext"), field) ? List.of() : FLAG_SET);
            report(missing.containers, reason, "pod or " + missing.who() + " must set " + right);
        }
    }

    private static boolean isSet(JsonNode context, String field) {
        return context.hasNonNull(field);
    }

    private static List<String> flag(JsonNode value) {
        return value.booleanValue(false) ? FLAG_SET : List.of();
    }

    private static List<String> others(List<String> values, Set<String> known) {
        return values.stream().filter(value -> !known.contains(value)).toList();
    }

    /** @param bad returns the forbidden values of a container */
    private Locations inContainers(Function<JsonNode, List<String>> bad) {
        List<String> names = new ArrayList<>();
        Set<String> values = new TreeSet<>();
        for (JsonNode container : containers) {
            List<String> found = bad.apply(container);
            if (!found.isEmpty()) {
                names.add(container.path("name").asString(""));
                values.addAll(found);
            }
        }
        return new Locations(false, names, values);
    }

    /** @param bad returns the forbidden values of a pod's or container's security context */
    private Locations inContexts(Function<JsonNode, List<String>> bad) {
        List<String> ofPod = bad.apply(spec.path("securityContext"));
        Locations found = inContainers(container -> bad.apply(container.path("securityContext")));
        found.values.addAll(ofPod);
        return new Locations(!ofPod.isEmpty(), found.containers, found.values);
    }

    /** Returns the names of the volumes whose type is forbidden. */
    private List<String> volumes(Predicate<String> forbidden) {
        return spec.path("volumes").valueStream()
                .filter(volume -> volume.propertyNames().stream()
                        .anyMatch(type -> !type.equals("name") && volume.hasNonNull(type) && forbidden.test(type)))
                .map(volume -> volume.path("name").asString("")).toList();
    }

    private void report(Locations found, String reason, String why) {
        if (!found.isEmpty()) {
            violations.add(reason + " (" + found.who() + why + ")");
        }
    }

    private void report(Collection<String> found, String reason, String detail) {
        if (!found.isEmpty()) {
            violations.add(reason + " (" + detail + ")");
        }
    }

    private static String uses(List<String> containers) {
        return containers.size() == 1 ? " uses " : " use ";
    }

    private static String several(String one, Collection<String> all) {
        return all.size() == 1 ? one : one + "s";
    }

    private static String quoted(Collection<String> values) {
        return "\"" + String.join("\", \"", values) + "\"";
    }
}
