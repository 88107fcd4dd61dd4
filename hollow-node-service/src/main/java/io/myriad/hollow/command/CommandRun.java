package io.myriad.hollow.command;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.myriad.interpreter.limit.LimitException;
import io.myriad.interpreter.shell.Launcher;
import io.myriad.interpreter.shell.process.CommandOutput;
import io.myriad.interpreter.shell.process.ExitStatus;
import io.myriad.interpreter.shell.process.HaltException;
import io.myriad.interpreter.shell.process.HaltException.Reason;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.JumpException;
import io.myriad.interpreter.shell.process.Sandbox;

/**
 * The prediction of one command, which has run in virtual time.
 *
 * @param ending how it ends if all assumptions hold; an exit has no message
 * @param needsPod whether it has stopped at a decision on a value that differs between pods
 */
record CommandRun(Ending ending, boolean needsPod, CommandOutput output) {
    /** A command that exceeds this work limit is treated as never terminating. */
    static final long WORK_MAX = 2_000_000;

    /** The open stdin of a container, to which no client is attached. */
    private static final InputStream OPEN_STDIN = new InputStream() {
        @Override
        public int read() {
            throw new HaltException(Reason.AWAITS_STDIN);
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            return read();
        }
    };

    /**
     * Runs a command.
     *
     * @param init whether the command is the container's process 1, rather than a probe or hook
     * @param hasStdin whether its stdin is open
     */
    static CommandRun of(Sandbox sandbox, List<String> words, boolean init, boolean hasStdin, boolean keepsLines) {
        CommandOutput output = new CommandOutput(sandbox, keepsLines);
        sandbox.jobs.onKill(output::discardLater);
        Instant started = sandbox.time().instant();
        InputStream in = hasStdin ? OPEN_STDIN : InputStream.nullInputStream();
        int code;
        try {
            int status = Launcher.run(Invocation.of(sandbox, words, in, output, output, init));
            code = ExitStatus.isKnown(status) ? status : 0;
            if (init && sandbox.jobs.wereUsed()) {
                sandbox.files.undoLaterWrites(null); // the jobs die with the container
            }
        } catch (JumpException e) {
            code = e.value();
        } catch (HaltException e) {
            return new CommandRun(switch (e.reason()) {
                case NEVER_ENDS, TIMED_OUT -> Ending.NEVER;
                case AWAITS_STDIN -> Ending.AWAITS_STDIN;
                case NEEDS_POD -> new Ending.Unknown("a value that the command depends on is not simulated");
            }, e.reason() == Reason.NEEDS_POD, output);
        } catch (LimitException e) {
            if (e.limit() == LimitException.Limit.WORK) {
                return new CommandRun(Ending.NEVER, false, output);
            }
            code = ExitStatus.KILLED;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("a prediction neither blocks nor has a client", e);
        }
        return new CommandRun(new Ending.Exit(Duration.between(started, sandbox.time().instant()).toMillis(), code, ""),
                false, output);
    }

    /** Whether nothing is known of the command but the assumption that it succeeds at once. */
    boolean isOnlyAssumed(Sandbox sandbox) {
        return !sandbox.assumption().isEmpty() && ending.equals(new Ending.Exit(0, 0, ""));
    }
}
