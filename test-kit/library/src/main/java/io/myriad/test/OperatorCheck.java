package io.myriad.test;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Looks for common bugs in an operator, as {@code myriad check operator} does. The operator runs as a child process,
 * against a cluster of its own.
 *
 * <pre>{@code
 * OperatorCheck.ofMainClass(ShopOperator.class).manifests("k8s").samples("classpath:shop.yaml").run().assertSafe();
 * }</pre>
 *
 * <p>Methods that take several values add to those of earlier calls.
 */
public final class OperatorCheck {
    /** The program replaces it with the name of a check or fault. */
    private static final String NAME = "\0";
    private static final String ERROR = "1";

    private Request request;

    /** The answer of one check, or of all. */
    public enum Verdict {
        /** Nothing was found, and nothing is unknown. */
        SAFE,
        /** Nothing was found, but the operator could not do all of its work, or a deviation did not repeat. */
        INCONCLUSIVE,
        /** A bug was seen in two runs. */
        PROBLEMS
    }

    /**
     * The outcome.
     *
     * @param checks the verdict of each check that was run, by its name
     * @param report the findings as text, each with its requests and the call that replays it
     * @param rbac the manifests of roles with the permissions that the operator used
     */
    public record Result(Map<String, Verdict> checks, String report, String rbac) {
        /** Returns the worst verdict. */
        public Verdict verdict() {
            return Collections.max(checks.values());
        }

        /** Throws an AssertionError with the report unless all checks are safe. */
        public void assertSafe() {
            if (verdict() != Verdict.SAFE) {
                throw new AssertionError(report);
            }
        }
    }

    private OperatorCheck(List<String> command) {
        request = new Request("check").with("command", command)
                .with("directory", Path.of("").toAbsolutePath().toString())
                .with("replayCheck", ".only(\"" + NAME + "\")").with("replayFault", ".replay(\"" + NAME + "\")");
        System.getenv().forEach(this::environment);
    }

    /** Checks a class with a main method, which runs with the Java runtime and the class path of this test. */
    public static OperatorCheck ofMainClass(Class<?> mainClass, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home", ""), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path", ""), mainClass.getName()));
        command.addAll(List.of(arguments));
        return new OperatorCheck(command);
    }

    /** Checks any program that reads the variable {@code KUBECONFIG}. */
    public static OperatorCheck ofCommand(String program, String... arguments) {
        return new OperatorCheck(Stream.concat(Stream.of(program), Stream.of(arguments)).toList());
    }

    /** Adds the operator's CRDs, roles and Deployment: files or directories, by path or with {@code classpath:}. */
    public OperatorCheck manifests(String... locations) {
        return with("manifests", Locations.resolve(locations));
    }

    /** Adds files with values for a chart among the manifests, by path or with {@code classpath:}. */
    public OperatorCheck values(String... locations) {
        return with("values", Locations.resolve(locations));
    }

    /** Sets a value of a chart among the manifests, as Helm's {@code --set} does. */
    public OperatorCheck set(String key, String value) {
        return with("set", List.of(key + "=" + value));
    }

    /** Names the release of a chart among the manifests, which is otherwise named like the chart. */
    public OperatorCheck release(String name) {
        return with("release", List.of(name));
    }

    /** Appends the arguments of the operator's container to its command, except flags that the command has. */
    public OperatorCheck deploymentArgs() {
        return with("deploymentArgs", List.of("true"));
    }

    /** Gives the operator the in-cluster configuration and the volumes of its container. Needs Linux and bubblewrap. */
    public OperatorCheck inCluster() {
        return with("inCluster", List.of("true"));
    }

    /** Adds objects for the operator. A later document for the same object is a revision. */
    public OperatorCheck samples(String... locations) {
        return with("samples", Locations.resolve(locations));
    }

    /**
     * Runs only these checks: {@code settles}, {@code permissions}, {@code cleans-up}, {@code scales},
     * {@code survives-crashes} or {@code survives-stale-cache}.
     */
    public OperatorCheck only(String... checks) {
        return with("only", List.of(checks));
    }

    /** Leaves out these checks. */
    public OperatorCheck skip(String... checks) {
        return with("skip", List.of(checks));
    }

    /** Accepts unknowns as the report names them, such as {@code servers=example.com}, or all of a kind. */
    public OperatorCheck assume(String... unknowns) {
        return with("assume", List.of(unknowns));
    }

    /** Injects only one fault from a report, such as {@code crash:3}, and runs no other check. */
    public OperatorCheck replay(String fault) {
        return with("replay", List.of(fault));
    }

    /** Sets a variable of the operator's process, which otherwise inherits those of this test. */
    public OperatorCheck environment(String name, String value) {
        return with("environment", List.of(name + "=" + value));
    }

    /** Names the operator's ServiceAccount, if the manifests bind several. */
    public OperatorCheck serviceAccount(String name) {
        return with("serviceAccount", List.of(name));
    }

    /** Sets the namespace of objects that name none; {@code default} otherwise. */
    public OperatorCheck namespace(String name) {
        return with("namespace", List.of(name));
    }

    /** Selects the version of Kubernetes; see {@link MyriadCluster.Builder#kubernetesVersion}. */
    public OperatorCheck kubernetesVersion(String version) {
        return with("kubernetesVersion", List.of(version));
    }

    /** Sets the port of the operator's webhook server, if it is not the target port of its Service. */
    public OperatorCheck webhookPort(int port) {
        return with("webhookPort", List.of(Integer.toString(port)));
    }

    /** Sets the time without writes that ends a step; 15 seconds otherwise. */
    public OperatorCheck quietPeriod(Duration period) {
        return with("quietPeriod", List.of(period.toString()));
    }

    /** Sets the time limit of the operator's start and of each step, and the wait for a retry; a minute otherwise. */
    public OperatorCheck stepLimit(Duration limit) {
        return with("wait", List.of(limit.toString()));
    }

    /** Sets the most faults that each of the last two checks injects; 60 otherwise. */
    public OperatorCheck maxFaults(int count) {
        return with("maxFaults", List.of(Integer.toString(count)));
    }

    private OperatorCheck with(String name, List<String> values) {
        request = request.with(name, values);
        return this;
    }

    /**
     * Runs the checks, which takes minutes. Their progress goes to the standard error.
     *
     * @throws MyriadException if the input is invalid, or the operator exits or sends no request
     */
    public Result run() {
        Map<String, List<String>> response = CheckProcess.run(request);
        Function<String, String> text = name -> String.join("", response.getOrDefault(name, List.of()));
        if (text.apply("exitCode").equals(ERROR)) {
            throw new MyriadException(text.apply("output"));
        }
        Map<String, Verdict> checks = new LinkedHashMap<>();
        response.getOrDefault("verdicts", List.of()).stream().map(pair -> pair.split("=", 2))
                .forEach(pair -> checks.put(pair[0], Verdict.valueOf(pair[1].toUpperCase(Locale.ROOT))));
        return new Result(Collections.unmodifiableMap(checks), text.apply("output"), text.apply("rbac"));
    }
}
