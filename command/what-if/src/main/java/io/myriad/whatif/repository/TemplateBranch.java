package io.myriad.whatif.repository;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The body of an {@code if}, {@code else}, {@code range}, {@code with}, {@code define} or {@code block} of a Go template.
 *
 * @param start the offset after the action that opens it
 * @param conditions that action, and those that lead to it
 * @param content its text and actions, without comments, blank lines and the bodies of inner branches
 */
record TemplateBranch(int start, String conditions, String content) {
    private static final Set<String> OPENING = Set.of("if", "range", "with", "define", "block");
    private static final Pattern FAILURE = Pattern.compile("\\{\\{-?\\s*fail\\b|\\|\\s*fail\\s*-?}}");

    private record Open(int start, String conditions, StringBuilder content) {}

    /**
     * Returns the branches with content that the old text does not have under the same conditions, in order. Those that
     * call {@code fail} are left out, since no valid values reach them.
     */
    static List<TemplateBranch> changed(String oldText, String text) {
        Set<List<String>> known = allOf(oldText).stream().map(TemplateBranch::identity).collect(Collectors.toSet());
        return allOf(text).stream()
                .filter(branch -> !branch.content.isEmpty() && !FAILURE.matcher(branch.content).find()
                        && !known.contains(branch.identity()))
                .sorted(Comparator.comparingInt(TemplateBranch::start)).toList();
    }

    private List<String> identity() {
        return List.of(conditions, content);
    }

    /** Invalid syntax is tolerated, since Helm reports it. */
    private static List<TemplateBranch> allOf(String text) {
        List<TemplateBranch> branches = new ArrayList<>();
        Deque<Open> open = new ArrayDeque<>(List.of(new Open(0, "", new StringBuilder())));
        int position = 0;
        for (int begin = text.indexOf("{{"); begin >= 0; begin = text.indexOf("{{", position)) {
            open.getFirst().content.append(text, position, begin);
            position = endOfAction(text, begin);
            String action = text.substring(begin, position);
            String code = action.replaceAll("^\\{\\{-?\\s*|\\s*-?}}$", "").replaceAll("\\s+", " ");
            String keyword = code.split("\\W", 2)[0];
            String conditions = open.getFirst().conditions;
            if ((keyword.equals("else") || keyword.equals("end")) && open.size() > 1) {
                branches.add(close(open.pop()));
            }
            if (!code.startsWith("/*")) {
                open.getFirst().content.append(action);
            }
            if (OPENING.contains(keyword) || keyword.equals("else")) {
                open.push(new Open(position, conditions + code + "\n", new StringBuilder()));
            }
        }
        return branches;
    }

    private static TemplateBranch close(Open branch) {
        return new TemplateBranch(branch.start, branch.conditions, branch.content.toString().lines()
                .filter(line -> !line.isBlank() && (!line.strip().startsWith("#") || line.contains("{{")))
                .collect(Collectors.joining("\n")));
    }

    /** Returns the offset after an action. Its strings and comments may contain the closing delimiter. */
    private static int endOfAction(String text, int begin) {
        int position = begin + 2;
        while (position < text.length() && !text.startsWith("}}", position)) {
            char next = text.charAt(position);
            if (text.startsWith("/*", position)) {
                int end = text.indexOf("*/", position + 2);
                position = end < 0 ? text.length() : end + 2;
            } else {
                position = next == '"' || next == '\'' || next == '`' ? endOfString(text, position) : position + 1;
            }
        }
        return Math.min(position + 2, text.length());
    }

    private static int endOfString(String text, int begin) {
        char quote = text.charAt(begin);
        int position = begin + 1;
        while (position < text.length() && text.charAt(position) != quote) {
            position += quote != '`' && text.charAt(position) == '\\' ? 2 : 1;
        }
        return position + 1;
    }

    /** Returns the line of the action that opens it. */
    int line(String text) {
        return (int) text.substring(0, start).lines().count();
    }
}
