package io.myriad.cel;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;

import dev.cel.common.values.NullValue;

/**
 * The {@code null} of an absent object, such as {@code object} in a DELETE request. Unlike {@link NullValue} it
 * supports presence tests: as in cel-go, {@code has(object.metadata)} is false.
 */
public final class NoObject extends AbstractMap<String, Object> {
    public static final NoObject INSTANCE = new NoObject();

    private NoObject() {}

    /** Converts this marker to CEL's {@code null}, and returns other values unchanged. */
    public static Object plain(Object value) {
        return value == INSTANCE ? NullValue.NULL_VALUE : value;
    }

    @Override
    public Set<Map.Entry<String, Object>> entrySet() {
        return Set.of();
    }
}
