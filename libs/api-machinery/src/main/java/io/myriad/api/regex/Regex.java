package io.myriad.api.regex;

import java.util.function.LongConsumer;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

import io.myriad.api.cache.Caches;

/**
 * A regular expression that a user supplied. RE2J has no limits of its own, so every such pattern is compiled here: its
 * size is checked before it is compiled, and matching reports its work to the caller. Immutable and thread-safe.
 *
 * <p>
 * Work is counted in steps. A step is one instruction applied to one character, about 10 ns.
 */
public final class Regex {
    /** The total {@link PatternSize#weight} of cached patterns, about 16 MiB. */
    private static final long MAX_CACHED_WEIGHT = 400_000;
    private static final int COMPILE_STEPS_PER_WEIGHT = 100;
    /** RE2J reads each character once to match it and twice as context. */
    private static final int READS_PER_CHARACTER = 3;

    private static final Cache<String, Regex> CACHE = Caches.withMaximumWeight(MAX_CACHED_WEIGHT,
            (text, regex) -> Math.toIntExact(regex.weight));

    private final Pattern pattern;
    private final long weight;

    private Regex(Pattern pattern, long weight) {
        this.pattern = pattern;
        this.weight = weight;
    }

    /**
     * Compiles a pattern, or returns it from a bounded cache. The result can take 4 MiB, so keep the text instead where
     * users control the number of patterns.
     *
     * @throws IllegalArgumentException with Go's message if the pattern is malformed or exceeds a limit
     */
    public static Regex compile(String text) {
        return CACHE.get(text, Regex::compileWithinLimits);
    }

    private static Regex compileWithinLimits(String text) {
        long weight = PatternSize.weight(text);
        try {
            return new Regex(Pattern.compile(text), weight);
        } catch (PatternSyntaxException e) {
            throw PatternSize.error(e.getDescription(), e.getPattern());
        } catch (StackOverflowError e) {
            // RE2J recurses once for each element of a prefix that alternatives share.
            throw PatternSize.error(PatternSize.TOO_DEEP, text);
        }
    }

    /** The work of compiling this pattern, whether or not it came from the cache. */
    public long compileSteps() {
        return weight * COMPILE_STEPS_PER_WEIGHT;
    }

    /**
     * Creates a matcher.
     *
     * @param work receives the steps before they are taken, and stops the matcher by throwing
     */
    public Matcher matcher(String text, LongConsumer work) {
        return pattern.matcher(new MeteredText(text, pattern.programSize() / READS_PER_CHARACTER + 1, work));
    }

    private record MeteredText(String text, long stepsPerRead, LongConsumer work) implements CharSequence {
        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            work.accept(stepsPerRead);
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
