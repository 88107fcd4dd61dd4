package io.myriad.hollow.shell;

import io.myriad.hollow.program.Budget;

/** The text of a script, and how far it has been read. */
final class ScriptText {
    /** How deep commands and expansions may be nested. */
    private static final int DEPTH_MAX = 50;
    private static final String METACHARACTERS = " \t\n;&|<>()";

    /** The memory of a command, a word or a part of a word, besides its characters. */
    private static final int NODE_BYTES = 96;
    private static final int NODE_WORK = 4;

    final Budget budget;
    private final String text;
    private int at;
    private int depth;
    /** Where the line ends after which documents have been read, and where these end. */
    private int documentsBegin = -1;
    private int documentsEnd = -1;

    ScriptText(String text, Budget budget) {
        this(text, budget, 0);
    }

    private ScriptText(String text, Budget budget, int depth) {
        budget.allocate(text.length());
        this.budget = budget;
        this.text = text;
        this.depth = depth;
    }

    /** A text inside of this one. */
    ScriptText part(String inner) {
        return new ScriptText(inner, budget, depth);
    }

    /** Charges a node of the syntax tree that has so many characters. */
    void node(int characters) {
        budget.spend(NODE_WORK);
        budget.occupy(NODE_BYTES + 2L * characters);
    }

    /** Begins something nested, which {@link #leave} ends. */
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

    /** The next character, or 0 at the end. */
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

    /** Reads this if it comes next. */
    boolean take(String expected) {
        boolean comes = text.startsWith(expected, at);
        at += comes ? expected.length() : 0;
        return comes;
    }

    /** Reads up to this and past it. */
    String until(String end) {
        int found = text.indexOf(end, at);
        if (found < 0) {
            throw openQuote();
        }
        String before = text.substring(at, found);
        at = found + end.length();
        return before;
    }

    /** Letters, digits and underscores that begin with no digit; may be empty. */
    String name() {
        int start = at;
        while (isNameCharacter(peek()) && (at > start || !Character.isDigit(peek()))) {
            at++;
        }
        return text.substring(start, at);
    }

    /** Whether a text is the name of a variable or a function. */
    static boolean isName(String text) {
        return !text.isEmpty() && !Character.isDigit(text.charAt(0))
                && text.chars().allMatch(c -> isNameCharacter((char) c));
    }

    private static boolean isNameCharacter(char c) {
        return c < 128 && (Character.isLetterOrDigit(c) || c == '_');
    }

    /** Whether a word cannot go on here. */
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

    /** Skips blanks, continued lines and a comment. */
    void skipBlanks() {
        while (peek() == ' ' || peek() == '\t' || peek() == '\\' && peek(1) == '\n') {
            at += peek() == '\\' ? 2 : 1;
        }
        if (peek() == '#') {
            int end = text.indexOf('\n', at);
            at = end < 0 ? text.length() : end;
        }
    }

    /** Skips the end of a line, and the documents after it. */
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
            // all of them
        }
    }

    /** The lines after this one, up to a line that is the end mark. */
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

    /** Reads an arithmetic expression and the two brackets after it. */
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
