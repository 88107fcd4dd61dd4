package io.myriad.check.launch;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

/**
 * What to check, as a file in the cluster's directory. A text that was not given is empty.
 *
 * @param manifests the URLs of the operator's manifests
 * @param samples the URLs of the samples and their revisions
 * @param namespace the namespace of objects that name none
 * @param version the version of Kubernetes
 * @param webhookPort the port of the operator's webhook server, or 0 for the one in the manifests
 * @param replay the only fault to inject
 * @param accept the file of accepted findings
 * @param saveRuns the directory for the log and the requests of each run
 * @param output {@code text}, {@code json} or {@code junit}
 */
public record CheckRequest(List<String> manifests, Release release, List<String> samples, Program program,
        String serviceAccount,
        String namespace, KubernetesVersion version, int webhookPort, Set<Check> checks, String replay, Limits limits,
        Assumptions assumptions, String accept, String saveRuns,
        String output,
        ReplayCommands replayCommands) {
    public static final String DEFAULT_NAMESPACE = "default";

    /** How the caller repeats one check, and one fault. Each has {@link #NAME} in the place of the name. */
    public record ReplayCommands(String check, String fault) {
        public static final String NAME = "\0";

        /** Returns these commands with each value of a chart passed through a function that masks Secrets. */
        public ReplayCommands masking(Release release, UnaryOperator<String> mask) {
            ReplayCommands masked = this;
            for (String value : release.set) {
                String quoted = value.replace("'", "'\\''");
                String shown = mask.apply(value).replace("'", "'\\''");
                masked = new ReplayCommands(masked.check.replace(quoted, shown), masked.fault.replace(quoted, shown));
            }
            return masked;
        }
    }

    /**
     * The operator's process.
     *
     * @param environment the caller's variables, each as {@code NAME=VALUE}
     * @param deploymentArgs whether it also gets the arguments of its container
     * @param inCluster whether it gets the in-cluster configuration and the volumes of its container
     */
    public record Program(List<String> command, Path directory, List<String> environment, boolean deploymentArgs,
            boolean inCluster) {}

    /**
     * How the charts among the manifests are rendered.
     *
     * @param name empty for that of the chart
     * @param values the URLs of files with values
     * @param set values as {@code KEY=VALUE}
     */
    public record Release(String name, List<String> values, List<String> set) {
        public static final Release DEFAULT = new Release("", List.of(), List.of());
    }

    /**
     * How long to wait, and how much to try.
     *
     * @param quietPeriod the time without writes after which a step has settled
     * @param step the time after which an operator that still writes has not settled
     * @param faults the largest number of faults that each check injects
     */
    public record Limits(Duration quietPeriod, Duration step, int faults) {
        public static final Limits DEFAULT = new Limits(Duration.ofSeconds(15), Duration.ofMinutes(1), 60);

        public Limits {
            if (quietPeriod.toSeconds() < 1 || step.compareTo(quietPeriod) < 0 || faults < 1) {
                throw new UserError("the quiet period must be at least 1s and at most the time limit of a step ("
                        + step.toSeconds() + "s), and the number of faults positive");
            }
        }
    }

    public static CheckRequest read(ClusterDirectory cluster) throws IOException {
        Form form = Form.read(file(cluster));
        Limits defaults = Limits.DEFAULT;
        return new CheckRequest(form.all("manifests"),
                new Release(form.text("release", ""), form.all("values"), form.all("set")), form.all("samples"),
                new Program(form.all("command"), Path.of(form.text("directory", "")), form.all("environment"),
                        Boolean.parseBoolean(form.text("deploymentArgs", "")),
                        Boolean.parseBoolean(form.text("inCluster", ""))),
                form.text("serviceAccount", ""), form.text("namespace", DEFAULT_NAMESPACE),
                Setting.version(form.text("kubernetesVersion", ""), "kubernetesVersion")
                        .orElse(KubernetesVersion.LATEST),
                Integer.parseInt(form.text("webhookPort", "0")),
                Check.select(form.all("only"), form.all("skip")), form.text("replay", ""),
                new Limits(Duration.parse(form.text("quietPeriod", defaults.quietPeriod.toString())),
                        Duration.parse(form.text("wait", defaults.step.toString())),
                        Integer.parseInt(form.text("maxFaults", Integer.toString(defaults.faults)))),
                new Assumptions(form.all("assume")), form.text("accept", ""), form.text("saveRuns", ""),
                form.text("output", "text"),
                new ReplayCommands(form.text("replayCheck", ""), form.text("replayFault", "")));
    }

    public void write(ClusterDirectory cluster) throws IOException {
        new Form().withAll("manifests", manifests).withAll("samples", samples).withAll("command", program.command)
                .with("directory", program.directory).withAll("environment", program.environment)
                .with("deploymentArgs", program.deploymentArgs).with("inCluster", program.inCluster)
                .with("release", release.name).withAll("values", release.values).withAll("set", release.set)
                .with("serviceAccount", serviceAccount).with("namespace", namespace).with("kubernetesVersion", version)
                .with("webhookPort", webhookPort)
                .withAll("only", checks.stream().map(Check::text).toList()).with("replay", replay)
                .with("quietPeriod", limits.quietPeriod).with("wait", limits.step).with("maxFaults", limits.faults)
                .withAll("assume", assumptions.values()).with("accept", accept).with("saveRuns", saveRuns)
                .with("output", output)
                .with("replayCheck", replayCommands.check)
                .with("replayFault", replayCommands.fault).write(file(cluster));
    }

    private static Path file(ClusterDirectory cluster) {
        return cluster.root().resolve("request");
    }
}
