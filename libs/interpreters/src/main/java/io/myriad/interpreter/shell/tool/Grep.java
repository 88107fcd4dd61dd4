package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

import io.myriad.api.regex.RegexSession;
import io.myriad.interpreter.shell.process.Buffer;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.ShellException;

/** The program {@code grep}. Its patterns are translated to RE2, so matching takes linear time. */
final class Grep {
    /** A step of a regular expression costs less than a step of the shell. */
    private static final int REGEX_STEPS_PER_WORK = 10;
    /** The operators that a basic regular expression writes with a backslash. */
    private static final String EXTENDED_OPERATORS = "+?|(){}";

    private final Invocation invocation;
    private final Options options;
    private final RegexSession regexes;
    private final String pattern;
    private boolean found;

    private Grep(Invocation invocation, Options options, String given) throws ShellException {
        this.invocation = invocation;
        this.options = options;
        this.regexes = new RegexSession(steps -> invocation.budget().spend(Math.ceilDiv(steps, REGEX_STEPS_PER_WORK)));
        String regex = "(?:" + translate(given) + ")";
        this.pattern = (options.has('i') ? "(?i)" : "")
                + (options.has('x') ? "^" + regex + "$" : options.has('w') ? "(?:^|\\W)" + regex + "(?:\\W|$)" : regex);
    }

    static int run(Invocation invocation) throws IOException {
        Options options = Options.parse(invocation, "EFivqcxwse:");
        List<String> operands = options.operands();
        if (invocation.arguments().stream().filter("-e"::equals).count() > 1) {
            throw invocation.unknown("a second -e");
        }
        if (!options.has('e') && operands.isEmpty()) {
            return invocation.fail(Invocation.USAGE_ERROR, "usage: grep [-EFivqcxws] PATTERN [FILE]...");
        }
        Grep grep = new Grep(invocation, options, options.has('e') ? options.get('e', "") : operands.getFirst());
        List<String> paths = operands.subList(options.has('e') ? 0 : 1, operands.size());
        int failed = TextPrograms.examine(options.has('s') ? invocation.withoutErrors() : invocation, paths,
                (path, content) -> grep.search(paths.size() > 1 ? path + ":" : "", content));
        if (failed != 0 && !(grep.found && options.has('q'))) {
            return Invocation.USAGE_ERROR;
        }
        return grep.found ? 0 : 1;
    }

    private String translate(String given) throws ShellException {
        invocation.budget().allocate(2L * given.length());
        boolean basic = !options.has('E');
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < given.length(); i++) {
            char c = given.charAt(i);
            if (c == '\n') {
                regex.append('|');
            } else if (options.has('F')) {
                regex.append(c < 128 && !Character.isLetterOrDigit(c) ? "\\" : "").append(c);
            } else if (c == '[') {
                int end = endOfSet(given, i);
                regex.append(given.substring(i, end).replace("\\", "\\\\"));
                i = end - 1;
            } else if (c == '\\' && i + 1 < given.length()) {
                char escaped = given.charAt(++i);
                if (Character.isDigit(escaped) || escaped == '<' || escaped == '>') {
                    throw invocation.unknown("\\" + escaped);
                }
                regex.append(basic && EXTENDED_OPERATORS.indexOf(escaped) >= 0 ? "" : "\\").append(escaped);
            } else {
                boolean literal = basic && (EXTENDED_OPERATORS.indexOf(c) >= 0 || (c == '*' && i == 0));
                regex.append(literal ? "\\" : "").append(c);
            }
        }
        return regex.toString();
    }

    /** Returns the index after a bracket expression, in which a backslash is an ordinary character. */
    private static int endOfSet(String given, int start) {
        int first = start + (given.startsWith("[^", start) ? 2 : 1);
        boolean inClass = false;
        for (int i = first; i < given.length(); i++) {
            if (given.charAt(i) == ']' && i > first && !inClass) {
                return i + 1;
            }
            inClass = given.startsWith("[:", i) || (inClass && given.charAt(i) != ']');
        }
        return given.length();
    }

    private void search(String prefix, InputStream content) throws IOException {
        long count = 0;
        boolean more = true;
        while (more && !(found && options.has('q'))) {
            long mark = invocation.budget().mark();
            try (Buffer line = new Buffer(invocation.budget())) {
                more = line.readLine(content);
                String text = line.text();
                if ((more || !text.isEmpty()) && matches(text) != options.has('v')) {
                    found = true;
                    count++;
                    if (!options.has('q') && !options.has('c')) {
                        invocation.print(prefix + text + "\n");
                    }
                }
            }
            invocation.budget().release(mark);
        }
        if (options.has('c') && !options.has('q')) {
            invocation.print(prefix + count + "\n");
        }
    }

    private boolean matches(String line) throws ShellException {
        try {
            return regexes.matcher(pattern, line).find();
        } catch (IllegalArgumentException e) {
            throw invocation.unknown("the pattern");
        }
    }
}
