package io.myriad.throwaway;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The user's {@code helm}. It can reach no cluster but the one of a kubeconfig, and writes only to a scratch directory.
 *
 * @param environment the user's variables
 */
public record Helm(Map<String, String> environment, Path scratch, Path kubeconfig) {
    /** The variables that name a cluster, a namespace or a storage of releases, or that change the output. */
    private static final Pattern WITHHELD = Pattern
            .compile("HELM_(KUBE.*|DRIVER.*|NAMESPACE|DEBUG)|KUBERNETES_.*|POD_NAMESPACE");
    /** Exceeds the rate of Helm's requests, so that its client does not throttle them. */
    private static final String REQUESTS_PER_SECOND = "10000";

    /** Returns a Helm that has no cluster. */
    public static Helm offline(Map<String, String> environment, Path scratch) {
        return new Helm(environment, scratch, Path.of("/dev/null"));
    }

    /** Returns this Helm with another cluster. */
    public Helm on(Path otherKubeconfig) {
        return new Helm(environment, scratch, otherKubeconfig);
    }

    /** Starts Helm with these arguments. */
    public Invocation start(List<String> arguments) throws IOException {
        ProcessBuilder program = new ProcessBuilder(Stream.concat(Stream.of("helm"), arguments.stream()).toList());
        Map<String, String> variables = program.environment();
        variables.clear();
        variables.putAll(environment);
        variables.keySet().removeIf(WITHHELD.asMatchPredicate());
        variables.put("KUBECONFIG", kubeconfig.toAbsolutePath().toString());
        Stream.of("KUBECACHEDIR", "HELM_CACHE_HOME", "HELM_REPOSITORY_CACHE", "HELM_CONTENT_CACHE")
                .forEach(name -> variables.put(name, scratch.toAbsolutePath().resolve(name).toString()));
        Stream.of("HELM_QPS", "HELM_BURST_LIMIT").forEach(name -> variables.put(name, REQUESTS_PER_SECOND));
        return new Invocation(program, scratch, "the input has a chart");
    }

    /**
     * Runs Helm, and returns its output.
     *
     * @param failure the start of the error message if it fails
     */
    public String run(String failure, List<String> arguments) throws IOException, InterruptedException {
        try (Invocation helm = start(arguments)) {
            return helm.result(failure);
        }
    }

    /** Whether this is Helm 4 or later, which applies objects on the server side by default. */
    public boolean appliesOnServer() throws IOException, InterruptedException {
        return !run("helm has no version", List.of("version", "--short")).startsWith("v3");
    }
}
