package io.myriad.store.failpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The actions of a failpoint in gofail's term syntax, which derives from FreeBSD's fail(9): a list of terms separated
 * by {@code ->}, of which the first whose modifiers allow it is executed. {@code 3*sleep(100)->1*panic} sleeps three
 * times and then panics.
 *
 * <p>gofail accepts a percentage only with a decimal point ({@code 50.0%}); this also accepts {@code 50%}. Terms that
 * gofail accepts but ignores, such as a sleep without a duration, are rejected.
 */
final class FailpointTerms {

    private static final Pattern TERM = Pattern
            .compile("((?:\\d+\\*|\\d+(?:\\.\\d*)?%)*)(off|return|sleep|panic|print)(\\(([^()]*)\\))?");
    private static final Pattern MODIFIER = Pattern.compile("(\\d+)\\*|(\\d+(?:\\.\\d*)?)%");
    private static final Pattern VALUE = Pattern.compile("|\"[^\"]*\"|-?\\d{1,9}|true|false");
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(ns|us|µs|ms|s|m|h)");

    private final String text;
    private final List<Term> chain;
    private final DoubleSupplier random;
    private int count;

    /** The action of a term. */
    sealed interface Action {
        record Off() implements Action {}

        record Return() implements Action {}

        record Sleep(long nanos) implements Action {}

        record Panic() implements Action {}

        record Print() implements Action {}
    }

    private record Term(List<Modifier> modifiers, Action action) {}

    private sealed interface Modifier {
        /** @param p the probability in percent */
        record Probability(double p) implements Modifier {}

        final class Count implements Modifier {
            private long left;

            Count(long left) {
                this.left = left;
            }
        }
    }

    private FailpointTerms(String text, List<Term> chain, DoubleSupplier random) {
        this.text = text;
        this.chain = chain;
        this.random = random;
    }

    /** @throws IllegalArgumentException if the terms are invalid */
    static FailpointTerms parse(String text, DoubleSupplier random) {
        List<Term> chain = new ArrayList<>();
        for (String each : text.split("->", -1)) {
            Matcher term = TERM.matcher(each);
            if (!term.matches() || !VALUE.matcher(orEmpty(term.group(4))).matches()) {
                throw new IllegalArgumentException("could not parse terms: \"" + each + "\" in \"" + text + "\"");
            }
            chain.add(new Term(modifiers(term.group(1)), action(term.group(2), orEmpty(term.group(4)))));
        }
        return new FailpointTerms(text, chain, random);
    }

    private static String orEmpty(@Nullable String group) {
        return group == null ? "" : group;
    }

    private static List<Modifier> modifiers(String text) {
        List<Modifier> modifiers = new ArrayList<>();
        Matcher each = MODIFIER.matcher(text);
        while (each.find()) {
            String times = each.group(1);
            modifiers.add(times != null
                    ? new Modifier.Count(Long.parseLong(times))
                    : new Modifier.Probability(Double.parseDouble(each.group(2))));
        }
        return modifiers;
    }

    private static Action action(String name, String value) {
        return switch (name) {
            case "off" -> new Action.Off();
            case "return" -> new Action.Return();
            case "panic" -> new Action.Panic();
            case "print" -> new Action.Print();
            default -> new Action.Sleep(nanos(value));
        };
    }

    /** Parses a number of milliseconds, or a quoted Go duration. */
    private static long nanos(String value) {
        if (!value.startsWith("\"")) {
            try {
                return TimeUnit.MILLISECONDS.toNanos(Math.max(0, Integer.parseInt(value)));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("could not parse sleep(" + value + ")");
            }
        }
        Matcher part = DURATION.matcher(value).region(1, value.length() - 1);
        double nanos = 0;
        do {
            if (!part.lookingAt()) {
                throw new IllegalArgumentException("could not parse sleep(" + value + ")");
            }
            nanos += Double.parseDouble(part.group(1)) * nanosOf(part.group(2));
            part.region(part.end(), value.length() - 1);
        } while (part.regionStart() < part.regionEnd());
        return (long) nanos;
    }

    private static long nanosOf(String unit) {
        return switch (unit) {
            case "ns" -> 1;
            case "ms" -> TimeUnit.MILLISECONDS.toNanos(1);
            case "s" -> TimeUnit.SECONDS.toNanos(1);
            case "m" -> TimeUnit.MINUTES.toNanos(1);
            case "h" -> TimeUnit.HOURS.toNanos(1);
            default -> TimeUnit.MICROSECONDS.toNanos(1);
        };
    }

    /** Evaluates the terms for one hit of the failpoint; returns the action to execute, or null for none. */
    synchronized @Nullable Action next() {
        for (Term term : chain) {
            if (isAllowed(term)) {
                count++;
                return term.action;
            }
        }
        return null;
    }

    private boolean isAllowed(Term term) {
        for (Modifier each : term.modifiers) {
            boolean allowed = switch (each) {
                case Modifier.Probability probability -> random.getAsDouble() * 100 <= probability.p;
                case Modifier.Count times -> times.left-- > 0;
            };
            if (!allowed) {
                return false;
            }
        }
        return true;
    }

    /** Returns how often an action was executed. */
    synchronized int count() {
        return count;
    }

    /** Returns the original text of the terms. */
    @Override
    public String toString() {
        return text;
    }
}
