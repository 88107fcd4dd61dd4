package io.myriad.cli.command;

import io.myriad.local.lifecycle.Session;

/** Runs {@code myriad} commands in this process, for a command that is composed of others. */
public interface CommandRunner {
    /** Runs one command and returns its exit code. */
    int run(Session session, String... arguments);
}
