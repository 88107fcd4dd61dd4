package io.myriad.api.regex;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

import com.google.re2j.Matcher;

/** Matches patterns for one request, and charges the compilation of each pattern once. Not thread-safe. */
public final class RegexSession {
    /** Steps charged for a rejected pattern, because RE2J may have parsed most of it. */
    private static final long STEPS_OF_REJECTED_PATTERN = 10_000_000;

    private final Map<String, Regex> compiled = new HashMap<>();
    private final Map<String, IllegalArgumentException> rejected = new HashMap<>();
    private final LongConsumer work;

    /** @param work receives the steps of compiling and matching, and stops them by throwing */
    public RegexSession(LongConsumer work) {
        this.work = work;
    }

    /**
     * Creates a matcher.
     *
     * @throws IllegalArgumentException with Go's message if the pattern is malformed or exceeds a limit
     */
    public Matcher matcher(String pattern, String text) {
        return compiled.computeIfAbsent(pattern, this::compile).matcher(text, work);
    }

    private Regex compile(String pattern) {
        IllegalArgumentException known = rejected.get(pattern);
        if (known != null) {
            throw known;
        }
        try {
            Regex regex = Regex.compile(pattern);
            work.accept(regex.compileSteps());
            return regex;
        } catch (IllegalArgumentException e) {
            rejected.put(pattern, e);
            work.accept(STEPS_OF_REJECTED_PATTERN);
            throw e;
        }
    }
}
