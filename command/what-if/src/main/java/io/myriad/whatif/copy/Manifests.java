package io.myriad.whatif.copy;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.codec.YamlReader;
import io.myriad.files.FileErrors;
import io.myriad.files.TextFile;
import io.myriad.importer.copy.Key;
import io.myriad.importer.source.JsonDocuments;
import io.myriad.terminal.UserError;

/** The objects of {@code --apply}, in the order of their files. */
public record Manifests(List<Manifest> all) {
    private static final Pattern MANIFEST = Pattern.compile(".*\\.(ya?ml|jsonl?)|Kustomization");
    private static final Pattern HIDDEN = Pattern.compile("(^|/)\\.[^/]*/");
    private static final String HELM_SOURCE = "# Source: ";

    /**
     * One object.
     *
     * @param place its file and first line
     */
    public record Manifest(String place, ObjectNode object) {
        GroupVersionKind kind() {
            return Key.kindOf(object);
        }

        String name() {
            return Key.of(object).name();
        }

        @Override
        public String toString() {
            return (place + ": " + kind().kind() + " " + name()).strip();
        }
    }

    /** Reads YAML or JSON files, and those in directories at any depth. The path {@code -} is the standard input. */
    public static Manifests read(List<Path> paths) throws IOException {
        List<Manifest> all = new ArrayList<>();
        for (Path path : paths) {
            int before = all.size();
            if (path.toString().equals("-")) {
                read("standard input", TextFile.read(Path.of("/dev/stdin")), all);
            } else {
                for (Path file : Files.isDirectory(path) ? filesBelow(path) : List.of(path)) {
                    requireRendered(file);
                    read(file.toString(), TextFile.read(file), all);
                }
            }
            if (all.size() == before) {
                throw new UserError("--apply: " + path + " has no objects");
            }
        }
        return new Manifests(all);
    }

    /** Hidden directories are skipped, since they hold the files of tools, such as workflows. */
    private static List<Path> filesBelow(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            List<Path> found = files.filter(Files::isRegularFile)
                    .filter(file -> !HIDDEN.matcher(directory.relativize(file).toString()).find())
                    .filter(file -> MANIFEST.matcher(String.valueOf(file.getFileName())).matches()).sorted().toList();
            found.forEach(Manifests::requireRendered);
            return found;
        } catch (UncheckedIOException e) {
            throw new IOException(FileErrors.describe(Objects.requireNonNull(e.getCause())), e);
        }
    }

    private static void requireRendered(Path file) {
        String name = String.valueOf(file.getFileName());
        Path project = Objects.requireNonNullElse(file.getParent(), Path.of("."));
        if (name.equals("Chart.yaml")) {
            throw new UserError("--apply: " + project + " is a chart; pipe the output of 'helm template' to --apply -");
        }
        if (name.matches("kustomization\\.ya?ml|Kustomization")) {
            throw new UserError(
                    "--apply: " + project + " is a kustomization; pipe the output of 'kubectl kustomize' to --apply -");
        }
    }

    static void read(String file, String joined, List<Manifest> all) {
        // Files that were joined keep their byte order marks.
        String text = joined.replace("\n\uFEFF", "\n");
        NavigableMap<Integer, String> templates = templates(text);
        IntFunction<String> place = line -> file + ":" + line
                + Optional.ofNullable(templates.floorEntry(line)).map(Map.Entry::getValue).orElse("");
        List<Map.Entry<Integer, JsonNode>> items = new ArrayList<>();
        DocumentVisitor visitor = new DocumentVisitor() {
            @Override
            public void item(JsonNode item, int line) {
                items.add(Map.entry(line, item));
            }

            @Override
            public void document(JsonNode document, int line) {
                if (document.has("items") && Key.kindOf(document).kind().endsWith("List")) {
                    items.forEach(item -> all.add(manifest(place.apply(item.getKey()), item.getValue())));
                } else {
                    items.forEach(item -> document.withArrayProperty("items").add(item.getValue()));
                    all.add(manifest(place.apply(line), document));
                }
                items.clear();
            }
        };
        try {
            if (JsonDocuments.isJson(text) && !text.contains("\n---")) {
                JsonDocuments.read(new StringReader(text), visitor);
            } else {
                YamlReader.stream(new StringReader(text), visitor);
            }
        } catch (JacksonException e) {
            throw new UserError(file + ":" + (e.getLocation() == null ? 1 : e.getLocation().getLineNr())
                    + ": truncated or invalid JSON", e);
        } catch (StatusException e) {
            Matcher line = Pattern.compile("line (\\d+): ").matcher(e.status().message());
            throw new UserError(line.find()
                    ? file + ":" + line.group(1) + ": " + e.status().message().substring(line.end())
                    : file + ": " + e.status().message(), e);
        }
    }

    /** Returns the template that Helm names before each rendered document, by the line from which on it applies. */
    private static NavigableMap<Integer, String> templates(String text) {
        NavigableMap<Integer, String> templates = new TreeMap<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (line.startsWith(HELM_SOURCE)) {
                templates.put(number, " (" + line.substring(HELM_SOURCE.length()).strip() + ")");
            } else if (line.startsWith("---")) {
                templates.put(number, "");
            }
        }
        return templates;
    }

    private static Manifest manifest(String place, JsonNode document) {
        if (document.path("apiVersion").isString() && document.path("kind").isString()
                && document.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(List.of("resourceVersion", "managedFields", "uid"));
            return new Manifest(place, document.asObject());
        }
        throw new UserError(place + ": the document has no apiVersion, kind or metadata");
    }
}
