package io.myriad.throwaway;

import java.util.List;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.tree.JsonNodes;
import io.myriad.terminal.UserError;

/** An object to apply, and the place that it came from. */
public record Manifest(Place place, ObjectNode object) {
    public static final String DEFINITION = "CustomResourceDefinition";

    public Manifest(String file, ObjectNode object) {
        this(Place.of(file), object);
    }

    /** Parses files whose objects must have names. */
    public static List<Manifest> parse(List<SourceFile> files) {
        return files.stream().flatMap(file -> Documents.parse(file.name(), file.text()).stream()).map(Manifest::named)
                .toList();
    }

    /** Returns this manifest, if its object has a name. */
    public Manifest named() {
        if (name().isEmpty()) {
            throw new UserError(place + ": the document has no metadata.name; correct " + file());
        }
        return this;
    }

    public String file() {
        return place.file();
    }

    /** Returns the place, the kind and the name. */
    public String description() {
        return (place + ": " + kind() + " " + name()).strip();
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
        return new Manifest(place, object.deepCopy());
    }

    public UserError refused(String cause) {
        return new UserError("cannot apply " + kind() + " " + name() + ": " + cause + "; correct " + file());
    }
}
