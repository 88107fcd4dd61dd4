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

/** Reads YAML as nodes, which know their lines, with errors for the user. */
public final class YamlNodes {
    private YamlNodes() {}

    /**
     * The documents of a file's text, without empty ones such as that after a trailing {@code ---}.
     *
     * @throws UserError naming file and line, if it is not YAML
     */
    public static List<Node> documents(Path file, String text) {
        List<Node> documents = new ArrayList<>();
        try {
            new Yaml(new LoaderOptions()).composeAll(new StringReader(text)).forEach(documents::add);
        } catch (MarkedYAMLException e) {
            int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
            throw new UserError(file + ":" + line + ": invalid YAML: " + e.getProblem(), e);
        } catch (YAMLException | IllegalArgumentException e) { // the latter for escapes that are no characters
            throw new UserError(
                    file + ": invalid YAML: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
        documents.removeIf(YamlNodes::isNull);
        return documents;
    }

    /** Whether it is empty, {@code null} or {@code ~}. */
    static boolean isNull(Node node) {
        return node instanceof ScalarNode && node.getTag().equals(Tag.NULL);
    }

    /** The text of a single value. */
    static String scalar(Node node, String place) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw new UserError(place + ": must be a single value");
    }

    /** {@code FILE:LINE}. */
    static String place(Path file, Node node) {
        return file + ":" + (node.getStartMark().getLine() + 1);
    }
}
