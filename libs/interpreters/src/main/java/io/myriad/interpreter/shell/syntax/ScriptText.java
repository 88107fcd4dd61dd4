package io.myriad.interpreter.shell.syntax;

import io.myriad.interpreter.limit.Budget;

/** The text of a script and the parser's position in it. */
public final class ScriptText {
    /** Maximum nesting depth of commands and expansions. */
    private static final int DEPTH_MAX = 50;
    private static final String METACHARACTERS = " \t\n;&|<>()";

    /** The memory overhead of a syntax tree node, in addition to its characters. */
    private static final int NODE_BYTES = 96;
    private static final int NODE_WORK = 4;

    final Budget budget;
    private final String text;
    private int at;
    private int depth;
    /** The end of the line that introduced the here-documents read so far, and the end of those documents. */
    private int documentsBegin = -1;
    private int documentsEnd = -1;

    public ScriptText(String text, Budget budget) {
        this(text, budget, 0);
    }

    private ScriptText(String text, Budget budget, int depth) {
        budget.allocate(text.length());
        this.budget = budget;
        this.text = text;
        this.depth = depth;
    }

    /** Returns a reader for an embedded text, with the same budget and nesting depth. */
    ScriptText part(String inner) {
        return new ScriptText(inner, budget, depth);
    }

    /** Charges for a syntax tree node with the given number of characters. */
    void node(int characters) {
        budget.spend(NODE_WORK);
        budget.occupy(NODE_BYTES + 2L * characters);
    }

    /** Increases the nesting depth until {@link #leave} is called. */
    void enter() {
        if (++depth > DEPTH_MAX) {
            throw new SyntaxException("nested too deeply", false);
        }
    }

    void leave() {
        depth--;
    }

    boolean atEnd() {
        return at >= text.length();
    }

    /** Returns the next character, or 0 at the end. */
    char peek() {
        return peek(0);
    }

    char peek(int ahead) {
        return at + ahead < text.length() ? text.charAt(at + ahead) : 0;
    }

    char next() {
        if (atEnd()) {
            throw incomplete();
        }
        return text.charAt(at++);
    }

    /** Consumes the given text if it comes next. */
    boolean take(String expected) {
        boolean comes = text.startsWith(expected, at);
        at += comes ? expected.length() : 0;
        return comes;
    }

    /** Consumes the input through the given delimiter, and returns the text before it. */
    String until(String end) {
        int found = text.indexOf(end, at);
        if (found < 0) {
            throw openQuote();
        }
        String before = text.substring(at, found);
        at = found + end.length();
        return before;
    }

    /** Consumes a name: letters, digits and underscores, not starting with a digit. May return empty. */
    String name() {
        int start = at;
        while (isNameCharacter(peek()) && (at > start || !Character.isDigit(peek()))) {
            at++;
        }
        return text.substring(start, at);
    }

    /** Whether a text is a valid variable or function name. */
    public static boolean isName(String text) {
        return !text.isEmpty() && !Character.isDigit(text.charAt(0))
                && text.chars().allMatch(c -> isNameCharacter((char) c));
    }

    private static boolean isNameCharacter(char c) {
        return c < 128 && (Character.isLetterOrDigit(c) || c == '_');
    }

    /** Whether the position is at a metacharacter or the end of the script. */
    boolean endsWord() {
        return atEnd() || METACHARACTERS.indexOf(peek()) >= 0;
    }

    /** Whether exactly this word comes next. */
    boolean isAt(String word) {
        return text.startsWith(word, at)
                && (at + word.length() == text.length()
                        || METACHARACTERS.indexOf(text.charAt(at + word.length())) >= 0);
    }

    boolean takeWord(String word) {
        return isAt(word) && take(word);
    }

    /** Skips blanks, line continuations and a comment. */
    void skipBlanks() {
        while (peek() == ' ' || peek() == '\t' || peek() == '\\' && peek(1) == '\n') {
            at += peek() == '\\' ? 2 : 1;
        }
        if (peek() == '#') {
            int end = text.indexOf('\n', at);
            at = end < 0 ? text.length() : end;
        }
    }

    /** Consumes a newline and any here-documents that follow it. */
    boolean takeNewLine() {
        skipBlanks();
        if (peek() != '\n') {
            return false;
        }
        at = at == documentsBegin ? documentsEnd : at + 1;
        return true;
    }

    void skipNewLines() {
        while (takeNewLine()) {
            // skip every newline
        }
    }

    /** Reads a here-document: the lines after the current one, up to the delimiter. */
    String document(String endMark, boolean withoutTabs) {
        int from = documentsEnd;
        if (documentsBegin < at) {
            documentsBegin = text.indexOf('\n', at);
            from = documentsBegin + 1;
        }
        StringBuilder document = new StringBuilder();
        while (documentsBegin >= 0 && from < text.length()) {
            int end = text.indexOf('\n', from);
            end = end < 0 ? text.length() : end;
            while (withoutTabs && from < end && text.charAt(from) == '\t') {
                from++;
            }
            String line = text.substring(from, end);
            budget.allocate(line.length());
            from = Math.min(end + 1, text.length());
            if (line.equals(endMark)) {
                documentsEnd = from;
                return document.toString();
            }
            document.append(line).append('\n');
        }
        throw incomplete();
    }

    /** Reads an arithmetic expression and its two closing parentheses. */
    String expression() {
        int start = at;
        int open = 0;
        while (open > 0 || !text.startsWith("))", at)) {
            char c = next();
            open += c == '(' ? 1 : c == ')' ? -1 : 0;
        }
        at += 2;
        return text.substring(start, at - 2);
    }

    SyntaxException unexpected() {
        return atEnd()
                ? incomplete()
                : new SyntaxException(peek() == '\n' ? "newline unexpected" : "\"" + peek() + "\" unexpected", false);
    }

    static SyntaxException openQuote() {
        return new SyntaxException("unterminated quoted string", true);
    }

    private static SyntaxException incomplete() {
        return new SyntaxException("end of file unexpected", true);
    }
}
