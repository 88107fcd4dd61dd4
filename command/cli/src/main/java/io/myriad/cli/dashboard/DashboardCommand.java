package io.myriad.cli.dashboard;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Json;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.outputOption;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code dashboard}: opens the page, and runs its service until it is interrupted or its cluster is deleted. */
public final class DashboardCommand implements Action {
    private static final String CONTEXT = "--context";
    private static final String PORT = "--port";
    private static final String ACTIONS = "--actions";
    private static final String NO_BROWSER = "--no-browser";

    public static CommandSpec spec() {
        return named(command(new DashboardCommand(),
                "Show a cluster live in the browser. If its dashboard is running, print a new link to it."))
                .addOption(OptionSpec.builder(Arguments.KUBECONFIG).type(Path.class).paramLabel("FILE")
                        .description("show any Kubernetes cluster: the current context of this file").build())
                .addOption(text(CONTEXT, "NAME", "show any Kubernetes cluster: this kubeconfig context"))
                .addOption(OptionSpec.builder(PORT).type(int.class).paramLabel("PORT")
                        .description("port on the loopback address (" + DashboardProcess.DEFAULT_PORT
                                + ", or else a free one)")
                        .build())
                .addOption(flag(ACTIONS, "let the page fail and recover simulated nodes, and scale pools"))
                .addOption(flag(NO_BROWSER, "only print the one-time link")).addOption(outputOption());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        DashboardTarget target = target(arguments, session);
        try (DashboardProcess dashboard = new DashboardProcess(target.directory())) {
            if (!dashboard.tryLock()) {
                if (arguments.hasMatchedOption(PORT) || arguments.hasMatchedOption(ACTIONS)) {
                    throw new UserError("the dashboard of this cluster is already running; stop it to change " + PORT
                            + " or " + ACTIONS + ", or omit them to get a link");
                }
                show(dashboard.awaitLink(), arguments, session);
                return;
            }
            dashboard.start(session.java().get(), target.flags(Arguments.isSet(arguments, ACTIONS)),
                    arguments.matchedOptionValue(PORT, DashboardProcess.defaultPort()), target.mayPrompt());
            Progress progress = target.mayPrompt() ? session.progress().withoutAnimation() : session.progress();
            show(progress.step("Starting the dashboard", _ -> dashboard.awaitLink()), arguments, session);
            session.progress()
                    .line("The link works once; run this command again for another one. Press Ctrl-C to stop.");
            dashboard.awaitDeletion();
        }
        String deleted = target instanceof DashboardTarget.Local local
                ? "cluster '" + local.cluster().name() + "'"
                : target.directory().toString();
        session.progress().line("The dashboard has stopped, because " + deleted + " was deleted.");
    }

    private static DashboardTarget target(ParseResult arguments, Session session) throws IOException {
        Arguments.refuseBoth(Arguments.KUBECONFIG, Arguments.NAME, arguments);
        Optional<Cluster> local = arguments.hasMatchedOption(Arguments.KUBECONFIG)
                ? Optional.empty()
                : Arguments.localUnless(CONTEXT, arguments, session);
        return local.isPresent()
                ? new DashboardTarget.Local(local.get(), session.clusters().home())
                : DashboardTarget.Context.find(Arguments.kubeconfigs(arguments, session),
                        arguments.matchedOptionValue(CONTEXT, ""), session.clusters().dashboards());
    }

    private static void show(String link, ParseResult arguments, Session session) throws IOException {
        session.terminal().out().println(switch (Arguments.output(arguments)) {
            case json -> Json.of(Map.of("url", link));
            case text -> link;
        });
        Optional<Path> browser = Arguments.isSet(arguments, NO_BROWSER) ? Optional.empty() : browser(session);
        if (browser.isPresent()) {
            new ProcessBuilder(browser.get().toString(), link).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        }
    }

    /** Without a display, xdg-open would start a text browser. */
    private static Optional<Path> browser(Session session) {
        String chosen = session.environment().getOrDefault("BROWSER", "");
        if (!chosen.isEmpty()) {
            return chosen.contains("/")
                    ? Optional.of(Path.of(chosen)).filter(Files::isExecutable)
                    : session.findOnPath(chosen);
        }
        if (System.getProperty("os.name").startsWith("Mac")) {
            return session.findOnPath("open");
        }
        return session.findOnPath("xdg-open")
                .filter(_ -> Stream.of("DISPLAY", "WAYLAND_DISPLAY").anyMatch(session.environment()::containsKey));
    }
}
