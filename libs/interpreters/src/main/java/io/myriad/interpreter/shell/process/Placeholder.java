package io.myriad.interpreter.shell.process;

/**
 * Stand-ins for values that a prediction does not have. They are Unicode noncharacters, which pass through variables,
 * pipes and files like any text, and matter only when a command makes a decision on them.
 */
public final class Placeholder {
    /** A value that is not simulated, such as the output of an unknown program. */
    public static final String UNKNOWN = "\uFDD0";
    /** A value that differs between the pods that share a prediction, such as the hostname. */
    public static final String PER_POD = "\uFDD1";

    private Placeholder() {}

    /** Returns the placeholder that a text contains, or empty. */
    public static String in(String text) {
        return text.contains(PER_POD) ? PER_POD : text.contains(UNKNOWN) ? UNKNOWN : "";
    }

    /** Removes the placeholders from a text that a user will see. */
    public static String strip(String text) {
        return text.replace(UNKNOWN, "").replace(PER_POD, "");
    }
}
