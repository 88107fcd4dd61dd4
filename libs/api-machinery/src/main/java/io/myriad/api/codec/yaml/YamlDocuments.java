package io.myriad.api.codec.yaml;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Parses a configuration file into YAML nodes, which keep their line numbers and the spelling of their values. Aliases
 * are not expanded, so the nodes may form cycles.
 */
public final class YamlDocuments {
    private static final int ALIASES_MAX = 10_000;

    private YamlDocuments() {}

    /**
     * Parses a file's documents, omitting empty ones such as that after a trailing {@code ---}.
     *
     * @throws IllegalArgumentException naming file and line, if the text is not YAML
     */
    public static List<Node> parse(String file, String text) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(ALIASES_MAX);
        List<Node> documents = new ArrayList<>();
        try {
            new Yaml(options).composeAll(new StringReader(text)).forEach(documents::add);
        } catch (MarkedYAMLException e) {
            int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
            throw new IllegalArgumentException(file + ":" + line + ": invalid YAML: " + e.getProblem(), e);
        } catch (YAMLException | IllegalArgumentException e) { // the latter for invalid Unicode escapes
            throw new IllegalArgumentException(
                    file + ": invalid YAML: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
        documents.removeIf(YamlDocuments::isNull);
        return documents;
    }

    /** Whether a node is empty, {@code null} or {@code ~}. */
    public static boolean isNull(Node node) {
        return node instanceof ScalarNode && node.getTag().equals(Tag.NULL);
    }
}
