package io.myriad.local.settings;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.SequenceNode;

import io.myriad.api.codec.yaml.YamlDocuments;
import io.myriad.local.settings.ExtraFlags.Flag;
import io.myriad.terminal.UserError;

/**
 * Reads and writes {@link ExtraFlags} in the configuration file and the cluster's state. Each service has a list, as in
 * the Helm chart, or a mapping, as in kubeadm's files:
 *
 * <pre>
 * extraFlags:
 *   apiserver: [--audit-log-maxage=7]
 *   store: {quota-backend-bytes: 1000000}
 * </pre>
 */
public final class ExtraFlagsYaml {
    /** Maximum number of flags per service. */
    private static final int FLAGS_MAX = 500;

    private ExtraFlagsYaml() {}

    /**
     * Reads the value of the key {@value ExtraFlags#KEY}.
     *
     * @throws UserError naming file and line
     */
    public static ExtraFlags read(Node node, Path file) {
        if (YamlDocuments.isNull(node)) {
            return ExtraFlags.NONE;
        }
        if (!(node instanceof MappingNode services)) {
            throw new UserError(
                    place(file, node) + ": must have the flags of each service, such as 'apiserver: [--v=2]'");
        }
        ExtraFlags flags = ExtraFlags.NONE;
        Set<String> seen = new HashSet<>();
        for (NodeTuple entry : services.getValue()) {
            String place = place(file, entry.getKeyNode());
            // Also accept the Helm chart's name for this service.
            String service = YamlNodes.scalar(entry.getKeyNode(), place).replace("hollowNodes", "hollow-nodes");
            if (!ExtraFlags.SERVICES.contains(service)) {
                throw new UserError(place + ": unknown service '" + service + "'; known services: "
                        + String.join(", ", ExtraFlags.SERVICES));
            }
            if (!seen.add(service)) {
                throw new UserError(place + ": key '" + service + "' is given twice");
            }
            flags = read(flags, service, entry.getValueNode(), file);
        }
        return flags;
    }

    private static ExtraFlags read(ExtraFlags before, String service, Node node, Path file) {
        ExtraFlags flags = before;
        if (node instanceof SequenceNode list) {
            for (Node item : list.getValue()) {
                flags = add(flags, service, YamlNodes.scalar(item, place(file, item)), place(file, item));
            }
        } else if (node instanceof MappingNode pairs) {
            for (NodeTuple pair : pairs.getValue()) {
                String place = place(file, pair.getKeyNode());
                flags = add(flags, service,
                        YamlNodes.scalar(pair.getKeyNode(), place) + "=" + YamlNodes.scalar(pair.getValueNode(), place),
                        place);
            }
        } else if (!YamlDocuments.isNull(node)) {
            throw new UserError(place(file, node) + ": " + service + " must be a list of flags");
        }
        return flags;
    }

    private static ExtraFlags add(ExtraFlags flags, String service, String text, String place) {
        if (flags.of(service).size() == FLAGS_MAX) {
            throw new UserError(place + ": " + service + " has more than " + FLAGS_MAX + " flags");
        }
        return flags.plus(service, Flag.parse(text, place));
    }

    private static String place(Path file, Node node) {
        return YamlNodes.place(file, node) + ": " + ExtraFlags.KEY;
    }

    /** Renders the key and its value as YAML; empty if there are no flags. */
    public static String write(ExtraFlags flags) {
        StringBuilder text = new StringBuilder();
        for (String service : ExtraFlags.SERVICES) {
            if (!flags.of(service).isEmpty()) {
                text.append("  ").append(service).append(":\n");
                flags.of(service)
                        .forEach(flag -> text.append("  - '").append(flag.toString().replace("'", "''")).append("'\n"));
            }
        }
        return text.isEmpty() ? "" : ExtraFlags.KEY + ":\n" + text;
    }
}
