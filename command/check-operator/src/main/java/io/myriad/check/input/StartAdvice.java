package io.myriad.check.input;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import io.myriad.check.launch.CheckRequest;

/** Explains why an operator may fail outside of its pod. */
public final class StartAdvice {
    /** What the clients for Go, Python, Java, JavaScript, Rust and .NET print outside of a pod. */
    private static final Pattern NEEDS_POD = Pattern.compile("(?i)in[-_ ]?cluster|KUBERNETES_SERVICE_(HOST|PORT)"
            + "|secrets/kubernetes\\.io|Service (host/port|token file)|kubernetes\\.default\\.svc");
    private static final Pattern FAILED = Pattern.compile("the operator (exited|sent no request|did not serve)");
    private static final Pattern WEBHOOK = Pattern.compile("(?i)webhook|admission");

    private StartAdvice() {}

    /**
     * Adds advice to the description of an operator that has failed. Other errors are returned as they are.
     *
     * @param notes what the operator's process lacks, compared with its container
     */
    public static String addTo(String error, CheckRequest.Program program, JsonNode container, List<String> notes) {
        if (!FAILED.matcher(error).find()) {
            return error;
        }
        List<String> lines = new ArrayList<>(List.of(error));
        notes.forEach(note -> lines.add("Note: " + note));
        boolean namesVolume = container.path("volumeMounts").findValuesAsString("mountPath").stream()
                .filter(path -> !path.equals("/tmp"))
                .anyMatch(path -> Pattern.compile("(?<![\\w/.])" + Pattern.quote(path)).matcher(error).find());
        if (!program.inCluster() && (namesVolume || NEEDS_POD.matcher(error).find())) {
            lines.add("Hint: the operator seems to expect a pod; --in-cluster gives it the in-cluster configuration"
                    + " and its volumes.");
        }
        boolean lacksWebhooks = error.contains("did not serve");
        if (!program.deploymentArgs() && container.path("args").valueStream()
                .anyMatch(argument -> !lacksWebhooks || WEBHOOK.matcher(argument.stringValue("")).find())) {
            lines.add("Hint: its container has arguments, which --deployment-args adds.");
        }
        return String.join("\n", lines);
    }
}
