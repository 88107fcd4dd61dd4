package io.myriad.interpreter.template;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.JsonCost;

/**
 * A subset of Go's {@code text/template}: fields, variables, pipelines, {@code if}, {@code with} and {@code range}.
 * Nested template definitions are not supported. A field of a missing value evaluates to a missing value.
 */
public final class GoTemplate {
    /** Maximum nesting depth of blocks, parentheses and pipelines. */
    static final int DEPTH_MAX = 200;
    /** The work limit of one rendering, which also bounds the length of the output. */
    static final long WORK_MAX = 2_000_000;
    private static final int NUMBER_LENGTH_MAX = 40;
    /** The work charged for a function call or a loop iteration. */
    private static final int STEP_WORK = 8;
    private static final Pattern COMMENT = Pattern.compile("-?\\s*+/\\*");
    private static final Pattern TOKEN = Pattern.compile(
            """
                    \\s*+("(?:[^"\\\\]++|\\\\.)*+"|`[^`]*+`|-?[0-9][0-9.]*+|:=|[=|(),]|\\$?\\w*+(?:\\.\\w++)++|\\$\\w*+|\\w++|\\.)""");

    /** The functions that a template may call. */
    public interface Functions {
        /** Returns the named function, or null if there is none. */
        @Nullable
        Function named(String name);
    }

    /** A template function. */
    public interface Function {
        JsonNode call(List<JsonNode> arguments, Budget budget);
    }

    /** The variables and the value of dot in a block, nested in the scope of the enclosing block. */
    private record Scope(@Nullable Scope outer, JsonNode dot, Functions functions, Budget budget,
            Map<String, JsonNode> variables) {
        Scope inner(JsonNode newDot) {
            budget.spend(STEP_WORK);
            return new Scope(this, newDot, functions, budget, new HashMap<>());
        }

        JsonNode get(String name) {
            for (Scope scope = this; scope != null; scope = scope.outer) {
                budget.spend(1 + name.length() / 16L);
                JsonNode value = scope.variables.get(name);
                if (value != null) {
                    return value;
                }
            }
            throw new IllegalArgumentException("undefined variable " + name);
        }

        void assign(String name, JsonNode value) {
            Scope scope = this;
            while (scope.outer != null && !scope.variables.containsKey(name)) {
                budget.spend(1 + name.length() / 16L);
                scope = scope.outer;
            }
            scope.variables.put(name, value);
        }
    }

    private interface Part {
        void render(Scope scope, StringBuilder out);
    }

    private interface Value {
        JsonNode in(Scope scope);
    }

    /** A pipeline and the variables that its value is assigned to. */
    private record Pipeline(List<String> variables, boolean declares, Value value) {
        JsonNode in(Scope scope) {
            JsonNode result = value.in(scope);
            for (String variable : variables) {
                scope.budget.spend(variable.length());
                if (declares) {
                    scope.variables.put(variable, result);
                } else {
                    scope.assign(variable, result);
                }
            }
            return result;
        }
    }

    private final List<String> texts = new ArrayList<>();
    private final List<String> actions = new ArrayList<>();
    private final Functions known;
    private final List<Part> parts;
    private int next;
    /**
     * The action that ended the last block: {@code end}, {@code else}, {@code else if ...}, or empty at the end of the
     * text.
     */
    private String closing = "";
    private List<String> tokens = List.of();
    /** For each token, whether it follows the previous one without whitespace. */
    private List<Boolean> joined = List.of();
    private int at;
    private int depth;

    private GoTemplate(String template, Functions known) {
        this.known = known;
        split(template);
        parts = block();
        if (!closing.isEmpty()) {
            throw new IllegalArgumentException("unexpected {{" + closing + "}}");
        }
    }

    /**
     * Parses a template.
     *
     * @param known the functions that will be available at rendering, used to validate names
     * @throws IllegalArgumentException describing the invalid or unsupported construct
     */
    public static GoTemplate parse(String template, Functions known) {
        return new GoTemplate(template.strip(), known);
    }

    /**
     * Renders the template with the given data.
     *
     * @throws IllegalArgumentException if evaluation fails
     * @throws LimitException if it exceeds a limit
     */
    public String render(JsonNode data, Functions functions) {
        StringBuilder out = new StringBuilder();
        Scope scope = new Scope(null, data, functions, new Budget(WORK_MAX), new HashMap<>(Map.of("$", data)));
        parts.forEach(part -> part.render(scope, out));
        return out.toString();
    }

    // ---- blocks

    private void split(String template) {
        int from = 0;
        boolean trimmed = false;
        for (int open = template.indexOf("{{"); open >= 0; open = template.indexOf("{{", from)) {
            int close = endOfAction(template, open + 2);
            if (close < 0) {
                break;
            }
            String action = template.substring(open + 2, close);
            int last = action.length() - 1;
            boolean trimsBefore = last > 0 && action.charAt(0) == '-' && Character.isWhitespace(action.charAt(1));
            String text = template.substring(from, open);
            text = trimmed ? text.stripLeading() : text;
            texts.add(trimsBefore ? text.stripTrailing() : text);
            trimmed = last > 0 && action.charAt(last) == '-' && Character.isWhitespace(action.charAt(last - 1));
            actions.add(action.substring(trimsBefore ? 1 : 0, trimmed ? last : last + 1).strip());
            from = close + 2;
        }
        String rest = template.substring(from);
        texts.add(trimmed ? rest.stripLeading() : rest);
    }

    /** Returns the index of the next closing braces that are not in a string, or -1. */
    private static int endOfAction(String template, int from) {
        if (COMMENT.matcher(template).region(from, template.length()).lookingAt()) {
            return template.indexOf("}}", from);
        }
        char quote = 0;
        int at = from;
        while (at < template.length() && (quote != 0 || !template.startsWith("}}", at))) {
            char letter = template.charAt(at);
            at += quote == '"' && letter == '\\' ? 2 : 1;
            if (quote == 0 ? letter == '"' || letter == '`' : letter == quote) {
                quote = quote == 0 ? letter : 0;
            }
        }
        if (quote != 0) {
            throw new IllegalArgumentException("an action has an unterminated string");
        }
        return at < template.length() ? at : -1;
    }

    private void enter() {
        if (++depth > DEPTH_MAX) {
            throw new IllegalArgumentException("the template is nested deeper than " + DEPTH_MAX);
        }
    }

    private static void write(String text, Scope scope, StringBuilder out) {
        scope.budget.spend(text.length() + 1L);
        out.append(text);
    }

    private List<Part> block() {
        List<Part> block = new ArrayList<>();
        while (true) {
            String text = texts.get(next);
            block.add((scope, out) -> write(text, scope, out));
            if (next == actions.size()) {
                closing = "";
                return block;
            }
            String action = actions.get(next++);
            if (action.equals("end") || action.equals("else") || action.startsWith("else ")) {
                closing = action;
                return block;
            }
            if (!action.startsWith("/*")) {
                block.add(action(action));
            }
        }
    }

    private Part action(String action) {
        int space = action.indexOf(' ');
        String word = space < 0 ? action : action.substring(0, space);
        return switch (word) {
            case "if", "with", "range" -> control(word, action.substring(word.length()));
            case "define", "template", "block", "break", "continue" ->
                throw new IllegalArgumentException("{{" + word + "}} is not supported");
            default -> {
                Pipeline pipeline = pipeline(action);
                yield pipeline.variables.isEmpty()
                        ? (scope, out) -> write(print(JsonCost.measured(pipeline.in(scope), scope.budget)), scope, out)
                        : (scope, out) -> pipeline.in(scope);
            }
        };
    }

    private Part control(String word, String condition) {
        enter();
        Pipeline pipeline = pipeline(condition);
        List<Part> body = block();
        List<Part> otherwise = List.of();
        if (closing.startsWith("else ")) {
            String more = closing.substring("else ".length()).strip();
            otherwise = List.of(action(more)); // the nested action consumes the shared end
        } else if (closing.equals("else")) {
            otherwise = block();
        }
        if (closing.isEmpty()) {
            throw new IllegalArgumentException("{{" + word + "}} has no {{end}}");
        }
        depth--;
        List<Part> other = otherwise;
        return (scope, out) -> {
            Scope inner = scope.inner(scope.dot);
            JsonNode value = pipeline.variables.isEmpty() || !word.equals("range")
                    ? pipeline.in(inner)
                    : pipeline.value.in(inner);
            if (!isTrue(value)) {
                other.forEach(part -> part.render(inner, out));
            } else if (word.equals("range")) {
                repeat(pipeline.variables, value, body, scope, out);
            } else {
                Scope within = word.equals("with") ? inner.inner(value) : inner;
                body.forEach(part -> part.render(within, out));
            }
        };
    }

    private static void repeat(List<String> variables, JsonNode list, List<Part> body, Scope scope,
            StringBuilder out) {
        scope.budget.spend((long) STEP_WORK * list.size());
        list.propertyNames().forEach(key -> scope.budget.spend(key.length()));
        List<JsonNode> keys = new ArrayList<>();
        if (list.isObject()) {
            list.propertyNames().stream().sorted().forEach(key -> keys.add(JsonNodes.FACTORY.stringNode(key)));
        } else {
            for (int i = 0; i < list.size(); i++) {
                keys.add(JsonNodes.FACTORY.numberNode(i));
            }
        }
        for (JsonNode key : keys) {
            JsonNode item = list.isObject() ? list.path(key.asString()) : list.path(key.asInt());
            Scope inner = scope.inner(item);
            if (!variables.isEmpty()) {
                inner.variables.put(variables.getLast(), item);
            }
            if (variables.size() > 1) {
                inner.variables.put(variables.getFirst(), key);
            }
            body.forEach(part -> part.render(inner, out));
        }
    }

    // ---- pipelines

    private Pipeline pipeline(String text) {
        tokens = new ArrayList<>();
        joined = new ArrayList<>();
        Matcher matcher = TOKEN.matcher(text);
        int from = 0;
        while (matcher.region(from, text.length()).lookingAt()) {
            tokens.add(matcher.group(1));
            joined.add(matcher.start(1) == from);
            from = matcher.end();
        }
        if (!text.substring(from).isBlank() || tokens.isEmpty()) {
            throw new IllegalArgumentException("{{" + text + "}}: unexpected \"" + text.substring(from).strip() + "\"");
        }
        at = 0;
        List<String> variables = new ArrayList<>();
        int operator = Math.max(tokens.indexOf(":="), tokens.indexOf("="));
        for (; at < operator; at++) {
            if (!tokens.get(at).equals(",")) {
                variables.add(tokens.get(at));
            }
        }
        boolean declares = operator >= 0 && tokens.get(operator).equals(":=");
        at = operator + 1;
        Value value = commands();
        if (at < tokens.size()) {
            throw new IllegalArgumentException("{{" + text + "}}: unexpected \"" + tokens.get(at) + "\"");
        }
        return new Pipeline(variables, declares, value);
    }

    private Value commands() {
        int outerDepth = depth;
        enter();
        Value value = command(null);
        while (at < tokens.size() && tokens.get(at).equals("|")) {
            at++;
            enter();
            value = command(value);
        }
        depth = outerDepth;
        return value;
    }

    /** @param last the result of the previous command in the pipeline, passed as the last argument; or null */
    private Value command(@Nullable Value last) {
        String first = at < tokens.size() ? tokens.get(at) : "";
        if (!first.matches("[A-Za-z_]\\w*") || first.matches("true|false|nil")) {
            Value operand = operand();
            if (last != null) {
                throw new IllegalArgumentException("\"" + first + "\" after | is no function");
            }
            return operand;
        }
        at++;
        if (known.named(first) == null) {
            throw new IllegalArgumentException("function \"" + first + "\" is not supported");
        }
        List<Value> arguments = new ArrayList<>();
        while (at < tokens.size() && !tokens.get(at).equals("|") && !tokens.get(at).equals(")")) {
            arguments.add(operand());
        }
        if (last != null) {
            arguments.add(last);
        }
        return scope -> {
            Function function = scope.functions.named(first);
            if (function == null) {
                throw new IllegalArgumentException("function \"" + first + "\" is not known here");
            }
            scope.budget.spend(STEP_WORK + arguments.size());
            List<JsonNode> values = new ArrayList<>(arguments.size());
            for (Value argument : arguments) {
                values.add(argument.in(scope));
            }
            return function.call(values, scope.budget);
        };
    }

    private Value operand() {
        if (at == tokens.size()) {
            throw new IllegalArgumentException("a value is missing");
        }
        String token = tokens.get(at++);
        char first = token.charAt(0);
        if (first == '(') {
            Value value = commands();
            if (at == tokens.size() || !tokens.get(at).equals(")")) {
                throw new IllegalArgumentException("a parenthesis is not closed");
            }
            at++;
            boolean hasField = at < tokens.size() && joined.get(at) && tokens.get(at).startsWith(".");
            String path = hasField ? tokens.get(at++) : "";
            return scope -> field(value.in(scope), path, scope);
        }
        if (first == '.') {
            return scope -> field(scope.dot, token, scope);
        }
        if (first == '$') {
            int point = token.indexOf('.');
            String name = point < 0 ? token : token.substring(0, point);
            return scope -> field(scope.get(name), token.substring(name.length()), scope);
        }
        if (token.matches("[A-Za-z_]\\w*") && !token.matches("true|false|nil")) {
            at--;
            Function constant = known.named(token);
            if (constant != null) {
                at++;
                return scope -> {
                    scope.budget.spend(STEP_WORK);
                    Function function = scope.functions.named(token);
                    return function == null ? NullNode.getInstance() : function.call(List.of(), scope.budget);
                };
            }
            throw new IllegalArgumentException("function \"" + token + "\" is not supported");
        }
        JsonNode literal = literal(token);
        return scope -> literal;
    }

    private static JsonNode literal(String token) {
        if (token.startsWith("`")) {
            return JsonNodes.FACTORY.stringNode(token.substring(1, token.length() - 1));
        }
        try {
            if (!token.startsWith("\"") && token.length() > NUMBER_LENGTH_MAX) {
                throw new IllegalArgumentException("too many digits");
            }
            return JsonMapper.shared().readTree(token.equals("nil") ? "null" : token);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("unexpected \"" + token + "\"", e);
        }
    }

    private static JsonNode field(JsonNode value, String path, Scope scope) {
        scope.budget.spend(path.length() + 1L);
        JsonNode found = value;
        for (String name : path.split("\\.")) {
            if (!name.isEmpty()) {
                found = found.path(name);
            }
        }
        return found;
    }

    // ---- values

    /** Whether a value is true in an {@code if} action. */
    public static boolean isTrue(JsonNode value) {
        if (value.isContainer()) {
            return !value.isEmpty();
        }
        if (value.isNumber()) {
            return value.numberValue().doubleValue() != 0;
        }
        return value.isBoolean() ? value.booleanValue() : !value.stringValue("").isEmpty();
    }

    /** Formats a value for the output. */
    static String print(JsonNode value) {
        if (value.isMissingNode() || value.isNull()) {
            return "<no value>";
        }
        return value.isContainer() ? value.toString() : value.asString();
    }
}
