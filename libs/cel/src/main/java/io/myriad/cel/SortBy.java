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
 * {@code list.sortBy(x, x.name)}. The library's own macro gives its result the type of a list of pairs, which nothing
 * compares to.
 */
final class SortBy {
    /** Takes the elements, and the key of each. */
    static final String FUNCTION = "lists.@sortByAssociatedKeys";
    static final CelMacro MACRO = CelMacro.newReceiverMacro("sortBy", 2, SortBy::expand);
    private static final String LIST = "@__sortBy_input__";

    private SortBy() {}

    /** Names the list, which is needed twice, and maps its elements to their keys. */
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
            KubernetesFunctions.compare(keys.get(0), keys.get(i)); // fails unless all are of one type that has an order
        }
        List<Object> sorted = new ArrayList<>(elements.size());
        IntStream.range(0, elements.size()).boxed().sorted((one, other) -> order(keys.get(one), keys.get(other)))
                .forEach(index -> sorted.add(elements.get(index)));
        return sorted;
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // seen before
    private static int order(Object one, Object other) {
        return ((Comparable) one).compareTo(other);
    }
}
