package io.myriad.cli.whatif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.YamlReader;
import io.myriad.api.schema.Schema;
import io.myriad.cli.error.UserError;
import io.myriad.cli.imports.RemoteServers;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.files.TextFile;

/** The objects of {@code --apply}. */
public final class Manifests {
    /** Other objects depend on these kinds, so they are applied first. */
    private static final List<String> FIRST = List.of("Namespace", "CustomResourceDefinition", "PriorityClass",
            "PodDisruptionBudget", "ResourceQuota", "LimitRange", "ServiceAccount", "StorageClass");

    private record Manifest(Path file, ObjectNode object) {
        GroupVersionKind kind() {
            return GroupVersionKind.of(object.path("apiVersion").stringValue(""), object.path("kind").stringValue(""));
        }

        String name() {
            return object.path("metadata").path("name").stringValue("");
        }

        @Override
        public String toString() {
            return (file + ": " + kind().kind() + " " + name()).strip();
        }
    }

    private final List<Manifest> manifests = new ArrayList<>();

    private Manifests() {}

    /** Reads YAML or JSON files, and those in directories. */
    public static Manifests read(List<Path> paths) throws IOException {
        Manifests all = new Manifests();
        for (Path path : paths) {
            int before = all.manifests.size();
            try (Stream<Path> files = Files.isDirectory(path)
                    ? Files.list(path).filter(file -> file.toString().matches(".*\\.(ya?ml|json)"))
                    : Stream.of(path)) {
                for (Path file : files.sorted().toList()) {
                    all.readFile(file);
                }
            }
            if (all.manifests.size() == before) {
                throw new UserError("--apply: " + path + " has no objects");
            }
        }
        return all;
    }

    private void readFile(Path file) throws IOException {
        try {
            byte[] text = TextFile.readUtf8(file);
            List<JsonNode> documents = file.toString().endsWith(".json")
                    ? List.of(JsonReader.read(text, null).object())
                    : YamlReader.readAll(text);
            documents.forEach(document -> add(file, document));
        } catch (StatusException e) {
            throw new UserError(file + ": " + e.getMessage(), e);
        }
    }

    private void add(Path file, JsonNode document) {
        if (document.path("kind").stringValue("").equals("List")) {
            document.path("items").forEach(item -> add(file, item));
        } else if (document.path("apiVersion").isString() && document.path("kind").isString()
                && document.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(List.of("resourceVersion", "managedFields", "uid"));
            manifests.add(new Manifest(file, document.asObject()));
        } else {
            throw new UserError(file + ": a document has no apiVersion, kind or metadata");
        }
    }

    /** Applies the objects on the server side, and returns a warning for each one that has no effect in the copy. */
    List<String> apply(ApiClient client, Settling settling) throws IOException, InterruptedException {
        List<String> warnings = new ArrayList<>();
        for (boolean first : new boolean[]{true, false}) {
            List<Manifest> stage = manifests.stream().filter(one -> FIRST.contains(one.kind().kind()) == first)
                    .sorted(Comparator.comparingInt(one -> FIRST.indexOf(one.kind().kind()))).toList();
            Discovery discovery = new Discovery(client, System::nanoTime);
            for (Manifest manifest : stage) {
                if (RemoteServers.isRegistration(manifest.object)) {
                    warnings.add(manifest + " was not applied, since the copy calls no other servers");
                    continue;
                }
                RemoteServers.removeConversionWebhook(manifest.object);
                apply(manifest, client, discovery);
                if (Schema.builtin().kind(manifest.kind()) == null) {
                    warnings.add(manifest + " has no effect, since its operator does not run in the copy");
                }
            }
            if (!stage.isEmpty()) {
                settling.await();
            }
        }
        return warnings;
    }

    private static void apply(Manifest manifest, ApiClient client, Discovery discovery) {
        Discovery.ApiResource resource = discovery.find(manifest.kind());
        if (resource == null) {
            throw new UserError(manifest + ": the cluster has no such kind in " + manifest.kind().apiVersion()
                    + "; correct it, or apply its CustomResourceDefinition too");
        }
        String namespace = manifest.object.path("metadata").path("namespace").stringValue("");
        ApiPath path = ApiPath.of(resource.name())
                .in(!resource.namespaced() ? "" : namespace.isEmpty() ? "default" : namespace);
        try {
            if (manifest.name().isEmpty()) {
                client.create(path, manifest.object);
            } else {
                client.apply(path.named(manifest.name()), "kubectl", true, manifest.object);
            }
        } catch (StatusException e) {
            throw new UserError(manifest + ": " + e.getMessage(), e);
        }
    }
}
