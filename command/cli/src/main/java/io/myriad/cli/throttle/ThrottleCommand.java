package io.myriad.cli.throttle;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.StatusException;
import io.myriad.api.value.Quantity;
import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.TransportException;
import io.myriad.files.ControlCharacters;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.model.flow.Throttle;
import io.myriad.terminal.Json;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.outputOption;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code throttle}: limits or blocks a user on all API servers. */
public final class ThrottleCommand {
    private static final String CPU = "--cpu";
    private static final String BLOCK = "--block";
    private static final String UNDO = "--undo";
    private static final String DEFAULT_CPU = "50m";

    private ThrottleCommand() {}

    public static CommandSpec spec() {
        return InstallationOptions
                .addTo(command(ThrottleCommand::run, "Limit or block the requests and watches of a user on all API"
                        + " servers. Without a user, list the throttles."))
                .addPositional(PositionalParamSpec.builder().paramLabel("USER").type(String.class).index("0")
                        .arity("0..1").description("the user's name, as 'myriad top clients' shows it").build())
                .addOption(text(CPU, "CORES", "the CPU time that each API server spends on the user (" + DEFAULT_CPU
                        + ")"))
                .addOption(flag(BLOCK, "reject all requests of the user"))
                .addOption(flag(UNDO, "remove the user's throttle")).addOption(outputOption());
    }

    private static void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Optional<String> user = Optional.ofNullable(arguments.matchedPositionalValue(0, null));
        List<String> actions = Stream.of(CPU, BLOCK, UNDO).filter(arguments::hasMatchedOption).toList();
        if (actions.size() > 1) {
            throw new UserError(String.join(" and ", actions) + " are mutually exclusive");
        }
        if (user.isEmpty() && !actions.isEmpty()) {
            throw new UserError(actions.getFirst() + " needs a user; 'myriad top clients' shows the costliest ones");
        }
        Optional<Throttle> wanted = user.filter(_ -> !actions.contains(UNDO)).map(name -> throttle(name, arguments));
        try (Installation installation = InstallationOptions.open(arguments, session);
                ScratchDirectory scratch = ScratchDirectory.create();
                ApiClient client = installation.client(installation.pki(scratch.directory("pki")))) {
            requireFlowControl(installation);
            Throttles throttles = new Throttles(client);
            wanted.ifPresentOrElse(throttles::set, () -> user.ifPresent(throttles::remove));
            print(throttles.list(), arguments, session);
        } catch (StatusException | TransportException e) {
            throw new UserError("the API servers have not confirmed the request: " + e.getMessage()
                    + "; repeat the command", e);
        }
    }

    private static Throttle throttle(String user, ParseResult arguments) {
        Throttles.requireThrottleable(user);
        String cpu = arguments.matchedOptionValue(CPU, DEFAULT_CPU);
        try {
            return new Throttle(user, Arguments.isSet(arguments, BLOCK) ? Quantity.ZERO : Throttle.parse(cpu));
        } catch (IllegalArgumentException e) {
            throw new UserError(CPU + ": '" + cpu + "' is not a number of cores, such as 0.5 or 100m", e);
        }
    }

    private static void requireFlowControl(Installation installation) {
        for (Installation.Instance server : installation.instances(ServiceKind.APISERVER)) {
            if (server.flag("enable-priority-and-fairness").filter("false"::equals).isPresent()) {
                throw new UserError(server.name() + " has --enable-priority-and-fairness=false, and would ignore a"
                        + " throttle; remove that flag");
            }
        }
    }

    private static void print(List<Throttle> throttles, ParseResult arguments, Session session) {
        var out = session.terminal().out();
        if (Arguments.output(arguments) == Arguments.OutputFormat.json) {
            out.println(Json.of(Map.of("throttles", throttles.stream()
                    .map(throttle -> Map.of("user", throttle.user(), "cpu", throttle.cpu().canonical())).toList())));
        } else if (throttles.isEmpty()) {
            out.println("No user is throttled.");
        } else {
            throttles.forEach(throttle -> out.println(
                    ControlCharacters.escape(throttle.user()) + " is " + Throttle.describe(throttle.cpu()) + "."));
        }
    }
}
