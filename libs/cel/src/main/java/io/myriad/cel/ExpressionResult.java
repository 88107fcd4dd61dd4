package io.myriad.cel;

import java.util.List;
import java.util.stream.Collectors;

import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructTypeReference;

/** The result type that an expression must have. */
public enum ExpressionResult {
    /** True or false. */
    CONDITION(SimpleType.BOOL),
    /** A text, such as a message. */
    TEXT(SimpleType.STRING),
    /** A text, or null for none. */
    OPTIONAL_TEXT(SimpleType.STRING, SimpleType.NULL_TYPE),
    /** Anything. */
    ANY,
    /** What is to be merged into an object: {@code Object{...}}. */
    OBJECT(StructTypeReference.create(PatchTypes.OBJECT)),
    /** The operations of a patch: {@code [JSONPatch{...}]}. */
    JSON_PATCH(ListType.create(StructTypeReference.create(PatchTypes.OPERATION)));

    private final List<CelType> types;

    ExpressionResult(CelType... types) {
        this.types = List.of(types);
    }

    boolean isPatch() { return this == OBJECT || this == JSON_PATCH; }

    /** What is wrong with a type, or empty. */
    String problem(CelType type) {
        String got = name(type);
        List<String> wanted = types.stream().map(ExpressionResult::name).toList();
        if (wanted.isEmpty() || wanted.contains(got)) {
            return "";
        }
        return "must evaluate to " + (wanted.size() == 1
                ? wanted.getFirst()
                : wanted.stream().collect(Collectors.joining(" ", "one of [", "]"))) + " but got " + got;
    }

    private static String name(CelType type) {
        return type.equals(SimpleType.NULL_TYPE) ? "null_type" : CelTypes.format(type);
    }
}
