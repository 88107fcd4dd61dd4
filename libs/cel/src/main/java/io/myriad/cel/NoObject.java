package io.myriad.cel;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;

import dev.cel.common.values.NullValue;

/**
 * {@code null} in place of an object, such as the new one of a deletion. Unlike {@link NullValue} it can be asked for
 * fields: in Go's implementation it has none, and {@code has(object.metadata)} is false.
 */
final class NoObject extends AbstractMap<String, Object> {
    static final NoObject INSTANCE = new NoObject();

    private NoObject() {}

    /** A value as the language's own {@code null} where it is this one. */
    static Object plain(Object value) {
        return value == INSTANCE ? NullValue.NULL_VALUE : value;
    }

    @Override
    public Set<Map.Entry<String, Object>> entrySet() {
        return Set.of();
    }
}
