package io.myriad.interpreter.jq;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.tree.JsonNodes;

/**
 * Parses a jq expression. Function definitions and loops are not supported, so an expression's size bounds its
 * evaluation depth.
 */
final class QueryParser {
    static final int TOKENS_MAX = 1_000;
    static final int DEPTH_MAX = 100;
    private static final int SHOWN_MAX = 40;
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z_0-9]*");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,40}(\\.[0-9]{1,40})?([eE][-+]?[0-9]{1,2})?");
    private static final Pattern CHARACTERS = Pattern.compile("(?:[^\"\\\\]++|\\\\[^(])++");
    /** In ascending order of precedence; longer operators come before their prefixes. */
    private static final List<List<String>> OPERATORS = List.of(List.of("==", "!=", "<=", ">=", "<", ">"),
            List.of("+", "-"), List.of("*", "/", "%"));
    private static final Filter NULL = Filter.constant(NullNode.getInstance());

    private final String text;
    private final List<String> variables = new ArrayList<>();
    private int at;
    private int tokens;
    private int depth;

    private QueryParser(String text) {
        this.text = text;
    }

    /** @throws IllegalArgumentException describing the syntax error */
    static Filter parse(String text) {
        QueryParser parser = new QueryParser(text);
        Filter filter = parser.pipe();
        parser.skipBlanks();
        if (parser.at < text.length()) {
            throw parser.unexpected();
        }
        return filter;
    }

    // ---- operators, in ascending order of precedence

    private Filter pipe() {
        return nested(() -> {
            Filter filter = comma();
            while (take("|")) {
                filter = filter.pipe(comma());
            }
            return filter;
        });
    }

    private Filter nested(Supplier<Filter> part) {
        if (++depth > DEPTH_MAX) {
            throw new IllegalArgumentException("nested deeper than " + DEPTH_MAX);
        }
        Filter filter = part.get();
        depth--;
        return filter;
    }

    private Filter comma() {
        List<Filter> parts = new ArrayList<>();
        do {
            parts.add(alternative());
        } while (take(","));
        return parts.size() == 1
                ? parts.getFirst()
                : (input, scope, out) -> parts.forEach(part -> part.apply(input, scope, out));
    }

    private Filter alternative() {
        Filter first = either();
        if (!take("//")) {
            return first;
        }
        Filter preferred = first.recover(QueryFunctions.EMPTY);
        Filter fallback = nested(this::alternative);
        return (input, scope, out) -> {
            List<JsonNode> found = preferred.all(input, scope).stream().filter(Values::isTrue).toList();
            (found.isEmpty() ? fallback.all(input, scope) : found).forEach(out);
        };
    }

    private Filter either() {
        Filter filter = both();
        while (takeWord("or")) {
            filter = filter.choose(QueryFunctions.TRUE, both().choose(QueryFunctions.TRUE, QueryFunctions.FALSE));
        }
        return filter;
    }

    private Filter both() {
        Filter filter = binary(0);
        while (takeWord("and")) {
            filter = filter.choose(binary(0).choose(QueryFunctions.TRUE, QueryFunctions.FALSE), QueryFunctions.FALSE);
        }
        return filter;
    }

    private Filter binary(int level) {
        if (level == OPERATORS.size()) {
            return binding();
        }
        Filter filter = binary(level + 1);
        for (Values.Operator operator = operator(level); operator != null; operator = operator(level)) {
            filter = filter.combine(binary(level + 1), operator);
        }
        return filter;
    }

    private Values.@Nullable Operator operator(int level) {
        for (String sign : OPERATORS.get(level)) {
            if (!isAt("//") && take(sign)) {
                return Values.OPERATORS.get(sign);
            }
        }
        return null;
    }

    /** Parses a term, which {@code as} may bind to a variable for the rest of the pipe. */
    private Filter binding() {
        Filter source = term();
        if (!takeWord("as")) {
            return source;
        }
        expect("$");
        String name = name();
        expect("|");
        variables.add(name);
        Filter body = pipe();
        variables.removeLast();
        return (input, scope, out) -> source.all(input, scope)
                .forEach(value -> body.apply(input, scope.with(name, value), out));
    }

    // ---- terms

    private Filter term() {
        Filter filter = primary();
        while (true) {
            if (take("?")) {
                filter = filter.recover(QueryFunctions.EMPTY);
            } else if (take("[") || take(".[")) {
                filter = bracket(filter);
            } else if (isAtField()) {
                at++;
                filter = filter.combine(isAt("\"") ? string() : Filter.constant(StringNode.valueOf(name())),
                        Values::index);
            } else {
                return filter;
            }
        }
    }

    private boolean isAtField() {
        return isAt(".\"") || isAt(".") && NAME.matcher(text).region(at + 1, text.length()).lookingAt();
    }

    private Filter bracket(Filter value) {
        if (take("]")) {
            return value.pipe(QueryFunctions.ITERATE);
        }
        Filter key = isAt(":") ? NULL : pipe();
        boolean slices = take(":");
        Filter end = !slices || isAt("]") ? NULL : pipe();
        expect("]");
        return slices
                ? value.combine(key.combine(end, (from, to, budget) -> Values.array(List.of(from, to), budget)),
                        Values::slice)
                : value.combine(key, Values::index);
    }

    private Filter primary() {
        if (take("..")) {
            return call("recurse", List.of());
        } else if (isAtField() || take(".")) {
            return Filter.IDENTITY;
        } else if (isAt("\"")) {
            return string();
        } else if (take("(")) {
            return closedBy(")");
        } else if (take("[")) {
            return (take("]") ? QueryFunctions.EMPTY : closedBy("]")).collect();
        } else if (take("{")) {
            return object();
        } else if (take("-")) {
            return nested(this::term).pipe((input, scope, out) -> out.accept(Values.number(-Values.number(input))));
        } else if (take("$")) {
            return variable(name());
        }
        String number = match(NUMBER);
        return number.isEmpty() ? word(name()) : Filter.constant(Values.number(Double.parseDouble(number)));
    }

    private Filter closedBy(String closer) {
        Filter inner = pipe();
        expect(closer);
        return inner;
    }

    private Filter variable(String name) {
        if (!variables.contains(name)) {
            throw new IllegalArgumentException("variable $" + name + " is not defined");
        }
        return (input, scope, out) -> out.accept(scope.variables().getOrDefault(name, NullNode.getInstance()));
    }

    private Filter word(String word) {
        return switch (word) {
            case "true" -> QueryFunctions.TRUE;
            case "false" -> QueryFunctions.FALSE;
            case "null" -> NULL;
            case "if" -> condition();
            case "try" -> nested(this::term).recover(takeWord("catch") ? nested(this::term) : QueryFunctions.EMPTY);
            default -> {
                List<Filter> arguments = new ArrayList<>();
                if (take("(")) {
                    do {
                        arguments.add(pipe());
                    } while (take(";"));
                    expect(")");
                }
                yield call(word, arguments);
            }
        };
    }

    private static Filter call(String name, List<Filter> arguments) {
        Filter call = QueryFunctions.call(name, arguments);
        if (call == null) {
            throw new IllegalArgumentException("there is no function " + name + "/" + arguments.size());
        }
        return call;
    }

    private Filter condition() {
        Filter condition = closedBy("then");
        Filter then = pipe();
        if (takeWord("elif")) {
            return condition.choose(then, nested(this::condition));
        }
        Filter otherwise = takeWord("else") ? pipe() : Filter.IDENTITY;
        expect("end");
        return condition.choose(then, otherwise);
    }

    /** Parses an object constructor as the sum of single-field objects. */
    private Filter object() {
        Filter object = Filter.constant(JsonNodes.FACTORY.objectNode());
        if (take("}")) {
            return object;
        }
        do {
            Filter key = take("(")
                    ? closedBy(")")
                    : isAt("\"") ? string() : Filter.constant(StringNode.valueOf(name()));
            Filter value = take(":") ? nested(this::alternative) : Filter.IDENTITY.combine(key, Values::index);
            object = object.combine(key.combine(value, (name, content, budget) -> JsonNodes.FACTORY.objectNode()
                    .set(Values.text(name, budget), content)), Values::add);
        } while (take(","));
        expect("}");
        return object;
    }

    /** Parses a string literal with {@code \(...)} interpolation. */
    private Filter string() {
        expect("\"");
        Filter string = characters();
        while (text.startsWith("\\(", at)) {
            expect("\\(");
            string = string.combine(closedBy(")").pipe(call("tostring", List.of())), Values::add)
                    .combine(characters(), Values::add);
        }
        expect("\"");
        return string;
    }

    private Filter characters() {
        try {
            return Filter.constant(JsonMapper.shared().readTree('"' + match(CHARACTERS) + '"'));
        } catch (JacksonException e) {
            throw new IllegalArgumentException("a string has an invalid character or escape", e);
        }
    }

    // ---- tokens

    private void skipBlanks() {
        while (at < text.length() && (Character.isWhitespace(text.charAt(at)) || text.charAt(at) == '#')) {
            int lineEnd = text.charAt(at) == '#' ? text.indexOf('\n', at) : at;
            at = lineEnd < 0 ? text.length() : lineEnd + 1;
        }
    }

    private boolean isAt(String token) {
        skipBlanks();
        return text.startsWith(token, at);
    }

    private boolean take(String token) {
        if (!isAt(token)) {
            return false;
        }
        advance(token.length());
        return true;
    }

    private boolean takeWord(String word) {
        if (!isAt(word)) {
            return false;
        }
        Matcher name = NAME.matcher(text).region(at, text.length());
        return name.lookingAt() && name.end() == at + word.length() && take(word);
    }

    private void expect(String token) {
        if (!take(token)) {
            throw unexpected();
        }
    }

    private String name() {
        skipBlanks();
        String name = match(NAME);
        if (name.isEmpty()) {
            throw unexpected();
        }
        return name;
    }

    private String match(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return "";
        }
        advance(matcher.end() - at);
        return matcher.group();
    }

    private void advance(int characters) {
        if (++tokens > TOKENS_MAX) {
            throw new IllegalArgumentException("longer than " + TOKENS_MAX + " tokens");
        }
        at += characters;
    }

    private IllegalArgumentException unexpected() {
        return new IllegalArgumentException(at == text.length()
                ? "unexpected end"
                : "unexpected \"" + text.substring(at, Math.min(text.length(), at + SHOWN_MAX)) + "\"");
    }
}
