package io.myriad.cel.validation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.custom.Structural;

/**
 * The compiled rules of a schema and of those nested schemas that have rules.
 *
 * @param schema the schema
 * @param rules its own rules
 * @param properties the programs of its properties
 * @param items the program of its array items, or null
 * @param additional the program of its {@code additionalProperties}, or null
 */
record SchemaProgram(Structural schema, List<CompiledRule> rules, Map<String, SchemaProgram> properties,
        @Nullable SchemaProgram items, @Nullable SchemaProgram additional) {

    /** Compiles a schema; returns null if it has no rules to evaluate. */
    static @Nullable SchemaProgram compile(@Nullable Structural schema) {
        if (schema == null || !schema.hasRules()) {
            return null;
        }
        Map<String, SchemaProgram> properties = new HashMap<>();
        schema.properties().forEach((name, property) -> {
            SchemaProgram below = compile(property);
            if (below != null) {
                properties.put(name, below);
            }
        });
        return new SchemaProgram(schema, schema.rules().isEmpty() ? List.of() : new Compilation(schema).runStored(),
                Map.copyOf(properties), compile(schema.items()), compile(schema.additional()));
    }
}
