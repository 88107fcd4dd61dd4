package io.myriad.cel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OpaqueType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;

/** Collects the declarations and implementations of CEL functions. Not thread-safe. */
final class FunctionTable {
    private final Map<String, List<CelOverloadDecl>> overloads = new LinkedHashMap<>();
    private final List<CelFunctionBinding> bindings = new ArrayList<>();

    /** The implementation of a function. */
    interface Body {
        Object apply(Object[] arguments) throws CelEvaluationException;
    }

    /**
     * Adds a function overload.
     *
     * @param member whether it is called as a method of its first argument
     * @param classes the Java classes of the arguments
     */
    @SuppressWarnings("Immutable") // implementations are stateless
    void add(String name, boolean member, CelType result, List<CelType> parameters, List<Class<?>> classes, Body body) {
        List<CelOverloadDecl> known = overloads.computeIfAbsent(name, first -> new ArrayList<>());
        String id = "k8s_" + name.replace('.', '_') + "_" + known.size();
        known.add(member
                ? CelOverloadDecl.newMemberOverload(id, result, parameters)
                : CelOverloadDecl.newGlobalOverload(id, result, parameters));
        CelFunctionOverload overload = arguments -> body.apply(arguments);
        bindings.add(CelFunctionBinding.from(id, classes, overload));
    }

    List<CelFunctionDecl> declarations() {
        List<CelFunctionDecl> declarations = new ArrayList<>();
        overloads.forEach((name, list) -> declarations.add(CelFunctionDecl.newFunctionDeclaration(name, list)));
        return declarations;
    }

    List<CelFunctionBinding> bindings() {
        return bindings;
    }

    /** Returns an opaque type, whose values only functions can create and inspect. */
    static CelType type(String name) {
        return OpaqueType.create(name);
    }

    /** Whether a conversion, such as parsing an IP address, succeeds. */
    static boolean succeeds(Attempt attempt) {
        try {
            attempt.run();
            return true;
        } catch (CelEvaluationException e) {
            return false;
        }
    }

    /** A conversion for {@link #succeeds}. */
    interface Attempt {
        Object run() throws CelEvaluationException;
    }

    /** Creates the evaluation error of a function. */
    static CelEvaluationException failure(String message, Object... arguments) {
        return new CelEvaluationException(
                arguments.length == 0 ? message : message + ": " + Arrays.toString(arguments));
    }
}
