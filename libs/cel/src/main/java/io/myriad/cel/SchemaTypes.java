package io.myriad.cel;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import org.jspecify.annotations.Nullable;

import io.myriad.api.custom.Structural;

/**
 * Derives CEL types from schemas: structs for objects with properties, and maps for other objects. Fields that the
 * schema does not specify have no type and are not accessible to expressions.
 */
@SuppressWarnings("Immutable") // not modified after it is passed to a compiler
public final class SchemaTypes implements CelTypeProvider {
    private static final String PREFIX = "schema.object";

    private final Map<String, CelType> types = new LinkedHashMap<>();
    private final boolean unknown;

    /** @param unknown whether fields without a type are accessible too, as dynamically typed values */
    public SchemaTypes(boolean unknown) {
        this.unknown = unknown;
    }

    /**
     * Returns the CEL type of a schema, or null if it has none. Nested struct types are registered in this provider.
     */
    public @Nullable CelType of(Structural schema) {
        if (schema.intOrString()) {
            return SimpleType.DYN;
        }
        return switch (schema.type()) {
            case "string" -> text(schema);
            case "integer" -> SimpleType.INT;
            case "number" -> SimpleType.DOUBLE;
            case "boolean" -> SimpleType.BOOL;
            case "array" -> {
                CelType items = schema.items() == null ? untyped() : of(schema.items());
                yield items == null ? null : ListType.create(items);
            }
            case "object" -> object(schema);
            default -> untyped();
        };
    }

    private @Nullable CelType untyped() {
        return unknown ? SimpleType.DYN : null;
    }

    private static CelType text(Structural schema) {
        return switch (schema.source().path("format").stringValue("")) {
            case "byte" -> SimpleType.BYTES;
            case "date", "date-time", "datetime" -> SimpleType.TIMESTAMP;
            case "duration" -> SimpleType.DURATION;
            default -> SimpleType.STRING;
        };
    }

    private @Nullable CelType object(Structural schema) {
        if (schema.properties().isEmpty() && !schema.embedded()) {
            if (schema.additional() != null) {
                CelType values = of(schema.additional());
                return values == null ? null : MapType.create(SimpleType.STRING, values);
            }
            return unknown && (schema.preservesUnknown() || schema.permitsAdditional())
                    ? SimpleType.DYN
                    : struct(Map.of());
        }
        Map<String, CelType> fields = new LinkedHashMap<>();
        if (schema.embedded()) {
            fields.put("apiVersion", SimpleType.STRING);
            fields.put("kind", SimpleType.STRING);
            fields.put("metadata", struct(Map.of("name", SimpleType.STRING, "generateName", SimpleType.STRING)));
        }
        schema.properties().forEach((name, property) -> {
            String identifier = Identifiers.escape(name);
            CelType type = identifier.isEmpty() || fields.containsKey(identifier) ? null : of(property);
            if (type != null) {
                fields.put(identifier, type);
                if (Identifiers.isSelectableUnescaped(name)) {
                    fields.put(name, type);
                }
            }
        });
        return struct(fields);
    }

    private CelType struct(Map<String, CelType> fields) {
        String name = PREFIX + types.size();
        Map<String, CelType> fixed = Map.copyOf(fields);
        StructType type = StructType.create(name, ImmutableSet.copyOf(fixed.keySet()),
                field -> Optional.ofNullable(fixed.get(field)));
        types.put(name, type);
        return type;
    }

    @Override
    public ImmutableCollection<CelType> types() {
        return ImmutableList.copyOf(types.values());
    }

    @Override
    public Optional<CelType> findType(String name) {
        return Optional.ofNullable(types.get(name));
    }
}
