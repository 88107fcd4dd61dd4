package io.myriad.local.settings;

import java.nio.file.Path;
import java.util.List;

import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

import io.myriad.api.codec.yaml.YamlDocuments;
import io.myriad.terminal.UserError;

/** Parses YAML into nodes, which carry their line numbers, and reports errors to the user. */
public final class YamlNodes {
    private YamlNodes() {}

    /**
     * Parses a file's documents, omitting empty ones such as that after a trailing {@code ---}.
     *
     * @throws UserError naming file and line, if the text is not YAML
     */
    public static List<Node> documents(Path file, String text) {
        try {
            return YamlDocuments.parse(file.toString(), text);
        } catch (IllegalArgumentException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the value of a scalar node, and rejects any other node. */
    static String scalar(Node node, String place) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw new UserError(place + ": must be a single value");
    }

    /** Returns a node's location as {@code FILE:LINE}. */
    static String place(Path file, Node node) {
        return file + ":" + (node.getStartMark().getLine() + 1);
    }
}
