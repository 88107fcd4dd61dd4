package io.myriad.cel;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;

import com.google.common.collect.ForwardingMap;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.custom.DurationFormat;
import io.myriad.api.custom.Structural;
import io.myriad.api.value.Timestamps;

/** Converts JSON values to CEL values according to their schema. */
public final class SchemaValues {
    private SchemaValues() {}

    /**
     * Converts a JSON value to a CEL value. It must not be modified while the result is in use.
     *
     * @param schema the value's schema, or null if it is untyped
     */
    public static Object of(JsonNode value, @Nullable Structural schema) {
        return switch (value.getNodeType()) {
            case OBJECT -> new LazyObject(value, schema);
            case ARRAY -> {
                List<Object> list = new ArrayList<>(value.size());
                value.forEach(element -> list.add(of(element, schema == null ? null : schema.items())));
                yield schema == null ? list : switch (schema.listType()) {
                    case "set" -> new AssociativeList(list, List.of());
                    case "map" ->
                        new AssociativeList(list, schema.mapKeys().stream().map(SchemaValues::field).toList());
                    default -> list;
                };
            }
            case STRING, BINARY, POJO -> text(value.stringValue(""), schema);
            case NUMBER -> schema != null && schema.type().equals("number") || !isWhole(value)
                    ? (Object) value.doubleValue()
                    : (Object) value.longValue();
            case BOOLEAN -> value.booleanValue();
            case NULL, MISSING -> NullValue.NULL_VALUE;
        };
    }

    /** Returns the key of a field in the map that represents its object. */
    private static String field(String name) {
        String identifier = Identifiers.escape(name);
        return identifier.isEmpty() ? name : identifier;
    }

    private static boolean isWhole(JsonNode value) {
        return value.isIntegralNumber() || value.doubleValue() == Math.rint(value.doubleValue())
                && Math.abs(value.doubleValue()) < 1L << 53;
    }

    /** An object whose fields are converted at the first access, since most rules read a few of thousands. */
    private static final class LazyObject extends ForwardingMap<String, Object> {

        private final JsonNode value;
        private final @Nullable Structural schema;
        private volatile @Nullable Map<String, Object> fields;

        LazyObject(JsonNode value, @Nullable Structural schema) {
            this.value = value;
            this.schema = schema;
        }

        @Override
        protected Map<String, Object> delegate() {
            Map<String, Object> converted = fields;
            if (converted == null) {
                converted = object(value, schema);
                fields = converted;
            }
            return converted;
        }
    }

    private static Map<String, Object> object(JsonNode value, @Nullable Structural schema) {
        Map<String, Object> map = new LinkedHashMap<>();
        value.forEachEntry((name, field) -> {
            Structural property = schema == null ? null : schema.properties().get(name);
            boolean meta = schema != null && schema.embedded() && switch (name) {
                case "apiVersion", "kind", "metadata" -> true;
                default -> false;
            };
            if (property != null || meta) {
                boolean absent = field.isNull() && property != null && property.nullable();
                String identifier = Identifiers.escape(name);
                if (!identifier.isEmpty() && !absent) {
                    Object shown = of(field, meta ? null : property);
                    map.put(identifier, shown);
                    if (Identifiers.isSelectableUnescaped(name)) {
                        map.put(name, shown);
                    }
                }
            } else {
                map.put(name, of(field, schema == null ? null : schema.additional()));
            }
        });
        return map;
    }

    private static Object text(String text, @Nullable Structural schema) {
        if (schema == null || !schema.type().equals("string")) {
            return text;
        }
        try {
            return switch (schema.source().path("format").stringValue("")) {
                case "byte" -> CelByteString.of(Base64.getDecoder().decode(text));
                case "date-time", "datetime" -> Timestamps.parse(text);
                case "date" -> (Object) Instant.from(LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC));
                case "duration" -> Duration.ofNanos(DurationFormat.parse(text).orElseThrow());
                default -> text;
            };
        } catch (DateTimeException | IllegalArgumentException | NoSuchElementException e) {
            // Schema validation reports the invalid format; a rule that uses the value fails with a type error.
            return text;
        }
    }
}
