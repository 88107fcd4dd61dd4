package io.myriad.cel;

import java.util.List;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;

/** The CEL functions for JSON patches. */
final class PatchFunctions {
    private static final FunctionTable TABLE = table();

    private PatchFunctions() {}

    static List<CelFunctionDecl> declarations() {
        return TABLE.declarations();
    }

    static List<CelFunctionBinding> bindings() {
        return TABLE.bindings();
    }

    private static FunctionTable table() {
        FunctionTable table = new FunctionTable();
        table.add("jsonpatch.escapeKey", false, SimpleType.STRING, List.of(SimpleType.STRING), List.of(String.class),
                given -> ((String) given[0]).replace("~", "~0").replace("/", "~1"));
        return table;
    }
}
