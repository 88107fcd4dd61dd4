package io.myriad.cel;

import java.util.Map;
import java.util.Optional;

import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.BaseProtoCelValueConverter;
import dev.cel.common.values.BaseProtoMessageValueProvider;
import dev.cel.common.values.CelValue;
import dev.cel.common.values.SelectableValue;

/** Creates values of the {@link PatchTypes}, and makes {@code has(object.a)} work for them. */
final class PatchValues extends BaseProtoMessageValueProvider {
    @Override
    public Optional<Object> newValue(String type, Map<String, Object> fields) {
        return Optional.of(new PatchValue(type, fields));
    }

    @Override
    public BaseProtoCelValueConverter protoCelValueConverter() {
        return new BaseProtoCelValueConverter() {
            @Override
            public Object toRuntimeValue(Object value) {
                return value instanceof Map<?, ?> map ? new Fields(map) : super.toRuntimeValue(value);
            }
        };
    }

    /** Adapts a map to field selection. */
    @SuppressWarnings("Immutable") // CEL values are immutable
    private static final class Fields extends CelValue implements SelectableValue<String> {
        private final Map<?, ?> map;

        Fields(Map<?, ?> map) {
            this.map = map;
        }

        @Override
        public Object value() {
            return map;
        }

        @Override
        public boolean isZeroValue() { return map.isEmpty(); }

        @Override
        public CelType celType() {
            return SimpleType.DYN;
        }

        @Override
        public Object select(String field) {
            return find(field).orElseThrow(() -> new IllegalArgumentException("no such key: " + field));
        }

        @Override
        public Optional<Object> find(String field) {
            return Optional.ofNullable(map.get(field));
        }
    }
}
