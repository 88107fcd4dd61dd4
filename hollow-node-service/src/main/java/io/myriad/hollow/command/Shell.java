package io.myriad.hollow.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.SplittableRandom;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.Launcher;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.ProgramTime;
import io.myriad.interpreter.shell.process.Sandbox;

/**
 * Runs the program of an exec or attach session in a simulated container: a shell, or one of the basic tools. All are
 * implemented in this package; no process is started. Each instance runs one program. Not thread-safe.
 */
public final class Shell {
    /** The work limit of a session: enough for a loop that runs once a second for days. */
    public static final long SESSION_WORK_MAX = 100_000_000;

    /** The streams of a session. With a terminal, the shell prompts. */
    public record Streams(InputStream in, OutputStream out, OutputStream err, boolean terminal) {}

    private final ContainerReplay container;
    private final Streams streams;
    private final Sandbox sandbox;
    private boolean runsCommand;

    /** @param container must have the files that sessions write */
    public Shell(ContainerReplay container, ProgramTime time, Budget budget, Streams streams) {
        this.container = container;
        this.streams = streams;
        this.sandbox = new Sandbox(container.view(), own -> container.files(own, !runsCommand), time,
                new SplittableRandom(time.millis()), budget,
                streams.terminal ? Sandbox.Mode.TERMINAL_SESSION : Sandbox.Mode.SESSION);
    }

    /**
     * Runs a program beside the container's command, and returns its exit code.
     *
     * @param terminateContainer called if the program sends SIGTERM to process 1
     * @throws io.myriad.interpreter.limit.LimitException if the budget is used up
     */
    public int exec(List<String> words, Runnable terminateContainer) throws IOException, InterruptedException {
        sandbox.signals.onTerminate(terminateContainer);
        return run(words, false);
    }

    /** Runs the container's own command as process 1, and returns its exit code. */
    public int runCommand() throws IOException, InterruptedException {
        runsCommand = true;
        return run(container.view().command().stream().map(Placeholder::strip).toList(), true);
    }

    /** Whether the program has changed a file. */
    public boolean hasWritten() {
        return sandbox.files.hasWritten();
    }

    private int run(List<String> words, boolean init) throws IOException, InterruptedException {
        container.view().environment(); // a container whose variables cannot be expanded starts no process
        return Launcher.runSession(Invocation.of(sandbox, words, streams.in, streams.out, streams.err, init));
    }
}
