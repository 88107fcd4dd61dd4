package io.myriad.cli.help;

import java.io.PrintWriter;
import java.util.List;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.local.lifecycle.Session;

import static io.myriad.cli.command.CommandSpecs.command;

/** {@code help [COMMAND ...]}: the same as {@code COMMAND ... --help}. */
public final class HelpCommand implements Action {
    public static CommandSpec spec() {
        return command(new HelpCommand(), "Show the help of a command.")
                .addPositional(PositionalParamSpec.builder().paramLabel("COMMAND").type(List.class)
                        .auxiliaryTypes(String.class).index("0..*").arity("0..*")
                        .description("the command, such as 'create cluster'").build());
    }

    @Override
    public void run(ParseResult arguments, Session session) {
        CommandLine command = CommandSpecs.find(arguments.commandSpec().root().commandLine(),
                arguments.matchedPositionalValue(0, List.<String>of()));
        command.usage(new PrintWriter(session.terminal().out(), true));
    }
}
