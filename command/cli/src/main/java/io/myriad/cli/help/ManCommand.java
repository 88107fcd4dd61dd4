package io.myriad.cli.help;

import java.util.stream.Collectors;
import java.util.stream.Stream;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Version;
import io.myriad.local.lifecycle.Session;

import static io.myriad.cli.command.CommandSpecs.command;

/** {@code man}, used for the packages: prints the help of all commands as one manual page in roff. */
public final class ManCommand implements Action {
    private static final String FOOTER = """
            .SH ENVIRONMENT
            .TP
            .B MYRIAD_HOME
            The directory of the clusters; ~/.myriad by default.
            .TP
            .B MYRIAD_NAME
            The cluster that commands act on; myriad by default.
            .TP
            .B KUBECONFIG
            The kubeconfig file to which contexts are added.
            .SH EXIT STATUS
            0 on success, 1 on failure, 2 if a load test violates a service level objective, and 130 after an interrupt.
            .SH SEE ALSO
            .BR kubectl (1),
            and the manual in share/doc/myriad.
            """;

    public static CommandSpec spec() {
        return command(new ManCommand(), "Print the manual page.");
    }

    @Override
    public void run(ParseResult arguments, Session session) {
        CommandSpec root = arguments.commandSpec().root();
        StringBuilder page = new StringBuilder(".TH MYRIAD 1 \"\" \"myriad " + Version.number()
                + "\" \"User Commands\"\n.nh\n.ad l\n.SH NAME\nmyriad \\- " + line(root.usageMessage().description())
                + ".SH SYNOPSIS\n.B myriad\n.I COMMAND\n.RI [ OPTION ]...\n.SH COMMANDS\n");
        append(page, root);
        session.terminal().out().print(page + FOOTER);
    }

    private static void append(StringBuilder page, CommandSpec command) {
        if (command.usageMessage().hidden()) {
            return;
        }
        if (!command.subcommands().isEmpty()) {
            command.subcommands().values().forEach(subcommand -> append(page, subcommand.getCommandSpec()));
            return;
        }
        page.append(".SS ").append(line(command.qualifiedName()
                + command.positionalParameters().stream().map(each -> " " + each.paramLabel())
                        .collect(Collectors.joining())))
                .append(line(command.usageMessage().description()));
        command.positionalParameters().forEach(each -> append(page, each.paramLabel(), each));
        for (OptionSpec option : command.options()) {
            if (!option.usageHelp()) {
                append(page, String.join(", ", option.names())
                        + (option.arity().max() == 0 ? "" : " " + option.paramLabel()), option);
            }
        }
        String[] examples = command.usageMessage().footer();
        if (examples.length > 0) {
            page.append(".PP\n.nf\n");
            Stream.of(examples).filter(example -> !example.isEmpty()).map(ManCommand::line).forEach(page::append);
            page.append(".fi\n");
        }
    }

    private static void append(StringBuilder page, String term, ArgSpec argument) {
        page.append(".TP\n.B ").append(line(term)).append(line(argument.description()));
    }

    /** Returns a line of text, which roff cannot mistake for a request or an escape. */
    private static String line(String... words) {
        return "\\&" + String.join(" ", words).replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq") + "\n";
    }
}
