package io.myriad.bench;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The kinds of load, each with its options and their defaults. */
public enum Load {
    FILL("Create objects and measure the write rate and latency.",
            Map.of(LoadOption.PODS, "10000", LoadOption.APPS, "100", LoadOption.NODES, "1000",
                    LoadOption.LEASES, "1000", LoadOption.EVENTS, "1000", LoadOption.CONFIGMAPS, "0",
                    LoadOption.PADDING, "0",
                    LoadOption.CONNECTIONS, "4")),
    LIST("List all pods as protobuf, JSON and a table.", Map.of(LoadOption.LISTS, "20")),
    KUBECTL("Run 'kubectl get pods --all-namespaces'.", Map.of(LoadOption.LISTS, "3")),
    DESCRIBE("Run 'kubectl describe node'.", Map.of(LoadOption.LISTS, "10")),
    NODE("List the pods of one node at a time.", Map.of(LoadOption.RATE, "100", LoadOption.DURATION, "10s",
            LoadOption.CONNECTIONS, "4")),
    LABEL("List the pods with one value of the label 'app' at a time.", Map.of(LoadOption.RATE, "50",
            LoadOption.DURATION, "10s", LoadOption.CONNECTIONS, "4")),
    LEASE("Renew leases, as kubelets do.", Map.of(LoadOption.RATE, "500", LoadOption.DURATION, "10s",
            LoadOption.CONNECTIONS, "4")),
    HEARTBEAT("Compare the cost of heartbeats in the status of Nodes of 15 kB with that of Leases.", Map.of(
            LoadOption.RATE, "500", LoadOption.DURATION, "10s", LoadOption.CONNECTIONS, "4")),
    CUSTOM("Create custom resources of 2 kB, and give each a status.", Map.of(LoadOption.OBJECTS, "100000",
            LoadOption.CONNECTIONS, "4", LoadOption.TIMEOUT, "30m")),
    WATCH("Watch ConfigMaps while they are updated, and measure the event latency.", Map.of(LoadOption.WATCHES,
            "100", LoadOption.RATE, "20", LoadOption.DURATION, "10s", LoadOption.CONNECTIONS, "4")),
    STORM("Let many clients overload a cluster, and report what others notice. Without a storm's name or --agent, open "
            + "many per-node pod watches at once, as kubelets do after an outage.",
            Map.of(LoadOption.WATCHES, "1000", LoadOption.CONNECTIONS, "12", LoadOption.NODES, "100", LoadOption.PODS,
                    "1000", LoadOption.CLIENTS, Load.OF_EACH, LoadOption.OBJECTS, "50000", LoadOption.RATE, "10",
                    LoadOption.DURATION, "2m",
                    LoadOption.TIMEOUT, "30m", LoadOption.LINGER, "30s")),
    BOOKMARKS("Restart a local cluster's API server, and count the events that watches get again, with and without "
            + "bookmarks.",
            Map.of(LoadOption.NODES, "500", LoadOption.PODS, "10000", LoadOption.RATE, "100",
                    LoadOption.DURATION, "4s", LoadOption.TIMEOUT, "5m")),
    HANDOVER("Restart a local cluster's leading scheduler and controller, and measure the time until a standby writes.",
            Map.of(LoadOption.TIMEOUT, "10m")),
    UPGRADE("Fill a replicated cluster, replace each of its processes, and report what clients notice.",
            Map.of(LoadOption.NODES, "100", LoadOption.PODS, "1000", LoadOption.TOTAL, "0", LoadOption.RATE, "40",
                    LoadOption.TIMEOUT, "30m",
                    LoadOption.LINGER, "1m")),
    DAY("Fill a cluster with a company's teams, and measure it idle, in a zone's outage, in updates and in a restart.",
            Map.of(LoadOption.NODES, "100", LoadOption.TEAMS, "5", LoadOption.RATE, "10", LoadOption.DURATION, "10m",
                    LoadOption.TIMEOUT, "1h", LoadOption.LINGER, "1m")),
    CHURN("Create pods, wait until they run, and delete them. Needs a scheduler and nodes.", Map.of(LoadOption.RATE,
            "20", LoadOption.DURATION, "30s", LoadOption.CONNECTIONS, "4")),
    ROLLOUT("Create Deployments, wait until their pods are ready, and update them. Needs controllers, a scheduler and nodes.",
            Map.of(LoadOption.DEPLOYMENTS, "20", LoadOption.REPLICAS, "500", LoadOption.TIMEOUT, "30m",
                    LoadOption.SETTLE, "2m", LoadOption.COMPACTION, "5m")),
    IDLE("Measure the processor time and memory that a local cluster uses without a load.",
            Map.of(LoadOption.DURATION, "1m")),
    COMPARE("Put the same load on Myriad and on upstream's programs, and print ratios.", Map.of(
            LoadOption.PODS, "10000", LoadOption.APPS, "100", LoadOption.NODES, "1000", LoadOption.LISTS, "5",
            LoadOption.ROUNDS, "2",
            LoadOption.DURATION, "4s", LoadOption.RATE, Load.OF_EACH, LoadOption.WATCHES, Load.OF_EACH)),
    SOAK("Start and delete pods for hours, and measure resource growth.", Map.of(LoadOption.RATE, "5",
            LoadOption.DURATION, "2h", LoadOption.CONNECTIONS, "4")),
    CLEAN("Delete objects left by earlier runs.", Map.of());

    /** Marks an option for which each compared load uses its own default. */
    public static final String OF_EACH = "";

    /** The loads that need only an API server, and can therefore be compared. */
    public static final List<Load> OF_API_SERVERS = List.of(LIST, KUBECTL, NODE, LABEL, LEASE, WATCH, STORM);

    private final String description;
    private final Map<LoadOption, String> defaults;

    Load(String description, Map<LoadOption, String> defaults) {
        this.description = description;
        this.defaults = defaults.isEmpty() ? Map.of() : new EnumMap<>(defaults);
    }

    /** Returns the name of the subcommand. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the help text. */
    public String description() {
        return description;
    }

    /** Returns the load's options with their defaults, in command-line syntax. */
    public Map<LoadOption, String> defaults() {
        return defaults;
    }
}
