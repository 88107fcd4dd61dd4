package io.myriad.hollow.shell;

/**
 * Stand-ins for values that a prediction does not have. They are Unicode noncharacters, which pass through variables,
 * pipes and files like any text, and matter only when a command makes a decision on them.
 */
final class Placeholder {
    /** A value that is not simulated, such as the output of an unknown program. */
    static final String UNKNOWN = "\uFDD0";
    /** A value that differs between the pods that share a prediction, such as the hostname. */
    static final String PER_POD = "\uFDD1";

    private Placeholder() {}

    /** Returns the placeholder that a text contains, or empty. */
    static String in(String text) {
        return text.contains(PER_POD) ? PER_POD : text.contains(UNKNOWN) ? UNKNOWN : "";
    }

    /** Removes the placeholders from a text that a user will see. */
    static String strip(String text) {
        return text.replace(UNKNOWN, "").replace(PER_POD, "");
    }
}
