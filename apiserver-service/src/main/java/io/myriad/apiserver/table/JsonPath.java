package io.myriad.apiserver.table;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.JsonValues;

/**
 * A JSONPath expression in the dialect of kubectl and printer columns: {@code .spec.ports[0].name}, {@code ['a.b']},
 * {@code .list[*].x}, {@code [1:3]}, {@code [-1]}, {@code ..name}, {@code [0,2]},
 * {@code .status.conditions[?(@.type=="Ready")].status}. Immutable once compiled.
 */
final class JsonPath {
    /** The maximum number of results of one step; further ones are dropped. */
    static final int MAX_VALUES = 10_000;
    /** The maximum number of values visited per evaluation. A path that exceeds it yields no results. */
    private static final int MAX_VISITS = 200_000;
    private static final int COMPARED_CHARACTERS_PER_VISIT = 64;

    private sealed interface Step {}

    private record Name(String name) implements Step {}

    private record Wildcard() implements Step {}

    private record Descent() implements Step {}

    /** An array slice from {@code start} (inclusive) to {@code end} (exclusive); null means the array's bound. */
    private record Slice(@Nullable Integer start, @Nullable Integer end, int step) implements Step {}

    private record Element(int index) implements Step {}

    private record Union(List<JsonPath> paths) implements Step {}

    /** Selects the elements for which a comparison holds or, without an operator, in which the left path exists. */
    private record Filter(JsonPath left, @Nullable String operator, @Nullable JsonPath right,
            @Nullable JsonNode literal) implements Step {}

    private final List<Step> steps;

    private JsonPath(List<Step> steps) {
        this.steps = steps;
    }

    /**
     * Compiles a path.
     *
     * @throws IllegalArgumentException when it is malformed
     */
    static JsonPath compile(String text) {
        return new JsonPath(new Parser(text).parse());
    }

    /** Returns all values that the path selects. Only the subtree under its leading field names is decoded. */
    List<JsonNode> find(ObjectView root) {
        ObjectView view = root;
        int names = 0;
        while (names < steps.size() && steps.get(names) instanceof Name name) {
            view = view.at(name.name);
            names++;
        }
        JsonNode value = view.tree();
        try {
            return value.isMissingNode() ? List.of() : new Search().find(value, steps.subList(names, steps.size()));
        } catch (TooManyVisitsException e) {
            return List.of();
        }
    }

    private static final class TooManyVisitsException extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooManyVisitsException() {
            super(null, null, false, false);
        }
    }

    /** One evaluation of a path. */
    private static final class Search {
        private int visits;

        private void visit(int count) {
            visits += count;
            if (visits > MAX_VISITS) {
                throw new TooManyVisitsException();
            }
        }

        List<JsonNode> find(JsonNode root, List<Step> steps) {
            List<JsonNode> values = List.of(root);
            for (Step step : steps) {
                List<JsonNode> next = new ArrayList<>();
                for (JsonNode value : values) {
                    walk(step, value, next);
                }
                if (next.isEmpty()) {
                    return next;
                }
                values = next;
            }
            return values;
        }

        private void walk(Step step, JsonNode value, List<JsonNode> out) {
            visit(1);
            switch (step) {
                case Name name -> {
                    JsonNode field = value.get(name.name);
                    if (field != null) {
                        add(out, field);
                    }
                }
                case Wildcard wildcard -> value.forEach(element -> add(out, element));
                case Descent descent -> descend(value, out);
                case Element element -> {
                    JsonNode found = value.isArray()
                            ? value.get(element.index < 0 ? element.index + value.size() : element.index)
                            : null;
                    if (found != null) {
                        add(out, found);
                    }
                }
                case Slice slice -> slice(slice, value, out);
                case Union union ->
                    union.paths.forEach(path -> find(value, path.steps).forEach(found -> add(out, found)));
                case Filter filter -> {
                    if (value.isArray()) {
                        value.forEach(element -> {
                            if (holds(filter, element)) {
                                add(out, element);
                            }
                        });
                    }
                }
            }
        }

        private void add(List<JsonNode> out, JsonNode value) {
            visit(1);
            if (out.size() < MAX_VALUES) {
                out.add(value);
            }
        }

        private void descend(JsonNode value, List<JsonNode> out) {
            visit(1);
            if (value.isContainer() && !value.isEmpty()) {
                add(out, value);
                value.forEach(element -> descend(element, out));
            }
        }

        private void slice(Slice slice, JsonNode value, List<JsonNode> out) {
            int size = value.isArray() ? value.size() : 0;
            int start = bound(slice.start, 0, size);
            int end = bound(slice.end, size, size);
            for (long i = Math.max(start, 0); i < Math.min(end, size); i += slice.step) {
                add(out, value.get((int) i));
            }
        }

        private static int bound(@Nullable Integer bound, int defaultValue, int size) {
            return bound == null ? defaultValue : bound < 0 ? bound + size : bound;
        }

        private boolean holds(Filter filter, JsonNode element) {
            visit(1);
            List<JsonNode> left = find(element, filter.left.steps);
            if (filter.operator == null) {
                return !left.isEmpty();
            }
            List<JsonNode> right = filter.right != null ? find(element, filter.right.steps) : literal(filter);
            if (left.size() != 1 || right.size() != 1 || left.getFirst().isContainer()) {
                return false;
            }
            visit(left.getFirst().stringValue("").length() / COMPARED_CHARACTERS_PER_VISIT);
            int order = JsonValues.compare(left.getFirst(), right.getFirst());
            boolean comparable = left.getFirst().getNodeType() == right.getFirst().getNodeType();
            return switch (filter.operator) {
                case "==" -> order == 0;
                case "!=" -> order != 0;
                case "<" -> comparable && order < 0;
                case "<=" -> comparable && order <= 0;
                case ">" -> comparable && order > 0;
                default -> comparable && order >= 0;
            };
        }

        private static List<JsonNode> literal(Filter filter) {
            return filter.literal == null ? List.of() : List.of(filter.literal);
        }
    }

    /** Parses a path in linear time. A filter ends at the first {@code )]}, so filters do not nest. */
    private static final class Parser {
        private static final List<String> OPERATORS = List.of("==", "!=", "<=", ">=", "<", ">");
        private final String text;
        private int position;

        Parser(String text) {
            this.text = text;
        }

        List<Step> parse() {
            List<Step> steps = new ArrayList<>();
            if (startsWith("$") || startsWith("@")) {
                position++;
            }
            while (position < text.length()) {
                if (startsWith("..")) {
                    position += 2;
                    steps.add(new Descent());
                    if (position < text.length() && text.charAt(position) != '[') {
                        steps.add(name());
                    }
                } else if (startsWith(".")) {
                    position++;
                    if (position < text.length() && text.charAt(position) != '[') {
                        steps.add(name());
                    }
                } else if (startsWith("[?(")) {
                    steps.add(filter());
                } else if (startsWith("[")) {
                    steps.add(subscript());
                } else {
                    throw malformed();
                }
            }
            return steps;
        }

        private boolean startsWith(String prefix) {
            return text.startsWith(prefix, position);
        }

        private Step name() {
            StringBuilder name = new StringBuilder();
            while (position < text.length() && ".[],{}$@ \t\n".indexOf(text.charAt(position)) < 0) {
                if (text.charAt(position) == '\\' && position + 1 < text.length()) {
                    position++;
                }
                name.append(text.charAt(position++));
            }
            if (name.isEmpty()) {
                throw malformed();
            }
            return name.toString().equals("*") ? new Wildcard() : new Name(name.toString());
        }

        private Step subscript() {
            int end = closing("]", position);
            String content = text.substring(position + 1, end);
            position = end + 1;
            List<String> parts = splitOutsideQuotes(content);
            if (parts.size() == 1) {
                return single(parts.getFirst().strip());
            }
            return new Union(parts.stream().map(part -> new JsonPath(List.of(single(part.strip())))).toList());
        }

        private Step single(String content) {
            if (content.equals("*")) {
                return new Wildcard();
            }
            if (content.length() >= 2 && isQuote(content.charAt(0))
                    && content.charAt(content.length() - 1) == content.charAt(0)) {
                return new Name(content.substring(1, content.length() - 1).replace("\\", ""));
            }
            String[] bounds = content.split(":", -1);
            if (bounds.length == 1) {
                Integer index = integer(content);
                if (index == null) {
                    throw malformed();
                }
                return new Element(index);
            }
            Integer step = bounds.length == 3 ? integer(bounds[2]) : null;
            if (bounds.length > 3 || step != null && step <= 0) {
                throw malformed();
            }
            return new Slice(integer(bounds[0]), integer(bounds[1]), step == null ? 1 : step);
        }

        private @Nullable Integer integer(String digits) {
            try {
                return digits.isBlank() ? null : Integer.valueOf(digits.strip());
            } catch (NumberFormatException e) {
                throw malformed();
            }
        }

        private Step filter() {
            int end = closing(")]", position + 3);
            String content = text.substring(position + 3, end);
            position = end + 2;
            int at = indexOutsideQuotes(content, OPERATORS, 0);
            if (at < 0) {
                return new Filter(compile(content.strip()), null, null, null);
            }
            String operator = OPERATORS.stream().filter(one -> content.startsWith(one, at)).findFirst().orElseThrow();
            return comparison(content.substring(0, at), operator, content.substring(at + operator.length()));
        }

        private Step comparison(String left, String operator, String right) {
            String value = right.strip();
            JsonPath path = compile(left.strip());
            if (value.startsWith("@") || value.startsWith("$") || value.startsWith(".")) {
                return new Filter(path, operator, compile(value), null);
            }
            return new Filter(path, operator, null, constant(value));
        }

        private JsonNode constant(String value) {
            JsonNodeFactory nodes = JsonNodes.FACTORY;
            if (value.length() >= 2 && isQuote(value.charAt(0))
                    && value.charAt(value.length() - 1) == value.charAt(0)) {
                return nodes.stringNode(value.substring(1, value.length() - 1).replace("\\", ""));
            }
            if (value.equals("true") || value.equals("false")) {
                return nodes.booleanNode(value.equals("true"));
            }
            try {
                if (!value.contains(".")) {
                    return nodes.numberNode(Long.parseLong(value));
                }
                double number = Double.parseDouble(value);
                if (Double.isInfinite(number)) {
                    throw malformed();
                }
                return nodes.numberNode(number);
            } catch (NumberFormatException e) {
                throw malformed();
            }
        }

        private int closing(String bracket, int from) {
            int end = indexOutsideQuotes(text, List.of(bracket), from);
            if (end < 0) {
                throw malformed();
            }
            return end;
        }

        private static List<String> splitOutsideQuotes(String content) {
            List<String> parts = new ArrayList<>();
            int start = 0;
            for (int end; (end = indexOutsideQuotes(content, List.of(","), start)) >= 0; start = end + 1) {
                parts.add(content.substring(start, end));
            }
            parts.add(content.substring(start));
            return parts;
        }

        /** Returns the first position of any of the tokens that is not within quotes, or -1. */
        private static int indexOutsideQuotes(String content, List<String> tokens, int from) {
            char open = 0;
            for (int i = from; i < content.length(); i++) {
                char c = content.charAt(i);
                if (open != 0) {
                    i += c == '\\' ? 1 : 0;
                    open = c == open ? 0 : open;
                } else if (isQuote(c)) {
                    open = c;
                } else {
                    for (String token : tokens) {
                        if (content.startsWith(token, i)) {
                            return i;
                        }
                    }
                }
            }
            return -1;
        }

        private static boolean isQuote(char c) {
            return c == '\'' || c == '"';
        }

        private IllegalArgumentException malformed() {
            return new IllegalArgumentException("invalid JSONPath: " + text);
        }
    }
}
