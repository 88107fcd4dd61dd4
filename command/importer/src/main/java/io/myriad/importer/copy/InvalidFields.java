package io.myriad.importer.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;

/** Finds the fields of an object that have the wrong type, and removes those on which nothing depends. */
final class InvalidFields {
    /** Bookkeeping, and the parts of a status that neither the scheduler nor a controller decides by. */
    private static final Pattern DISPENSABLE = Pattern.compile("metadata\\.(managedFields.*|creationTimestamp"
            + "|resourceVersion)|.*\\.caBundle|status\\.(nodeInfo|images|daemonEndpoints|addresses|runtimeHandlers).*"
            + "|status\\.(.*\\.)?(\\w+Time|\\w+At|message|imageID|containerID|(host|pod)IPs?)");

    private final List<String> removed = new ArrayList<>();
    private final List<String> remaining = new ArrayList<>();
    private final StringBuilder path = new StringBuilder();

    /** Examines and repairs an object, or the part of it that has the given path. */
    InvalidFields(String root, ObjectNode object, ObjectType type) {
        path.append(root);
        examine(object, type);
    }

    /** Returns the paths of the fields that were removed. */
    List<String> removed() {
        return removed;
    }

    /** Returns the paths of the fields that are still invalid. */
    List<String> remaining() {
        return remaining;
    }

    private void examine(ObjectNode object, ObjectType type) {
        int outer = path.length();
        for (String name : List.copyOf(object.propertyNames())) {
            Field field = type.field(name);
            path.append(outer == 0 ? "" : ".").append(name);
            if (field != null && !descend(object.path(name), field.shape()) && !isValid(object, name, type)) {
                boolean dispensable = DISPENSABLE.matcher(path).matches();
                if (dispensable) {
                    object.remove(name);
                }
                (dispensable ? removed : remaining).add(path.toString());
            }
            path.setLength(outer);
        }
    }

    /** Examines the parts of a struct or of a list of structs. Returns false for any other value. */
    private boolean descend(JsonNode value, Shape shape) {
        if (shape instanceof Shape.Structure(ObjectType type) && type.form() == ObjectType.Form.OBJECT
                && value instanceof ObjectNode object) {
            examine(object, type);
            return true;
        }
        if (shape instanceof Shape.ListOf list && value.isArray()) {
            int outer = path.length();
            boolean structs = true;
            for (int i = 0; i < value.size() && structs; i++) {
                path.append('[').append(i).append(']');
                structs = descend(value.path(i), list.element());
                path.setLength(outer);
            }
            return structs;
        }
        return false;
    }

    /** Asks the decoder, whose own message may quote a confidential value. */
    private static boolean isValid(ObjectNode parent, String name, ObjectType type) {
        try {
            JsonReader.read(parent.objectNode().set(name, parent.path(name)), type);
            return true;
        } catch (StatusException e) {
            return false;
        }
    }
}
