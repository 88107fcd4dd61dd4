package io.myriad.cel;

import java.util.HashMap;
import java.util.Map;

import dev.cel.common.ast.CelExpr;

/**
 * Estimates the size of the largest type in a parsed expression. The type checker has no limit, and each {@code map(x,
 * {x: x})} doubles a type, so a short expression could exhaust the heap before its cost is estimated.
 */
final class TypeSize {
    /** Maximum number of nodes in a type; {@code map(string, list(int))} has four. */
    static final int MAX_PARTS = 256;

    private final Map<String, Integer> variables = new HashMap<>();
    private int largest;

    private TypeSize() {}

    static boolean isTooLarge(CelExpr expression) {
        TypeSize sizes = new TypeSize();
        sizes.of(expression);
        return sizes.largest > MAX_PARTS;
    }

    private int of(CelExpr node) {
        int size = switch (node.getKind()) {
            case IDENT -> variables.getOrDefault(node.ident().name(), 1);
            case SELECT -> of(node.select().operand());
            case LIST -> 1 + node.list().elements().stream().mapToInt(this::of).max().orElse(1);
            case MAP -> 1 + node.map().entries().stream().mapToInt(entry -> of(entry.key())).max().orElse(1)
                    + node.map().entries().stream().mapToInt(entry -> of(entry.value())).max().orElse(1);
            case STRUCT -> {
                node.struct().entries().forEach(entry -> of(entry.value()));
                yield 1;
            }
            case CALL -> call(node.call());
            case COMPREHENSION -> comprehension(node.comprehension());
            default -> 1;
        };
        largest = Math.max(largest, size);
        return Math.min(size, MAX_PARTS);
    }

    private int call(CelExpr.CelCall call) {
        int max = call.target().map(this::of).orElse(1);
        int sum = 0;
        for (CelExpr argument : call.args()) {
            int size = of(argument);
            max = Math.max(max, size);
            sum += size;
        }
        return switch (call.function()) {
            case "optional.of", "optional.ofNonZeroValue", "type" -> max + 1;
            case "cel.@mapInsert" -> sum;
            case "dyn", "size" -> 1;
            default -> max;
        };
    }

    private int comprehension(CelExpr.CelComprehension loop) {
        int element = Math.max(1, of(loop.iterRange()) - 1);
        int initial = of(loop.accuInit());
        Map<String, Integer> outer = new HashMap<>(variables);
        variables.put(loop.iterVar(), element);
        variables.put(loop.iterVar2(), element);
        variables.put(loop.accuVar(), initial);
        of(loop.loopCondition());
        variables.put(loop.accuVar(), Math.max(initial, of(loop.loopStep())));
        int result = of(loop.result());
        variables.clear();
        variables.putAll(outer);
        return result;
    }
}
