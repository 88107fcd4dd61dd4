package io.myriad.whatif.copy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.codec.YamlReader;
import io.myriad.files.TextFile;
import io.myriad.importer.copy.Key;
import io.myriad.terminal.UserError;

/** The objects of {@code --apply}, in the order of their files. */
public record Manifests(List<Manifest> all) {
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

    /** Reads YAML or JSON files, and those in directories. */
    public static Manifests read(List<Path> paths) throws IOException {
        List<Manifest> all = new ArrayList<>();
        for (Path path : paths) {
            int before = all.size();
            try (Stream<Path> files = Files.isDirectory(path)
                    ? Files.list(path).filter(file -> file.toString().matches(".*\\.(ya?ml|json)"))
                    : Stream.of(path)) {
                for (Path file : files.sorted().toList()) {
                    read(file.toString(), TextFile.read(file), all);
                }
            }
            if (all.size() == before) {
                throw new UserError("--apply: " + path + " has no objects");
            }
        }
        return new Manifests(all);
    }

    static void read(String file, String text, List<Manifest> all) {
        List<Map.Entry<Integer, JsonNode>> items = new ArrayList<>();
        DocumentVisitor visitor = new DocumentVisitor() {
            @Override
            public void item(JsonNode item, int line) {
                items.add(Map.entry(line, item));
            }

            @Override
            public void document(JsonNode document, int line) {
                if (document.has("items") && Key.kindOf(document).kind().endsWith("List")) {
                    items.forEach(item -> all.add(manifest(file + ":" + item.getKey(), item.getValue())));
                } else {
                    items.forEach(item -> document.withArrayProperty("items").add(item.getValue()));
                    all.add(manifest(file + ":" + line, document));
                }
                items.clear();
            }
        };
        try {
            // JSON may be indented with tabs, which YAML forbids. Its strings cannot contain any.
            YamlReader.stream(new StringReader(file.endsWith(".json") ? text.replace('\t', ' ') : text), visitor);
        } catch (StatusException e) {
            Matcher line = Pattern.compile("line (\\d+): ").matcher(e.status().message());
            throw new UserError(line.find()
                    ? file + ":" + line.group(1) + ": " + e.status().message().substring(line.end())
                    : file + ": " + e.status().message(), e);
        }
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
