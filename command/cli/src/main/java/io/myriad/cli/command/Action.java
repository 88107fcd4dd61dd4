package io.myriad.cli.command;

import java.io.IOException;

import picocli.CommandLine.ParseResult;

import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** The implementation of a command. */
public interface Action {
    /**
     * Runs the command.
     *
     * @throws UserError with the one-line message for the user
     * @throws IOException whose message is also shown to the user
     */
    void run(ParseResult arguments, Session session) throws IOException, InterruptedException;
}
