package io.myriad.control.client;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;

import io.myriad.files.TextFile;

/**
 * A mapping in a kubeconfig file: the whole document, a cluster, a context, a user or a credential plugin.
 *
 * @param file the file that contains it; relative paths are resolved against its directory
 */
public record KubeConfigEntry(Path file, Map<?, ?> values) {
    /** Reads a document; throws {@link IllegalArgumentException} if it is not a kubeconfig. */
    static KubeConfigEntry read(Path file) throws IOException {
        String text = TextFile.read(file);
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        Object root;
        try {
            root = new Yaml(new SafeConstructor(options)).load(text);
        } catch (MarkedYAMLException e) {
            throw new IllegalArgumentException(file + ": not YAML: " + e.getProblem()); // the full message may quote a secret
        } catch (RuntimeException e) { // the parser also throws other exception types, for values that do not match their tags
            throw new IllegalArgumentException(file + ": not YAML");
        }
        if (root != null && !(root instanceof Map)) {
            throw new IllegalArgumentException(file + ": not a kubeconfig");
        }
        return new KubeConfigEntry(file, root instanceof Map<?, ?> map ? map : Map.of());
    }

    /**
     * Returns the named {@code cluster}, {@code context} or {@code user} entry of this document. A null name is treated
     * as empty.
     */
    KubeConfigEntry named(String part, @Nullable String name) {
        if (values.get(part + "s") instanceof List<?> entries) {
            for (Object entry : entries) {
                if (entry instanceof Map<?, ?> map && map.get(part) instanceof Map<?, ?> found
                        && Objects.toString(name, "").equals(Objects.toString(map.get("name"), ""))) {
                    return new KubeConfigEntry(file, found);
                }
            }
        }
        if (name == null) {
            throw invalid(part.equals("context") ? "no current-context" : "no " + part);
        }
        throw invalid("no " + part + " named \"" + name + "\"");
    }

    /** Returns the string value of a key, or null if it is missing or empty. */
    @Nullable
    String text(String key) {
        return values.get(key) instanceof String text && !text.isEmpty() ? text : null;
    }

    String required(String key) {
        String value = text(key);
        if (value == null) {
            throw invalid("no " + key);
        }
        return value;
    }

    /** Whether a key has a value other than false or an empty list. */
    boolean isSet(String key) {
        Object value = values.get(key);
        return value != null && !value.equals(false) && !value.equals(List.of());
    }

    Path resolve(String path) {
        return file.toAbsolutePath().resolveSibling(path);
    }

    IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException(file + ": " + problem);
    }

    /** Omits the values, which include secrets. */
    @Override
    public String toString() {
        return file + ": " + values.keySet();
    }
}
