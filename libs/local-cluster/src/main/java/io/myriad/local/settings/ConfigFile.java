package io.myriad.local.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

import io.myriad.api.codec.yaml.YamlDocuments;
import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;

/**
 * A cluster's settings as a YAML file:
 *
 * <pre>
 * apiVersion: config.myriad.io/v1alpha1
 * kind: Cluster
 * name: big
 * nodes: 1000
 * </pre>
 *
 * <p>Parsing is strict: an unknown key, a duplicate key or an invalid value is an error with file and line, since
 * ignoring it would create a different cluster than the author intended. Relative paths are resolved against the file's
 * directory.
 *
 * @param settings the settings in the file
 * @param extraFlags the service flags in the file
 * @param pools the list of pools in the file
 */
public record ConfigFile(Map<Setting, String> settings, ExtraFlags extraFlags, Optional<PoolSettings> pools) {
    /** The empty configuration, used if no file is given. */
    public static final ConfigFile NONE = new ConfigFile(Map.of(), ExtraFlags.NONE);
    static final String API_VERSION = "config.myriad.io/v1alpha1";
    static final String KIND = "Cluster";
    /** The YAML 1.1 booleans, which Kubernetes tools accept. */
    private static final Map<String, String> BOOLEANS = Map.of("true", "true", "yes", "true", "y", "true", "on", "true",
            "false", "false", "no", "false", "n", "false", "off", "false");

    /** Creates a configuration without a list of pools. */
    public ConfigFile(Map<Setting, String> settings, ExtraFlags extraFlags) {
        this(settings, extraFlags, Optional.empty());
    }

    /**
     * Reads a configuration file.
     *
     * @throws UserError naming file, line and key if the file is unreadable, is not YAML or is invalid
     */
    public static ConfigFile read(Path file) {
        try {
            return parse(file, TextFile.read(file));
        } catch (IOException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    /** Renders the file. */
    public String text() {
        StringBuilder text = new StringBuilder("apiVersion: " + API_VERSION + "\nkind: " + KIND + "\n");
        settings.forEach((setting, value) -> text.append(setting.key()).append(": '").append(value.replace("'", "''"))
                .append("'\n"));
        return text + pools.map(defined -> defined.pools().listText()).orElse("") + ExtraFlagsYaml.write(extraFlags);
    }

    /** Parses the text of a configuration file. */
    static ConfigFile parse(Path file, String text) {
        List<Node> documents = YamlNodes.documents(file, text);
        if (documents.size() > 1) {
            throw new UserError(
                    YamlNodes.place(file, documents.get(1)) + ": a second document; the file describes one cluster");
        }
        if (documents.isEmpty() || !(documents.getFirst() instanceof MappingNode root)) {
            throw new UserError(file + ": must be a mapping that begins with 'apiVersion: " + API_VERSION
                    + "' and 'kind: " + KIND + "'");
        }
        // Check these first, since the keys of another program's file, such as kind's, have other meanings.
        require(file, root, "apiVersion", API_VERSION);
        require(file, root, "kind", KIND);
        Path directory = file.toAbsolutePath().resolveSibling("");
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        ExtraFlags extraFlags = ExtraFlags.NONE;
        Optional<PoolSettings> pools = Optional.empty();
        Set<String> seen = new HashSet<>();
        for (NodeTuple entry : root.getValue()) {
            String place = YamlNodes.place(file, entry.getKeyNode());
            String key = YamlNodes.scalar(entry.getKeyNode(), place);
            if (!seen.add(key)) {
                throw new UserError(place + ": key '" + key + "' is given twice");
            }
            if (key.equals(ExtraFlags.KEY)) {
                extraFlags = UserPaths.resolve(directory, ExtraFlagsYaml.read(entry.getValueNode(), file));
            } else if (key.equals(Setting.POOLS.key()) && !(entry.getValueNode() instanceof ScalarNode)) {
                pools = Optional.of(PoolSettings.read(file, entry.getValueNode()));
            } else if (!key.equals("apiVersion") && !key.equals("kind")) {
                Setting setting = Setting.of(key).orElseThrow(() -> new UserError(
                        place + ": unknown key '" + key + "'; known keys: apiVersion, kind, " + knownKeys()));
                if (!YamlDocuments.isNull(entry.getValueNode())) {
                    settings.put(setting, value(setting, entry.getValueNode(), directory, place + ": " + key));
                }
            }
        }
        if (settings.containsKey(Setting.NODES) && pools.flatMap(PoolSettings::count)
                .filter(count -> !count.equals(settings.get(Setting.NODES))).isPresent()) {
            throw new UserError(file + ": nodes: differs from the count of pool 'default'; set only one of them");
        }
        return new ConfigFile(settings, extraFlags, pools);
    }

    private static String value(Setting setting, Node node, Path directory, String place) {
        String text = YamlNodes.scalar(node, place);
        String value = setting
                .check(setting.isSwitch() ? BOOLEANS.getOrDefault(text.toLowerCase(Locale.ROOT), text) : text, place);
        return setting.isFile() ? UserPaths.resolve(directory, value) : value;
    }

    private static void require(Path file, MappingNode root, String key, String expected) {
        String value = root.getValue().stream()
                .filter(entry -> entry.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key))
                .map(entry -> YamlNodes.scalar(entry.getValueNode(), file + ": " + key)).findFirst()
                .orElseThrow(
                        () -> new UserError(file + ": key '" + key + "' is missing: '" + key + ": " + expected + "'"));
        if (!value.equals(expected)) {
            throw new UserError(file + ": wrong " + key + ": '" + value + "' is not known; this version reads '" + key
                    + ": " + expected + "'");
        }
    }

    private static String knownKeys() {
        return Arrays.stream(Setting.values()).map(Setting::key).collect(Collectors.joining(", ")) + ", "
                + ExtraFlags.KEY;
    }
}
