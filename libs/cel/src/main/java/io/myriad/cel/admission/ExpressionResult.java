package io.myriad.cel.admission;

import java.util.List;
import java.util.stream.Collectors;

import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructTypeReference;

import io.myriad.cel.PatchTypes;

/** The result type that an expression must have. */
public enum ExpressionResult {
    /** A boolean. */
    CONDITION(SimpleType.BOOL),
    /** A string, such as a message. */
    TEXT(SimpleType.STRING),
    /** A string or null. */
    OPTIONAL_TEXT(SimpleType.STRING, SimpleType.NULL_TYPE),
    /** Any type. */
    ANY,
    /** An apply configuration: {@code Object{...}}. */
    OBJECT(StructTypeReference.create(PatchTypes.OBJECT)),
    /** A list of JSON patch operations: {@code [JSONPatch{...}]}. */
    JSON_PATCH(ListType.create(StructTypeReference.create(PatchTypes.OPERATION)));

    private final List<CelType> types;

    ExpressionResult(CelType... types) {
        this.types = List.of(types);
    }

    boolean isPatch() { return this == OBJECT || this == JSON_PATCH; }

    /** Returns the error for a wrong result type, or an empty string if the type is accepted. */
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
