package io.myriad.cel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import com.google.common.collect.ImmutableList;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.ListType;
import dev.cel.common.types.TypeParamType;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelMacroExprFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;

/**
 * The macro {@code list.sortBy(x, x.name)}. It replaces cel-java's, which types its result as a list of pairs, so that
 * comparing the result fails type checking.
 */
final class SortBy {
    /** The internal function that takes the elements and their sort keys. */
    static final String FUNCTION = "lists.@sortByAssociatedKeys";
    static final CelMacro MACRO = CelMacro.newReceiverMacro("sortBy", 2, SortBy::expand);
    private static final String LIST = "@__sortBy_input__";

    private SortBy() {}

    /**
     * Expands the macro: binds the list, which is used twice, to a variable, and maps its elements to their sort keys.
     */
    private static Optional<CelExpr> expand(CelMacroExprFactory factory, CelExpr target,
            ImmutableList<CelExpr> arguments) {
        return CelStandardMacro.MAP.getDefinition().getExpander()
                .expandMacro(factory, factory.newIdentifier(LIST), arguments)
                .map(keys -> factory.fold("#unused", factory.newList(), LIST, target, factory.newBoolLiteral(false),
                        factory.newIdentifier(LIST),
                        factory.newGlobalCall(FUNCTION, factory.newIdentifier(LIST), keys)));
    }

    static void addTo(FunctionTable table) {
        TypeParamType element = TypeParamType.create("T");
        TypeParamType key = TypeParamType.create("K");
        table.add(FUNCTION, false, ListType.create(element), List.of(ListType.create(element), ListType.create(key)),
                List.of(List.class, List.class), given -> sorted((List<?>) given[0], (List<?>) given[1]));
    }

    private static List<Object> sorted(List<?> elements, List<?> keys) throws CelEvaluationException {
        for (int i = 1; i < keys.size(); i++) {
            KubernetesFunctions.compare(keys.get(0), keys.get(i)); // throws unless all keys have the same comparable type
        }
        List<Object> sorted = new ArrayList<>(elements.size());
        IntStream.range(0, elements.size()).boxed().sorted((one, other) -> order(keys.get(one), keys.get(other)))
                .forEach(index -> sorted.add(elements.get(index)));
        return sorted;
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the caller has checked that the keys are comparable
    private static int order(Object one, Object other) {
        return ((Comparable) one).compareTo(other);
    }
}
