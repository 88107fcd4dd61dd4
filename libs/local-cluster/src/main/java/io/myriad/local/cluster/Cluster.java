package io.myriad.local.cluster;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.flags.FlagValues;
import io.myriad.local.settings.ClusterSize;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

/**
 * A cluster, derived from its settings and ports. An immutable value; {@link ClusterState} persists it.
 *
 * @param version the version of Kubernetes that its services emulate
 * @param size the number of nodes and of each service's replicas
 * @param listen the address of the API servers
 * @param taint whether simulated nodes are tainted
 * @param extraFlags the user's flags for the services; relative paths are resolved against the directory
 * @param ports the ports of its services
 * @param directory its directory
 */
public record Cluster(String name, KubernetesVersion version, ClusterSize size, String listen, boolean taint,
        ExtraFlags extraFlags, Ports ports,
        ClusterDirectory directory) {
    /** The loopback address, to which all services except the API servers are restricted. */
    public static final String ADDRESS = "127.0.0.1";
    /** The version of clusters and snapshots that record none. */
    public static final KubernetesVersion UNRECORDED_VERSION = KubernetesVersion.parse("1.37", "version");
    private static final String FEATURE_GATES = "feature-gates";
    private static final String IPV4_PODS = "10.128.0.0/9";
    private static final String IPV6_PODS = "fd00:10:128::/48";
    /** The name of the single process of a cluster with one replica of each service. */
    public static final String ALL_IN_ONE = "all-in-one";
    private static final String ALL_IN_ONE_MAIN_CLASS = "io.myriad.allinone.AllInOneApplication";
    /** The name of the process that forwards connections to the API servers. */
    public static final String LOAD_BALANCER = "load-balancer";
    /** The name of the process that saves scheduled backups. */
    public static final String BACKUP = "backup";

    /** Returns the name of the context, cluster and user in kubeconfig files. */
    public String contextName() {
        return contextName(name);
    }

    /** Returns a command line for messages, such as {@code myriad stop --name ha}. */
    public String command(String words) {
        return "myriad " + words + (name.equals(Setting.NAME.defaultValue()) ? "" : " --name " + name);
    }

    /** Returns the advice to stop and start the cluster, as part of a sentence. */
    public String restartAdvice() {
        return "run '" + command("stop") + "' and '" + command("start") + "'";
    }

    /** Returns the resources of nodes whose pool sets none: the simulator's defaults, or the user's flags for it. */
    public Map<String, String> defaultNodeResources() {
        Map<String, String> resources = new HashMap<>(ClusterSize.NODE_RESOURCES);
        extraFlags.of(ServiceKind.HOLLOW_NODES.key()).forEach(flag -> resources.replace(flag.name(), flag.value()));
        return resources;
    }

    /** Returns the context name for a cluster name. */
    public static String contextName(String clusterName) {
        return "myriad-" + clusterName;
    }

    /** Returns a copy with another size and other ports. */
    public Cluster with(ClusterSize newSize, Ports newPorts) {
        return new Cluster(name, version, newSize, listen, taint, extraFlags, newPorts, directory);
    }

    /** Returns a copy with another version. */
    public Cluster with(KubernetesVersion newVersion) {
        return new Cluster(name, newVersion, size, listen, taint, extraFlags, ports, directory);
    }

    /** Returns a copy with at least one instance of every service. */
    public Cluster withEveryService(RandomGenerator random) {
        ClusterSize full = new ClusterSize(size.pools(), size.stores(), size.apiservers(),
                Math.max(1, size.controllers()), Math.max(1, size.schedulers()), Math.max(1, size.simulators()),
                size.separate());
        return with(full, ports.withPortsFor(with(full, ports).components(), listen, Set.of(), random));
    }

    /** Whether a service has user-supplied files or flags. */
    public boolean isConfigured(ServiceKind kind) {
        return !extraFlags.of(kind.key()).isEmpty()
                || kind == ServiceKind.HOLLOW_NODES
                        && (Files.exists(directory.behavior()) || simulatedPodRanges().isPresent()
                                || mayLackPodAddresses())
                || kind == ServiceKind.SCHEDULER && Files.exists(directory.scheduling());
    }

    /** Whether a pool has its own pod capacity, for which only the simulator knows if the addresses suffice. */
    private boolean mayLackPodAddresses() {
        return size.pools().all().stream().anyMatch(pool -> pool.template().resources().containsKey("pods"));
    }

    /** Returns the hosts and names for which the cluster's certificates are issued. */
    public Pki.Request certificates() {
        return new Pki.Request(List.of(),
                Stream.concat(Stream.of(listen), serviceRange().apiServerAddress().stream()).toList(),
                serverUrl(), contextName());
    }

    /** Returns the service CIDRs. */
    public ServiceRange serviceRange() {
        return extraFlag(ServiceKind.APISERVER, ServiceRange.FLAG).map(ServiceRange::new).orElse(ServiceRange.DEFAULT);
    }

    /**
     * Returns the cluster CIDRs of simulated pods if the cluster has IPv6: those of the controllers, or else one per IP
     * family of the service CIDRs. Other clusters use the nodes' default range, which has room for many more nodes.
     */
    Optional<String> simulatedPodRanges() {
        return extraFlag(ServiceKind.CONTROLLER, "cluster-cidr")
                .or(() -> extraFlag(ServiceKind.APISERVER, ServiceRange.FLAG)
                        .map(ranges -> Stream.of(ranges.split(","))
                                .map(range -> range.contains(":") ? IPV6_PODS : IPV4_PODS)
                                .distinct().collect(Collectors.joining(","))))
                .filter(ranges -> ranges.contains(":"));
    }

    /** Whether the simulated nodes have identities of their own, which they issue with the cluster's CA. */
    boolean isKubemark() {
        return extraFlag(ServiceKind.HOLLOW_NODES, "kubemark").map(FlagValues::parseBoolean).orElse(false);
    }

    /** Returns the last value that the user gave for a flag. */
    private Optional<String> extraFlag(ServiceKind service, String flagName) {
        return extraFlags.of(service.key()).stream().filter(flag -> flag.name().equals(flagName))
                .map(ExtraFlags.Flag::value).reduce((earlier, later) -> later);
    }

    /** Returns a copy with an additional flag, unless the user has set it. */
    public Cluster withDefault(ServiceKind service, ExtraFlags.Flag flag) {
        Map<String, List<ExtraFlags.Flag>> flags = new HashMap<>(extraFlags.byService());
        if (!extraFlags.has(service.key(), flag.name())) {
            flags.put(service.key(), Stream.concat(Stream.of(flag), extraFlags.of(service.key()).stream()).toList());
        }
        return new Cluster(name, version, size, listen, taint, new ExtraFlags(flags), ports, directory);
    }

    /** Returns all instances of all services, in dependency order. */
    public Stream<Component> components() {
        return Stream.of(ServiceKind.values()).flatMap(this::components);
    }

    /** Returns all instances of a service. */
    public Stream<Component> components(ServiceKind kind) {
        int count = kind.count(size);
        return IntStream.rangeClosed(1, count).mapToObj(number -> component(kind, number, count));
    }

    /** The first instance keeps its name, and so its ports and its data directory, when the number of instances changes. */
    private Component component(ServiceKind kind, int number, int count) {
        return Stream.of(kind.key(), kind.key() + "-1").filter(known -> number == 1 && ports.has(known)).findFirst()
                .map(known -> new Component(kind, number, count, known))
                .orElseGet(() -> new Component(kind, number, count));
    }

    /** Returns the instance with the given name. */
    public Optional<Component> component(String componentName) {
        return components().filter(component -> component.name().equals(componentName)).findFirst();
    }

    /** Returns the named instance, or fails with the list of valid names. */
    public Component requireComponent(String componentName) {
        return component(componentName).orElseThrow(
                () -> new UserError("cluster '" + name + "' has no service '" + componentName + "'; it has: "
                        + components().map(Component::name).collect(Collectors.joining(", "))));
    }

    /** Returns an instance's flags. The user's flags replace generated ones of the same name, and an authorization configuration replaces the modes. */
    public List<String> flags(Component component) {
        String service = component.kind().key();
        Stream<String> generated = component.kind().flags(this, component).stream()
                .filter(flag -> !flag.startsWith("--authorization-mode=")
                        || !extraFlags.has(service, "authorization-config"))
                .filter(flag -> !extraFlags.has(service, flag.substring("--".length(), flag.indexOf('='))));
        Stream<String> given = extraFlags.of(service).stream()
                .filter(flag -> !flag.name().equals(ExtraFlags.EMULATED_VERSION))
                .map(flag -> located(flag, component).toString());
        return Stream.of(generated, versionFlags(component.kind()), given).flatMap(Function.identity()).toList();
    }

    /** Returns the flags for the cluster's version, and for the API server's feature gates, which the others must agree with. */
    private Stream<String> versionFlags(ServiceKind kind) {
        Stream<ExtraFlags.Flag> emulated = Stream.of(version).filter(own -> !own.equals(KubernetesVersion.LATEST))
                .map(own -> new ExtraFlags.Flag(ExtraFlags.EMULATED_VERSION, own.toString()));
        Stream<ExtraFlags.Flag> gates = extraFlags.of(ServiceKind.APISERVER.key()).stream()
                .filter(flag -> flag.name().equals(FEATURE_GATES) && !extraFlags.has(kind.key(), FEATURE_GATES));
        return kind == ServiceKind.STORE
                ? Stream.empty()
                : Stream.concat(emulated, gates).map(ExtraFlags.Flag::toString);
    }

    /**
     * Resolves a flag's path against the cluster's directory. Each replica gets its own output file, since each would
     * rotate a shared one.
     */
    private ExtraFlags.Flag located(ExtraFlags.Flag flag, Component component) {
        if (!flag.namesInput() && !flag.namesOutput()) {
            return flag;
        }
        Path file = directory.root().resolve(flag.value());
        return flag.with(flag.namesOutput() && component.count() > 1
                ? file.resolveSibling(component.name() + "-" + file.getFileName())
                : file);
    }

    /** Returns a port number of an instance. */
    public int port(Component component, Port port) {
        return ports.of(component, port);
    }

    /** Returns the HTTPS URL of an instance's port. */
    public String url(Component component, Port port) {
        String address = component.kind() == ServiceKind.APISERVER && port == Port.SECURE ? listen : ADDRESS;
        return "https://" + address + ":" + port(component, port);
    }

    /** Whether other machines can reach the API servers, so that real nodes can join. */
    public boolean isJoinable() {
        return !InetAddress.ofLiteral(listen).isLoopbackAddress();
    }

    /** Returns the cluster's address for users and nodes: that of the load balancer, or else of the first API server. */
    public String serverUrl() {
        return ports.loadBalancer().map(port -> "https://" + listen + ":" + port)
                .orElseGet(() -> apiServerUrls().getFirst());
    }

    /** Returns the URLs of the API servers. */
    public List<String> apiServerUrls() {
        return components(ServiceKind.APISERVER).map(server -> url(server, Port.SECURE)).toList();
    }

    /** Returns the cluster's processes, in dependency order. */
    public List<ProcessSpec> processes() {
        String token = "--myriad.management.token-file=" + directory.managementToken();
        List<ProcessSpec> processes = new ArrayList<>();
        if (size.inOneProcess()) {
            processes.add(new ProcessSpec(ALL_IN_ONE, ALL_IN_ONE_MAIN_CLASS,
                    List.of("--arguments=" + directory.arguments(), token), components().toList(), isKubemark()));
        } else {
            components().forEach(component -> processes.add(new ProcessSpec(component.name(),
                    component.kind().mainClass(), Stream.concat(flags(component).stream(), Stream.of(token)).toList(),
                    List.of(component), isKubemark())));
        }
        ports.loadBalancer().ifPresent(port -> processes.add(new ProcessSpec(LOAD_BALANCER,
                "io.myriad.local.balancer.LoadBalancer", List.of(listen, port.toString(),
                        directory.backends().toString(), directory.pki().directory().toString()),
                List.of(), false)));
        if (Files.exists(directory.backupSchedule())) {
            processes.add(new ProcessSpec(BACKUP, "io.myriad.cli.Myriad", List.of("snapshot", "run-schedule",
                    "--cluster-directory=" + directory.root(), "@" + directory.backupSchedule()), List.of(), false));
        }
        return processes;
    }

    /** Returns the process of this name, if the cluster has one. */
    public Optional<ProcessSpec> process(String processName) {
        return processes().stream().filter(process -> process.name().equals(processName)).findFirst();
    }

    /** Returns the process that an instance runs in. */
    public ProcessSpec process(Component component) {
        return processes().stream().filter(process -> process.components().contains(component)).findFirst()
                .orElseThrow();
    }

    /**
     * Returns the process names in stop order. Each group depends on the following ones, and the processes of a group
     * stop together.
     */
    public List<List<String>> stopOrder() {
        if (size.inOneProcess()) {
            return List.of(List.of(ALL_IN_ONE));
        }
        List<List<String>> groups = new ArrayList<>();
        groups.add(components(ServiceKind.STORE).map(Component::name).toList());
        groups.add(components(ServiceKind.APISERVER).map(Component::name).toList());
        groups.add(Stream.of(ServiceKind.CONTROLLER, ServiceKind.SCHEDULER, ServiceKind.HOLLOW_NODES)
                .flatMap(this::components).map(Component::name).toList());
        Collections.reverse(groups);
        return groups;
    }

    /**
     * One operating system process of the cluster.
     *
     * @param name the instance's name, or {@link #ALL_IN_ONE}
     * @param mainClass its main class
     * @param arguments its arguments
     * @param components the instances that run in it; none for the load balancer and the backups
     * @param kubemark whether the cluster's nodes run in Kubemark mode
     */
    public record ProcessSpec(String name, String mainClass, List<String> arguments, List<Component> components,
            boolean kubemark) {}
}
