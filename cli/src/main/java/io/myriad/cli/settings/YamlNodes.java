package io.myriad.cli.settings;

import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

import io.myriad.cli.error.UserError;

/** Parses YAML into nodes, which carry their line numbers, and reports errors to the user. */
public final class YamlNodes {
    private YamlNodes() {}

    /**
     * Parses a file's documents, omitting empty ones such as that after a trailing {@code ---}.
     *
     * @throws UserError naming file and line, if the text is not YAML
     */
    public static List<Node> documents(Path file, String text) {
        List<Node> documents = new ArrayList<>();
        try {
            new Yaml(new LoaderOptions()).composeAll(new StringReader(text)).forEach(documents::add);
        } catch (MarkedYAMLException e) {
            int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
            throw new UserError(file + ":" + line + ": invalid YAML: " + e.getProblem(), e);
        } catch (YAMLException | IllegalArgumentException e) { // the latter for invalid Unicode escapes
            throw new UserError(
                    file + ": invalid YAML: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
        documents.removeIf(YamlNodes::isNull);
        return documents;
    }

    /** Whether a node is empty, {@code null} or {@code ~}. */
    static boolean isNull(Node node) {
        return node instanceof ScalarNode && node.getTag().equals(Tag.NULL);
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
