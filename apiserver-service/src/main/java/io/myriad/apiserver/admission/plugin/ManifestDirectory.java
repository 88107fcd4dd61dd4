package io.myriad.apiserver.admission.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.TextFile;

/** Reads the webhooks or policies that {@code staticManifestsDir} of a plugin's configuration names. */
final class ManifestDirectory {
    /** The name suffix reserved for static manifests, which API objects cannot use. */
    private static final String SUFFIX = ".static.k8s.io";
    private static final Set<String> EXTENSIONS = Set.of("yaml", "yml", "json");

    private final Path directory;
    private final Map<String, UnaryOperator<ObjectNode>> kinds;

    /** @param kinds the allowed kinds, each with the function that defaults and validates its objects */
    ManifestDirectory(Path directory, Map<String, UnaryOperator<ObjectNode>> kinds) {
        this.directory = directory;
        this.kinds = kinds;
    }

    /**
     * Validates the path of a manifest directory.
     *
     * @throws IllegalArgumentException with the reason
     */
    static Path check(String directory) {
        Path path = Path.of(directory);
        String wrong = !path.isAbsolute()
                ? "must be an absolute file path"
                : !Files.exists(path)
                        ? "unable to read: no such file or directory"
                        : Files.isDirectory(path) ? "" : "must be a directory";
        if (!wrong.isEmpty()) {
            throw new IllegalArgumentException(
                    "staticManifestsDir: Invalid value: \"" + directory + "\": " + wrong);
        }
        return path;
    }

    /**
     * Reads all manifests in the directory.
     *
     * @throws IOException if a file is unreadable or invalid; the message names it
     */
    List<ObjectNode> read() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(directory)) {
            files = all.filter(file -> EXTENSIONS.contains(extension(file)) && !Files.isDirectory(file)).sorted()
                    .toList();
        }
        List<ObjectNode> objects = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Path file : files) {
            try {
                for (JsonNode document : YamlReader.readAll(TextFile.readUtf8(file))) {
                    add(document, names, objects);
                }
            } catch (StatusException | IllegalArgumentException e) {
                throw new IOException("error loading " + file + ": " + e.getMessage(), e);
            }
        }
        for (ObjectNode object : objects) {
            String policy = policy(object);
            if (!policy.isEmpty() && objects.stream().noneMatch(
                    other -> policy(other).isEmpty() && name(other).equals(policy))) {
                throw new IOException("binding \"" + name(object) + "\" references policy \"" + policy
                        + "\" which does not exist in " + directory);
            }
        }
        return List.copyOf(objects);
    }

    private static String extension(Path file) {
        String name = file.getFileName().toString();
        return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    private static String name(JsonNode object) {
        return object.path("metadata").path("name").asString("");
    }

    /** Returns the policy name of a binding; empty for other kinds. */
    private static String policy(JsonNode object) {
        return object.path("spec").path("policyName").asString("");
    }

    private void add(JsonNode document, Set<String> names, List<ObjectNode> objects) {
        if (document.isNull() || document.isMissingNode()) {
            return;
        }
        String kind = document.path("kind").asString("");
        if (kind.endsWith("List") && document.path("items").isArray()) {
            for (JsonNode item : document.path("items")) {
                add(item.isObject() && !item.has("kind") && !kind.equals("List")
                        ? ((ObjectNode) item).put("kind", kind.substring(0, kind.length() - "List".length()))
                                .put("apiVersion", document.path("apiVersion").asString(""))
                        : item, names, objects);
            }
            return;
        }
        UnaryOperator<ObjectNode> accept = kinds.get(kind);
        if (accept == null || !(document instanceof ObjectNode manifest)
                || !document.path("apiVersion").asString("").equals("admissionregistration.k8s.io/v1")) {
            throw new IllegalArgumentException("unsupported resource type " + kind + " of \""
                    + document.path("apiVersion").asString("") + "\"");
        }
        ObjectNode object = accept.apply(manifest);
        checkName(name(object), kind, names);
        checkReferences(object);
        objects.add(object);
    }

    private static void checkName(String name, String kind, Set<String> names) {
        if (!name.endsWith(SUFFIX)) {
            throw new IllegalArgumentException("\"" + name + "\" must have a name ending with \"" + SUFFIX + "\"");
        }
        if (!names.add(kind + "/" + name)) {
            throw new IllegalArgumentException("duplicate name \"" + name + "\"");
        }
    }

    /** Rejects references to API objects: static manifests must work without the API. */
    private static void checkReferences(ObjectNode object) {
        JsonNode spec = object.path("spec");
        for (String field : new String[]{"paramKind", "paramRef"}) {
            if (spec.hasNonNull(field)) {
                throw new IllegalArgumentException(
                        "\"" + name(object) + "\": spec." + field + " is not supported for static manifests");
            }
        }
        for (JsonNode webhook : object.path("webhooks")) {
            if (webhook.path("clientConfig").hasNonNull("service")) {
                throw new IllegalArgumentException("webhook \"" + webhook.path("name").asString("")
                        + "\": clientConfig.service is not supported for static manifests; use clientConfig.url instead");
            }
        }
    }
}
