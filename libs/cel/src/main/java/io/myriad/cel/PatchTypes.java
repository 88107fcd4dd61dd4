package io.myriad.cel;

import java.util.Map;
import java.util.Optional;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;

/**
 * The types of mutation expressions: {@code Object{spec: Object.spec{replicas: 1}}}, whose types are named after their
 * field path and may have any field, and {@code JSONPatch{op: "add", path: "/a", value: 1}}.
 */
public final class PatchTypes implements CelTypeProvider {
    public static final String OBJECT = "Object";
    public static final String OPERATION = "JSONPatch";
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*|`[^`]+`");
    private static final Map<String, CelType> OPERATION_FIELDS = Map.of("op", SimpleType.STRING, "path",
            SimpleType.STRING, "from", SimpleType.STRING, "value", SimpleType.DYN);

    private final ImmutableSet<String> fields;

    /**
     * @param expression the source text. Every identifier in it is declared as a field, because struct types must list
     *         their fields
     */
    public PatchTypes(String expression) {
        ImmutableSet.Builder<String> names = ImmutableSet.builder();
        Matcher matcher = NAME.matcher(expression);
        while (matcher.find()) {
            names.add(matcher.group().replace("`", ""));
        }
        this.fields = names.build();
    }

    @Override
    public ImmutableCollection<CelType> types() {
        return ImmutableList.of();
    }

    @Override
    public Optional<CelType> findType(String name) {
        if (name.equals(OPERATION)) {
            return Optional.of(StructType.create(name, ImmutableSet.copyOf(OPERATION_FIELDS.keySet()),
                    field -> Optional.ofNullable(OPERATION_FIELDS.get(field))));
        }
        return name.equals(OBJECT) || name.startsWith(OBJECT + ".")
                ? Optional.of(StructType.create(name, fields, field -> Optional.of(SimpleType.DYN)))
                : Optional.empty();
    }
}
