package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.files.TextFile;
import io.myriad.local.settings.ClusterSize;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.ExtraFlagsYaml;
import io.myriad.local.settings.PoolSettings;
import io.myriad.local.settings.Setting;
import io.myriad.local.settings.YamlNodes;
import io.myriad.model.pool.NodePools;
import io.myriad.terminal.UserError;

/**
 * The persistent state of a cluster, in {@code cluster.yaml}.
 *
 * @param kubeconfig the file that its context was merged into
 * @param generation incremented on each change of the running services; the all-in-one process reports the one it has
 *         applied
 * @param restarts the generation of each instance's last requested restart
 * @param origin the cluster name in the file; it differs from the directory's name in a copy that has never been
 *         started
 */
public record ClusterState(Cluster cluster, Path kubeconfig, int generation, Map<String, Integer> restarts,
        String origin) {
    private static final String FORMAT = "state.myriad.io/v1";

    public ClusterState {
        restarts = Map.copyOf(restarts);
    }

    /** Creates the state of a cluster that is not a copy. */
    public ClusterState(Cluster cluster, Path kubeconfig, int generation, Map<String, Integer> restarts) {
        this(cluster, kubeconfig, generation, restarts, cluster.name());
    }

    /**
     * Whether the directory was copied or renamed, so that its ports and kubeconfig files still belong to another
     * cluster.
     */
    public boolean isCopy() { return !origin.equals(cluster.name()); }

    /** Returns the next generation, with a changed cluster. */
    public ClusterState with(Cluster changed) {
        return new ClusterState(changed, kubeconfig, generation + 1, restarts);
    }

    /** Returns the next generation, which restarts an instance. */
    public ClusterState withRestart(Component component) {
        Map<String, Integer> changed = new TreeMap<>(restarts);
        changed.put(component.name(), generation + 1);
        return new ClusterState(cluster, kubeconfig, generation + 1, changed);
    }

    /** Writes the state file atomically. */
    public void write() throws IOException {
        StringBuilder text = new StringBuilder(
                "# Kept by the myriad command. Only pools and extraFlags may be edited.\nformat: " + FORMAT + "\nname: "
                        + cluster.name() + "\n");
        text.append(Setting.KUBERNETES_VERSION.key()).append(": '").append(cluster.version()).append("'\n");
        cluster.size().values()
                .forEach((setting, value) -> text.append(setting.key()).append(": ").append(value).append('\n'));
        text.append(Setting.LISTEN.key()).append(": ").append(cluster.listen()).append('\n');
        text.append(Setting.TAINT.key()).append(": ").append(cluster.taint()).append('\n');
        text.append(cluster.size().definesPools() ? cluster.size().pools().listText() : "");
        text.append(ExtraFlagsYaml.write(cluster.extraFlags()));
        text.append("kubeconfig: '").append(kubeconfig.toString().replace("'", "''")).append("'\n");
        text.append("generation: ").append(generation).append('\n');
        append(text, "restarts", restarts);
        append(text, "ports", cluster.ports().numbers());
        TextFile.replace(cluster.directory().state(), text.toString());
    }

    private static void append(StringBuilder text, String key, Map<String, Integer> numbers) {
        text.append(key).append(":");
        if (numbers.isEmpty()) {
            text.append(" {}");
        }
        new TreeMap<>(numbers).forEach((name, number) -> text.append("\n  ").append(name).append(": ").append(number));
        text.append('\n');
    }

    /**
     * Reads the state file.
     *
     * @throws UserError if it was written by a newer version or is corrupt
     */
    public static ClusterState read(ClusterDirectory directory) {
        Path file = directory.state();
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, Integer> restarts = new TreeMap<>();
        Map<String, Integer> ports = new TreeMap<>();
        ExtraFlags extraFlags = ExtraFlags.NONE;
        Optional<PoolSettings> pools = Optional.empty();
        try {
            List<Node> documents = YamlNodes.documents(file, TextFile.read(file));
            if (documents.size() != 1 || !(documents.getFirst() instanceof MappingNode root)) {
                throw new UserError(file + " is damaged: not a mapping");
            }
            for (NodeTuple entry : root.getValue()) {
                switch (text(entry.getKeyNode())) {
                    case "restarts" -> readNumbers(entry.getValueNode(), restarts);
                    case ExtraFlags.KEY -> extraFlags = ExtraFlagsYaml.read(entry.getValueNode(), file);
                    case NodePools.KEY -> pools = Optional.of(PoolSettings.read(file, entry.getValueNode()));
                    case "ports" -> readNumbers(entry.getValueNode(), ports);
                    default -> values.put(text(entry.getKeyNode()), text(entry.getValueNode()));
                }
            }
            if (!FORMAT.equals(values.get("format"))) {
                throw new UserError(file + " has the format '" + values.get("format")
                        + "'; this version of myriad reads '" + FORMAT + "'");
            }
            Map<Setting, String> settings = new EnumMap<>(Setting.class);
            for (Setting setting : Setting.values()) {
                String value = values.get(setting.key());
                if (value != null) {
                    settings.put(setting, setting.check(value, file + ": " + setting.key()));
                }
            }
            Cluster cluster = new Cluster(directory.name(),
                    KubernetesVersion.find(settings.getOrDefault(Setting.KUBERNETES_VERSION, ""))
                            .orElse(Cluster.UNRECORDED_VERSION),
                    size(settings, pools, file),
                    settings.getOrDefault(Setting.LISTEN, Setting.LISTEN.defaultValue()),
                    Boolean.parseBoolean(settings.getOrDefault(Setting.TAINT, "")), extraFlags, new Ports(ports),
                    directory);
            return new ClusterState(cluster, Path.of(required(values, "kubeconfig", file)),
                    Integer.parseInt(required(values, "generation", file)), restarts, required(values, "name", file));
        } catch (IOException | IllegalArgumentException e) {
            throw new UserError(file + " is damaged: " + e.getMessage(), e);
        }
    }

    private static ClusterSize size(Map<Setting, String> settings, Optional<PoolSettings> defined, Path file) {
        int nodes = Integer.parseInt(defined.flatMap(PoolSettings::count)
                .orElse(settings.getOrDefault(Setting.NODES, Setting.NODES.defaultValue())));
        NodePools pools = defined.map(present -> present.withNodes(nodes))
                .orElse(NodePools.of(ClusterSize.defaultPool(nodes)));
        // An earlier version ran a simulator, and chose its ports, only for a cluster with nodes.
        settings.putIfAbsent(Setting.SIMULATORS, settings.getOrDefault(Setting.NODES, "").equals("0") ? "0" : "1");
        ClusterSize size = ClusterSize.of(settings, pools);
        if (size.simulators() == 0 && size.nodes() > 0) {
            throw new UserError(file + ": pools: the cluster has no simulator; remove the pools, and first add one with"
                    + " 'myriad scale nodes 0'");
        }
        return size;
    }

    private static String required(Map<String, String> values, String key, Path file) {
        String value = values.get(key);
        if (value == null) {
            throw new UserError(file + " is damaged: no " + key);
        }
        return value;
    }

    private static void readNumbers(Node node, Map<String, Integer> numbers) {
        if (node instanceof MappingNode mapping) {
            mapping.getValue().forEach(
                    entry -> numbers.put(text(entry.getKeyNode()), Integer.valueOf(text(entry.getValueNode()))));
        }
    }

    private static String text(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : "";
    }
}
