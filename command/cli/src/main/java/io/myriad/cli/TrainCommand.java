package io.myriad.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.positional;

/**
 * {@code train DIR}, used only by {@code dist/build.sh}: the training run for the JVM's ahead-of-time cache. It takes a
 * temporary cluster through its whole lifecycle, in JVMs that record loaded classes and method profiles and write the
 * cache on exit. Only code that runs here starts fast later and is known to the C2 compiler, so the cluster is just
 * large enough to use C2, and runs enough pods to reveal the hot methods.
 */
final class TrainCommand implements Action {
    private static final String NAME = "training";
    /** The JVM writes the cache on exit, which takes long on a slow machine. */
    private static final Duration CACHE_LIMIT = Duration.ofMinutes(5);
    private static final Duration PODS_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    /** Overrides the number of training pods, for tests that need no warm profiles. */
    private static final String PODS_VARIABLE = "MYRIAD_TRAINING_PODS";
    private static final String PODS = "1000";
    /** The Deployments of the training: one of minimal pods, and an application with large pods. */
    private static final List<String> WORKLOADS = List.of("training-deployment.json", "training-application.json");
    private static final int NODES = JavaCommand.SMALL_CLUSTER_NODES + 1;

    static CommandSpec spec() {
        return command(new TrainCommand(), "Run a cluster through its lifecycle while the JVM records its AOT cache.")
                .addPositional(positional("DIR", "the output directory"));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Path directory = Path.of(Arguments.argument(arguments)).toAbsolutePath();
        Terminal silent = new Terminal(new PrintStream(OutputStream.nullOutputStream()), session.terminal().err(),
                false, false);
        Session training = session.isolatedIn(directory, silent);
        require(Myriad.run(training, "create", "cluster", "--name", NAME, "--nodes", Integer.toString(NODES),
                "--zones", "3"));
        ClusterState state = training.clusters().load(NAME);
        try (ApiClient client = AdminClients.of(state.cluster())) {
            runPods(client, Integer.parseInt(session.environment().getOrDefault(PODS_VARIABLE, PODS)));
            require(Myriad.run(training, "get", "clusters"));
            require(Myriad.run(training, "status", "--name", NAME));
            require(Myriad.run(training, "logs", "apiserver", "--name", NAME));
        } finally {
            new Lifecycle(training, state).stop(CACHE_LIMIT);
            require(Myriad.run(training, "delete", "cluster", "--name", NAME));
        }
    }

    /** Runs a typical workload through every service. If the pods do not start in time, the cache is still written. */
    private static void runPods(ApiClient client, int pods) throws IOException, InterruptedException {
        create(client, "/api/v1/namespaces/default/services", resource("training-service.json"));
        create(client, "/apis/policy/v1/namespaces/default/poddisruptionbudgets", resource("training-budget.json"));
        int replicas = Math.ceilDiv(pods, WORKLOADS.size());
        for (String workload : WORKLOADS) {
            ObjectNode deployment = resource(workload);
            deployment.withObjectProperty("spec").put("replicas", replicas);
            create(client, DEPLOYMENTS, deployment);
        }
        long deadlineNanos = System.nanoTime() + PODS_LIMIT.toNanos();
        while (client.send(ApiRequest.of("GET", DEPLOYMENTS)).tree().path("items").valueStream()
                .anyMatch(deployment -> deployment.path("status").path("readyReplicas").asInt(0) < replicas)
                && System.nanoTime() < deadlineNanos) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static ObjectNode resource(String name) throws IOException {
        try (InputStream in = TrainCommand.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is not on the class path");
            }
            return JsonReader.read(in.readAllBytes(), null).object();
        }
    }

    private static void create(ApiClient client, String path, ObjectNode object) {
        client.send(ApiRequest.of("POST", path).withBody(ApiRequest.JSON, JsonWriter.write(object)));
    }

    private static void require(int exitCode) {
        if (exitCode != 0) {
            throw new UserError("the training run failed");
        }
    }
}
