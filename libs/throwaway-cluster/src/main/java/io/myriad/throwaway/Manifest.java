package io.myriad.throwaway;

import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.YamlReader;
import io.myriad.api.tree.JsonNodes;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** An object to apply, and the file that it came from. */
public record Manifest(String file, ObjectNode object) {
    public static final String DEFINITION = "CustomResourceDefinition";

    public static List<Manifest> parse(List<SourceFile> files) {
        return files.stream()
                .flatMap(file -> documents(file).stream().flatMap(document -> of(file.name(), document))).toList();
    }

    private static List<JsonNode> documents(SourceFile file) {
        byte[] text = file.text().getBytes(UTF_8);
        try {
            return file.name().endsWith(".json")
                    ? List.of(JsonReader.read(text, null).object())
                    : YamlReader.readAll(text);
        } catch (StatusException e) {
            throw new UserError(e.getMessage() + "; correct " + file.name(), e);
        }
    }

    private static Stream<Manifest> of(String file, JsonNode document) {
        if (document.path("kind").stringValue("").endsWith("List") && document.has("items")) {
            return document.path("items").valueStream().flatMap(item -> of(file, item));
        }
        if (!document.path("apiVersion").isString() || !document.path("kind").isString()
                || !document.path("metadata").path("name").isString()) {
            throw new UserError("a document lacks apiVersion, kind or metadata.name; correct " + file);
        }
        Manifest manifest = new Manifest(file, document.asObject());
        manifest.metadata().remove(List.of("resourceVersion", "managedFields", "uid"));
        return Stream.of(manifest);
    }

    public static ObjectNode newObject(String apiVersion, String kind, String name) {
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

    public String kind() {
        return object.path("kind").stringValue("");
    }

    public GroupVersionKind type() {
        return GroupVersionKind.of(object.path("apiVersion").stringValue(""), kind());
    }

    public ObjectNode metadata() {
        return object.withObjectProperty("metadata");
    }

    public String name() {
        return metadata().path("name").stringValue("");
    }

    public String namespace() {
        return metadata().path("namespace").stringValue("");
    }

    public Manifest copy() {
        return new Manifest(file, object.deepCopy());
    }

    public UserError refused(String cause) {
        return new UserError("cannot apply " + kind() + " " + name() + ": " + cause + "; correct " + file);
    }
}
