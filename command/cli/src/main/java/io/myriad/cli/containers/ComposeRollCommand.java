package io.myriad.cli.containers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.Base64;
import java.util.List;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Arguments;
import io.myriad.cli.installation.ActuatorResponse;
import io.myriad.cli.installation.ComposeReplicas;
import io.myriad.local.client.Management;
import io.myriad.local.cluster.Component;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.rolling.Replicas;
import io.myriad.local.rolling.RollingRestart;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.repeated;
import static io.myriad.cli.command.CommandSpecs.waiting;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * {@code compose-roll}: the rolling restart of {@code docker/rolling-update}, which runs this command in a container and
 * lends it Docker. Each line of the standard output is a request, such as {@code replace store-1}. The script answers
 * each with one line: its exit code, and its output in base64.
 */
public final class ComposeRollCommand implements Replicas {
    private static final String REPLICA = "--replica";
    private static final String REPLACE = "--replace";

    private final List<Component> replicas;
    private final BufferedReader answers;
    private final PrintStream requests;
    private String replaced = "";

    ComposeRollCommand(List<String> services, BufferedReader answers, PrintStream requests) {
        this.replicas = ComposeReplicas.of(services);
        this.answers = answers;
        this.requests = requests;
    }

    public static CommandSpec spec() {
        return command(ComposeRollCommand::run, "Decide the order of docker/rolling-update.")
                .addOption(repeated(REPLICA, "SERVICE", "a service that should be running"))
                .addOption(repeated(REPLACE, "SERVICE", "a service to replace")).addOption(waiting());
    }

    private static void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        List<String> wanted = arguments.matchedOptionValue(REPLACE, List.of());
        ComposeRollCommand script = new ComposeRollCommand(arguments.matchedOptionValue(REPLICA, List.of()),
                new BufferedReader(new InputStreamReader(System.in, UTF_8)), session.terminal().out());
        new RollingRestart(script, session.terminal(), Arguments.waitLimit(arguments))
                .run(script.all().stream().filter(replica -> wanted.contains(replica.name())).toList(), _ -> {});
    }

    private byte[] ask(String request) throws IOException {
        requests.println(request);
        requests.flush();
        String answer = answers.readLine();
        if (answer == null) {
            throw new UserError("docker/rolling-update has ended");
        }
        byte[] output = Base64.getMimeDecoder().decode(answer.substring(answer.indexOf(' ') + 1));
        if (!answer.startsWith("0 ")) {
            throw new IOException("Docker's command for '" + request + "' has exited with code "
                    + answer.substring(0, Math.max(0, answer.indexOf(' '))) + "; see 'docker compose ps'");
        }
        return output;
    }

    @Override
    public List<Component> all() {
        return replicas;
    }

    @Override
    public Management.Health health(Component replica) throws InterruptedException {
        return ActuatorResponse
                .health(() -> ActuatorResponse.body(ask("actuator " + replica.name() + " health/readiness")));
    }

    @Override
    public byte[] info(Component replica) throws IOException {
        return ActuatorResponse.body(ask("actuator " + replica.name() + " info"));
    }

    @Override
    public String title(Component replica, boolean leads) {
        return "Updating " + replica.name() + (leads ? " (leader)" : "");
    }

    @Override
    public void restart(Component replica) {
        try {
            replaced = new String(ask("replace " + replica.name()), UTF_8).strip();
        } catch (IOException e) {
            throw new UserError(replica.name() + " did not start", e);
        }
    }

    @Override
    public void failOnExit() throws IOException {
        if (!replaced.isEmpty() && !new String(ask("state " + replaced), UTF_8).strip().equals("running 0")) {
            throw new UserError(replaced + " has exited" + logTail(replaced));
        }
    }

    @Override
    public String logTail(Component replica) throws IOException {
        return logTail(replica.name());
    }

    private String logTail(String service) throws IOException {
        return "\nLast lines of its log:\n" + new String(ask("log " + service), UTF_8).strip();
    }

    @Override
    public String remedy() {
        return "Repair it, and run this again. To replace a service regardless of the others:"
                + " docker compose up --detach --no-deps --force-recreate SERVICE";
    }
}
