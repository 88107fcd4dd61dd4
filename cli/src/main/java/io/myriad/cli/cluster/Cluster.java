package io.myriad.cli.cluster;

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
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.myriad.cli.settings.ClusterSize;
import io.myriad.cli.settings.ExtraFlags;

/**
 * A cluster, derived from its settings and ports. An immutable value; {@link ClusterState} stores it.
 *
 * @param name
 *            its name
 * @param size
 *            how many of what
 * @param listen
 *            the address of the API servers
 * @param taint
 *            whether simulated nodes take only pods that tolerate them
 * @param extraFlags
 *            the user's flags for the services; relative paths in them begin at the directory
 * @param ports
 *            what its services listen on
 * @param directory
 *            where it lives
 */
public record Cluster(String name, ClusterSize size, String listen, boolean taint, ExtraFlags extraFlags, Ports ports,
        ClusterDirectory directory) {
    /** Everything but the API servers listens on the loopback interface only. */
    public static final String ADDRESS = "127.0.0.1";
    /** Nodes are called {@code node-0}, {@code node-1}, ... */
    public static final String NODE_NAME_PREFIX = "node-";
    private static final String SERVICE_RANGE_FLAG = "service-cluster-ip-range";
    private static final String IPV4_PODS = "10.128.0.0/9";
    private static final String IPV6_PODS = "fd00:10:128::/48";
    /** The one process of a cluster that has one of each. */
    public static final String ALL_IN_ONE = "all-in-one";
    private static final String ALL_IN_ONE_MAIN_CLASS = "io.myriad.allinone.AllInOneApplication";

    /** The context, cluster and user in kubeconfig files. */
    public String contextName() {
        return contextName(name);
    }

    /** The context of a cluster of this name. */
    public static String contextName(String clusterName) {
        return "myriad-" + clusterName;
    }

    /** The same cluster with another size and other ports. */
    Cluster with(ClusterSize newSize, Ports newPorts) {
        return new Cluster(name, newSize, listen, taint, extraFlags, newPorts, directory);
    }

    /** The same cluster with at least one instance of every service. */
    public Cluster withEveryService(RandomGenerator random) {
        ClusterSize full = new ClusterSize(Math.max(1, size.nodes()), size.stores(), size.apiservers(),
                Math.max(1, size.controllers()), Math.max(1, size.schedulers()), size.separate());
        return with(full, ports.withPortsFor(components(full), listen, Set.of(), random));
    }

    /** Whether a service has files or flags of the user's. */
    public boolean isConfigured(ServiceKind kind) {
        return !extraFlags.of(kind.key()).isEmpty()
                || kind == ServiceKind.HOLLOW_NODES
                        && (Files.exists(directory.behavior()) || simulatedPodRanges().isPresent())
                || kind == ServiceKind.SCHEDULER && Files.exists(directory.scheduling());
    }

    /** What the cluster's certificates are for. */
    public Pki.Request certificates() {
        return new Pki.Request(List.of(),
                Stream.concat(Stream.of(listen), serviceRange().apiServerAddress().stream()).toList(),
                apiServerUrls().getFirst(), contextName());
    }

    /** The addresses of Services. */
    public ServiceRange serviceRange() {
        return extraFlag(ServiceKind.APISERVER, SERVICE_RANGE_FLAG).map(ServiceRange::new).orElse(ServiceRange.DEFAULT);
    }

    /**
     * The ranges of simulated pods if the cluster has IPv6: those of the controllers, or else one in the family of each
     * Service range. Other clusters leave the choice to the nodes, whose own range has room for many more of them.
     */
    Optional<String> simulatedPodRanges() {
        return extraFlag(ServiceKind.CONTROLLER, "cluster-cidr")
                .or(() -> extraFlag(ServiceKind.APISERVER, SERVICE_RANGE_FLAG)
                        .map(ranges -> Stream.of(ranges.split(","))
                                .map(range -> range.contains(":") ? IPV6_PODS : IPV4_PODS)
                                .distinct().collect(Collectors.joining(","))))
                .filter(ranges -> ranges.contains(":"));
    }

    /** The last value that the user has given for a flag. */
    private Optional<String> extraFlag(ServiceKind service, String flagName) {
        return extraFlags.of(service.key()).stream().filter(flag -> flag.name().equals(flagName))
                .map(ExtraFlags.Flag::value).reduce((earlier, later) -> later);
    }

    /** The same cluster with one more flag, which those of the user override. */
    public Cluster withDefault(ServiceKind service, ExtraFlags.Flag flag) {
        Map<String, List<ExtraFlags.Flag>> flags = new HashMap<>(extraFlags.byService());
        if (!extraFlags.has(service.key(), flag.name())) {
            flags.put(service.key(), Stream.concat(Stream.of(flag), extraFlags.of(service.key()).stream()).toList());
        }
        return new Cluster(name, size, listen, taint, new ExtraFlags(flags), ports, directory);
    }

    /** All instances of all services, those that others depend on first. */
    public Stream<Component> components() {
        return Stream.of(ServiceKind.values()).flatMap(this::components);
    }

    /** All instances of a service. */
    public Stream<Component> components(ServiceKind kind) {
        return components(size, kind);
    }

    private static Stream<Component> components(ClusterSize size, ServiceKind kind) {
        int count = kind.count(size);
        return IntStream.rangeClosed(1, count).mapToObj(number -> new Component(kind, number, count));
    }

    /** All instances that a cluster of a size has. */
    static Stream<Component> components(ClusterSize size) {
        return Stream.of(ServiceKind.values()).flatMap(kind -> components(size, kind));
    }

    /** The instance that a user calls by this name. */
    public Optional<Component> component(String componentName) {
        return components().filter(component -> component.name().equals(componentName)).findFirst();
    }

    /** The flags of an instance. The user's replace the command's of the same names. */
    public List<String> flags(Component component) {
        String service = component.kind().key();
        return Stream.concat(
                component.kind().flags(this, component).stream()
                        .filter(flag -> !extraFlags.has(service, flag.substring("--".length(), flag.indexOf('=')))),
                extraFlags.of(service).stream().map(flag -> located(flag, component).toString())).toList();
    }

    /** Replicas cannot share a log: each would rotate it. */
    private ExtraFlags.Flag located(ExtraFlags.Flag flag, Component component) {
        if (!flag.namesInput() && !flag.namesOutput()) {
            return flag;
        }
        Path file = directory.root().resolve(flag.value());
        return flag.with(flag.namesOutput() && component.count() > 1
                ? file.resolveSibling(component.name() + "-" + file.getFileName())
                : file);
    }

    /** A port. */
    public int port(Component component, Port port) {
        return ports.of(component, port);
    }

    /** The HTTPS URL of a port. */
    public String url(Component component, Port port) {
        String address = component.kind() == ServiceKind.APISERVER && port == Port.SECURE ? listen : ADDRESS;
        return "https://" + address + ":" + port(component, port);
    }

    /** Whether other machines reach the API servers, so that real nodes can join. */
    public boolean isJoinable() {
        return !InetAddress.ofLiteral(listen).isLoopbackAddress();
    }

    /** The API servers. */
    public List<String> apiServerUrls() {
        return components(ServiceKind.APISERVER).map(server -> url(server, Port.SECURE)).toList();
    }

    /** Names and main classes of the processes, those that others depend on first. */
    public List<ProcessSpec> processes() {
        if (size.inOneProcess()) {
            return List.of(new ProcessSpec(ALL_IN_ONE, ALL_IN_ONE_MAIN_CLASS,
                    List.of("--arguments=" + directory.arguments()), components().toList()));
        }
        return components().map(component -> new ProcessSpec(component.name(), component.kind().mainClass(),
                flags(component), List.of(component))).toList();
    }

    /** The process that an instance runs in. */
    public ProcessSpec process(Component component) {
        return processes().stream().filter(process -> process.components().contains(component)).findFirst()
                .orElseThrow();
    }

    /** The names of the processes in the order in which they are stopped: groups that depend on the following ones, instances of a service together. */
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
     * @param name
     *            its name: the instance's, or {@link #ALL_IN_ONE}
     * @param mainClass
     *            the class that it runs
     * @param arguments
     *            its arguments
     * @param components
     *            what runs in it
     */
    public record ProcessSpec(String name, String mainClass, List<String> arguments, List<Component> components) {}
}
