package io.myriad.cel.admission;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.cel.Identifiers;
import io.myriad.cel.SchemaValues;

/**
 * Converts the claims of a token to CEL values as kube-apiserver does: all numbers are doubles, and the fields of
 * nested objects can also be selected by their escaped names, such as {@code claims.roles.my__dash__app}.
 */
public final class ClaimValues {
    private ClaimValues() {}

    /** The value of the variable {@code claims}. */
    public static Map<String, Object> of(JsonNode claims) {
        Map<String, Object> fields = new LinkedHashMap<>();
        claims.forEachEntry((name, value) -> fields.put(name, value(value)));
        return fields;
    }

    private static Object value(JsonNode value) {
        if (value.isObject()) {
            return new EscapedFields(of(value));
        }
        if (value.isArray()) {
            return value.valueStream().map(ClaimValues::value).toList();
        }
        return value.isNumber() ? (Object) value.numberValue().doubleValue() : SchemaValues.of(value, null);
    }

    private static final class EscapedFields extends AbstractMap<String, Object> {
        private final Map<String, Object> fields;
        private final Map<String, Object> byEitherName;

        EscapedFields(Map<String, Object> fields) {
            this.fields = fields;
            this.byEitherName = new HashMap<>(fields);
            fields.forEach((name, value) -> {
                String escaped = Identifiers.escape(name);
                if (!escaped.isEmpty()) {
                    byEitherName.putIfAbsent(escaped, value);
                }
            });
        }

        @Override
        public @Nullable Object get(Object name) {
            return byEitherName.get(name);
        }

        @Override
        public boolean containsKey(Object name) {
            return byEitherName.containsKey(name);
        }

        @Override
        public Set<Entry<String, Object>> entrySet() {
            return fields.entrySet();
        }
    }
}
