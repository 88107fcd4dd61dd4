package io.myriad.cli;

import java.io.PrintWriter;
import java.util.List;

import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** {@code help [COMMAND ...]}: the same as {@code COMMAND ... --help}. */
final class HelpCommand implements Action {

    @Override
    public void run(ParseResult arguments, Session session) {
        CommandLine command = Commands.find(Commands.commandLine(),
                arguments.matchedPositionalValue(0, List.<String>of()));
        command.usage(new PrintWriter(session.terminal().out(), true));
    }
}
