package io.myriad.check.model;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of the operator's standard output or error. It may quote a Secret.
 *
 * @param millis when it was read, since the run began
 */
public record LogLine(long millis, String text) {
    private static final String LEVELS = "panic|fatal|critical|severe|error|warning|warn|notice|info|debug|trace";
    /** The ways in which common logging libraries state the level: klog, as a field, as a prefix, and in capitals. */
    private static final Pattern STATED_LEVEL = Pattern.compile("^([IWEF])\\d{4} "
            + "|(?i:\\b(?:level|levelname|lvl|severity)\"?[=:] ?\"?(" + LEVELS + "|[1-6]0)\\b)"
            + "|(?i:(?:^|[\\[\\t])(" + LEVELS + "|fail|crit|dbug)[]:\\t])"
            + "|\\b(" + LEVELS.toUpperCase(Locale.ROOT) + ")\\b");
    private static final Pattern FAILURE = Pattern.compile("\\w(Error|Exception)\\b"
            + "|(?i)(?<!\\b(0|no|without) )\\b(error|exception|failed|panic|forbidden)\\b(?!\"?[=:] ?(0|null|<nil>|false|\"\"))");
    private static final Pattern STACK_FRAME = Pattern
            .compile("\\s.*|\\S+|Traceback \\(.*|(During handling of t|T)he above exception.*", Pattern.DOTALL);

    /** The weight of a line, the heaviest first. */
    public enum Level {
        ERROR, WARNING, INFO, STACK_FRAME
    }

    /** Returns the level that the line states first. A line that states none is an error if it names a failure. */
    public Level level() {
        Matcher stated = STATED_LEVEL.matcher(text);
        if (text.isEmpty() || Character.isWhitespace(text.charAt(0)) || !stated.find()) {
            if (STACK_FRAME.matcher(text).matches()) {
                return Level.STACK_FRAME;
            }
            return FAILURE.matcher(text).find() ? Level.ERROR : Level.INFO;
        }
        int group = 1;
        while (stated.group(group) == null) {
            group++;
        }
        // The numbers are the levels of pino and bunyan.
        return switch (stated.group(group).toLowerCase(Locale.ROOT)) {
            case "e", "f", "panic", "fatal", "critical", "crit", "severe", "error", "fail", "50", "60" -> Level.ERROR;
            case "w", "warning", "warn", "40" -> Level.WARNING;
            default -> Level.INFO;
        };
    }

    /** Returns a text after a time, in the format of all reports. */
    public static String timed(long millis, String text) {
        return String.format(Locale.ROOT, "%6.2fs %s", millis / 1000.0, text);
    }
}
