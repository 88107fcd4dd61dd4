package io.myriad.cli.bench;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The kinds of load, each with its options and their defaults. */
public enum Load {
    /** Writes objects. */
    FILL("Store objects, and measure the writes.",
            Map.of(LoadOption.PODS, "10000", LoadOption.APPS, "100", LoadOption.NODES, "1000",
                    LoadOption.LEASES, "1000", LoadOption.EVENTS, "1000", LoadOption.CONFIGMAPS, "0",
                    LoadOption.PADDING, "0",
                    LoadOption.CONNECTIONS, "4")),
    /** Lists all pods. */
    LIST("List all pods as protobuf, JSON and a table.", Map.of(LoadOption.LISTS, "20")),
    /** Lists all pods with kubectl. */
    KUBECTL("Run 'kubectl get pods --all-namespaces'.", Map.of(LoadOption.LISTS, "3")),
    /** Lists the pods of a node. */
    NODE("List the pods of one node at a time.", Map.of(LoadOption.RATE, "100", LoadOption.DURATION, "10s",
            LoadOption.CONNECTIONS, "4")),
    /** Lists the pods with a label. */
    LABEL("List the pods with one value of the label 'app' at a time.", Map.of(LoadOption.RATE, "50",
            LoadOption.DURATION, "10s", LoadOption.CONNECTIONS, "4")),
    /** Renews leases. */
    LEASE("Renew leases, as kubelets do.", Map.of(LoadOption.RATE, "500", LoadOption.DURATION, "10s",
            LoadOption.CONNECTIONS, "4")),
    /** Watches objects that change. */
    WATCH("Watch ConfigMaps while they are updated, and measure how long events take.", Map.of(LoadOption.WATCHES,
            "100", LoadOption.RATE, "20", LoadOption.DURATION, "10s", LoadOption.CONNECTIONS, "4")),
    /** Opens many watches at once. */
    STORM("Open watches for the pods of one node each, all at once, as kubelets do after an outage.", Map.of(
            LoadOption.WATCHES, "1000", LoadOption.CONNECTIONS, "12")),
    /** Runs pods. */
    CHURN("Create pods, wait until they run, and delete them. Needs a scheduler and nodes.", Map.of(LoadOption.RATE,
            "20", LoadOption.DURATION, "30s", LoadOption.CONNECTIONS, "4")),
    /** Compares two servers. */
    COMPARE("Put the same load on Myriad and on the real kube-apiserver and etcd, and print ratios.", Map.of(
            LoadOption.PODS, "10000", LoadOption.APPS, "100", LoadOption.NODES, "1000", LoadOption.LISTS, "5",
            LoadOption.ROUNDS, "2",
            LoadOption.DURATION, "4s", LoadOption.RATE, Load.OF_EACH, LoadOption.WATCHES, Load.OF_EACH)),
    /** Starts and deletes pods for long. */
    SOAK("Start and delete pods for hours, and measure what grows meanwhile.", Map.of(LoadOption.RATE, "5",
            LoadOption.DURATION, "2h", LoadOption.CONNECTIONS, "4")),
    /** Removes what was left. */
    CLEAN("Remove objects that earlier runs have left.", Map.of());

    /** The default of an option that each of the compared loads has a default of its own for. */
    public static final String OF_EACH = "";

    /** What an API server does without controllers, scheduler and nodes: these can be compared. */
    public static final List<Load> OF_API_SERVERS = List.of(LIST, KUBECTL, NODE, LABEL, LEASE, WATCH, STORM);

    private final String description;
    private final Map<LoadOption, String> defaults;

    Load(String description, Map<LoadOption, String> defaults) {
        this.description = description;
        this.defaults = defaults.isEmpty() ? Map.of() : new EnumMap<>(defaults);
    }

    /** The command's name. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What it does. */
    public String description() {
        return description;
    }

    /** Its options with their defaults, as users write them. */
    public Map<LoadOption, String> defaults() {
        return defaults;
    }
}
