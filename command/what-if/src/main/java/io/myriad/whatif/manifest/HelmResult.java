package io.myriad.whatif.manifest;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The end of one run of Helm.
 *
 * @param failure its error message; empty if it had none
 * @param incomplete whether some objects of the chart were not tried
 * @param warnings those of the API server
 */
public record HelmResult(String failure, boolean incomplete, List<String> warnings) {
    /** A success, or a deployment without Helm. */
    public static final HelmResult NONE = new HelmResult("", false, List.of());

    private static final Pattern WARNING = Pattern.compile("(?:warnings\\.go:\\d+] |Warning: )+(.*)");
    /** The structured log of client-go quotes each message. */
    private static final Pattern QUOTED = Pattern.compile("(?:msg=|] )\"(Warning: .*)\"");

    /** Whether the release exists, so that it can be upgraded. */
    public boolean succeeded() {
        return failure.isEmpty() && !incomplete;
    }

    /** Returns the API server's warnings among the lines of Helm's log. */
    public static List<String> warnings(List<String> log) {
        return log.stream().map(line -> {
            Matcher quoted = QUOTED.matcher(line);
            return WARNING.matcher(quoted.find() ? quoted.group(1).replace("\\\"", "\"") : line);
        }).filter(Matcher::find).map(warning -> warning.group(1)).distinct().toList();
    }
}
