package io.myriad.interpreter.shell.syntax;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.syntax.Word.Part;

/** Parses words, including their quoting and expansions. */
final class WordParser {
    private static final String SPECIAL_VARIABLES = "?#@*$!-0123456789";
    private static final List<String> OPERATORS = List.of(":-", "-", ":=", "=", ":+", "+", ":?", "?", "%%", "%", "##",
            "#");

    private final ScriptText script;
    private List<Part> parts = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private boolean textQuoted;

    private WordParser(ScriptText script) {
        this.script = script;
    }

    /** Parses the next word. Returns null if there is none. */
    static @Nullable Word next(ScriptText script) {
        return script.endsWord() ? null : new WordParser(script).bare();
    }

    /** Parses a text whose parameters, commands and arithmetic are expanded as within double quotes. */
    static Word document(ScriptText script) {
        WordParser parser = new WordParser(script);
        while (!script.atEnd()) {
            parser.quoted(script.next(), "$`\\\n");
        }
        return parser.end();
    }

    private Word bare() {
        while (!script.endsWord()) {
            unquoted(script.next());
        }
        return end();
    }

    /** Parses the argument of a parameter expansion operator, up to the closing brace. */
    private Word argument(boolean quoted) {
        while (script.peek() != '}') {
            char c = script.next();
            if (!quoted) {
                unquoted(c);
            } else if (c == '"') {
                doubleQuotes();
            } else {
                quoted(c, "$`\"\\\n}");
            }
        }
        script.next();
        return end();
    }

    private Word end() {
        script.node(0);
        endText();
        return new Word(List.copyOf(parts));
    }

    private void unquoted(char c) {
        switch (c) {
            case '\\' -> {
                char escaped = script.next();
                if (escaped != '\n') {
                    append(escaped, true);
                }
            }
            case '\'' -> {
                String inner = script.until("'");
                add(new Part.Text(inner, true));
            }
            case '"' -> doubleQuotes();
            case '$' -> expansion(false);
            case '`' -> output(false);
            default -> append(c, false);
        }
    }

    private void doubleQuotes() {
        add(new Part.Text("", true)); // empty quotes still form a word
        while (!script.take("\"")) {
            if (script.atEnd()) {
                throw ScriptText.openQuote();
            }
            quoted(script.next(), "$`\"\\\n");
        }
    }

    /** @param escapable the characters that a backslash escapes */
    private void quoted(char c, String escapable) {
        if (c == '\\' && !script.atEnd() && escapable.indexOf(script.peek()) >= 0) {
            char escaped = script.next();
            if (escaped != '\n') {
                append(escaped, true);
            }
        } else if (c == '$') {
            expansion(true);
        } else if (c == '`') {
            output(true);
        } else {
            append(c, true);
        }
    }

    private void append(char c, boolean quoted) {
        if (quoted != textQuoted) {
            endText();
            textQuoted = quoted;
        }
        text.append(c);
    }

    private void endText() {
        if (!text.isEmpty()) {
            script.node(text.length());
            parts.add(new Part.Text(text.toString(), textQuoted));
            text.setLength(0);
        }
    }

    private void add(Part part) {
        endText();
        script.node(switch (part) {
            case Part.Text literal -> literal.text().length();
            case Part.ParameterExpansion variable -> variable.name().length();
            default -> 0;
        });
        parts.add(part);
    }

    /** Parses the expansion after a dollar sign. */
    private void expansion(boolean quoted) {
        script.enter();
        if (script.take("((")) {
            add(new Part.ArithmeticExpansion(document(script.part(script.expression())), quoted));
        } else if (script.take("(")) {
            Command commands = new ScriptParser(script).commands();
            if (!script.take(")")) {
                throw script.unexpected();
            }
            add(new Part.CommandSubstitution(commands, quoted));
        } else if (script.take("{")) {
            add(braces(quoted));
        } else {
            String name = variable(false);
            if (name.isEmpty()) {
                append('$', quoted);
            } else {
                add(new Part.ParameterExpansion(name, "", Word.EMPTY, quoted));
            }
        }
        script.leave();
    }

    /** @param braces whether the name is in braces, where a positional parameter may have several digits */
    private String variable(boolean braces) {
        if (script.atEnd() || SPECIAL_VARIABLES.indexOf(script.peek()) < 0) {
            return script.name();
        }
        StringBuilder name = new StringBuilder().append(script.next());
        while (braces && Character.isDigit(name.charAt(0)) && Character.isDigit(script.peek())) {
            name.append(script.next());
        }
        return name.toString();
    }

    private Part braces(boolean quoted) {
        if (script.peek() == '#' && script.peek(1) != '}') {
            script.next();
            String name = variable(true);
            if (!name.isEmpty() && script.take("}")) {
                return new Part.ParameterExpansion(name, "length", Word.EMPTY, quoted);
            }
            throw badSubstitution();
        }
        String name = variable(true);
        if (name.isEmpty()) {
            throw badSubstitution();
        }
        if (script.take("}")) {
            return new Part.ParameterExpansion(name, "", Word.EMPTY, quoted);
        }
        for (String operator : OPERATORS) {
            if (script.take(operator)) {
                // A pattern has its own quoting, even within double quotes.
                boolean pattern = operator.startsWith("%") || operator.startsWith("#");
                return new Part.ParameterExpansion(name, operator, new WordParser(script).argument(quoted && !pattern),
                        quoted);
            }
        }
        throw badSubstitution();
    }

    private SyntaxException badSubstitution() {
        return script.atEnd() ? script.unexpected() : new SyntaxException("Bad substitution", false);
    }

    /** Parses a command substitution in backquotes. */
    private void output(boolean quoted) {
        StringBuilder inner = new StringBuilder();
        for (char c = script.next(); c != '`'; c = script.next()) {
            if (c == '\\' && (script.peek() == '`' || script.peek() == '\\' || script.peek() == '$')) {
                c = script.next();
            }
            inner.append(c);
        }
        script.enter();
        ScriptText part = script.part(inner.toString());
        Command commands = new ScriptParser(part).commands();
        if (!part.atEnd()) {
            throw part.unexpected();
        }
        add(new Part.CommandSubstitution(commands, quoted));
        script.leave();
    }
}
