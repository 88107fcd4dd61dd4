package io.myriad.control.client;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;

import io.myriad.files.TextFile;

/** Kubeconfig files, merged as kubectl merges those of {@code KUBECONFIG}: the first that has an entry or a value wins. */
final class KubeConfigFiles {
    /**
     * A mapping of one of the files.
     *
     * @param file where it is; relative paths in it begin at its directory
     */
    record Entry(Path file, Map<?, ?> values) {
        /** The text under a key; null if it is missing or empty. */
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

        /** Rejects settings that are not supported, rather than ignoring them. */
        void refuse(String... keys) {
            for (String key : keys) {
                Object value = values.get(key);
                if (value != null && !Boolean.FALSE.equals(value)) {
                    throw invalid(key + " is not supported");
                }
            }
        }

        Path resolve(String path) {
            return file.toAbsolutePath().resolveSibling(path);
        }

        IllegalArgumentException invalid(String problem) {
            return new IllegalArgumentException(file + ": " + problem);
        }
    }

    private final List<Entry> roots;

    private KubeConfigFiles(List<Entry> roots) {
        this.roots = roots;
    }

    /** Reads the files; throws {@link IllegalArgumentException} for one that is no kubeconfig. */
    static KubeConfigFiles read(List<Path> files) throws IOException {
        List<Entry> roots = new ArrayList<>();
        for (Path file : files) {
            roots.add(parse(file, TextFile.read(file)));
        }
        return new KubeConfigFiles(roots);
    }

    private static Entry parse(Path file, String text) {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        Object root;
        try {
            root = new Yaml(new SafeConstructor(options)).load(text);
        } catch (MarkedYAMLException e) {
            throw new IllegalArgumentException(file + ": not YAML: " + e.getProblem()); // its text may hold a secret
        } catch (RuntimeException e) { // also of other classes than its own, for values that do not fit their tags
            throw new IllegalArgumentException(file + ": not YAML");
        }
        if (root != null && !(root instanceof Map)) {
            throw new IllegalArgumentException(file + ": not a kubeconfig");
        }
        return new Entry(file, root instanceof Map<?, ?> map ? map : Map.of());
    }

    /** The current context. */
    Entry currentContext() {
        for (Entry root : roots) {
            String name = root.text("current-context");
            if (name != null) {
                return named("context", name);
            }
        }
        throw missing("current-context");
    }

    /** The {@code cluster}, {@code context} or {@code user} of a name. */
    Entry named(String part, String name) {
        for (Entry root : roots) {
            if (root.values.get(part + "s") instanceof List<?> entries) {
                for (Object entry : entries) {
                    if (entry instanceof Map<?, ?> map && name.equals(map.get("name"))
                            && map.get(part) instanceof Map<?, ?> found) {
                        return new Entry(root.file, found);
                    }
                }
            }
        }
        throw missing(part + " named \"" + name + "\"");
    }

    private IllegalArgumentException missing(String what) {
        return new IllegalArgumentException(
                roots.stream().map(root -> root.file.toString()).collect(Collectors.joining(", ")) + ": no " + what);
    }
}
