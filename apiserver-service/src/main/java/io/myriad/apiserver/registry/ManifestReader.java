package io.myriad.apiserver.registry;

import java.util.List;
import java.util.function.UnaryOperator;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;

/** Decodes, defaults and validates static manifests like API objects, except for the API's rules on names. */
public record ManifestReader(ServedResource resource) implements UnaryOperator<ObjectNode> {
    /**
     * Reads a manifest.
     *
     * @throws StatusException if it is invalid
     * @throws IllegalArgumentException if it has unknown fields
     */
    @Override
    public ObjectNode apply(ObjectNode manifest) {
        JsonReader.Parsed parsed = resource.read(JsonWriter.write(manifest));
        if (!parsed.problems().isEmpty()) {
            throw new IllegalArgumentException("strict decoding error: " + String.join(", ", parsed.problems()));
        }
        ObjectNode object = parsed.object();
        resource.applyDefaults(object);
        List<FieldError> errors = resource.strategy().validateCreate(object).stream()
                .filter(error -> !error.field().equals("metadata.name")).toList();
        Writes.requireValid(resource, object, List.of(), errors);
        return object;
    }
}
