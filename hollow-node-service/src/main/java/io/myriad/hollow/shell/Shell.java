package io.myriad.hollow.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;

import io.myriad.hollow.program.Budget;

/**
 * Runs the programs of a simulated container: a shell, and basic tools to inspect the environment and files. All are
 * implemented in this package; no process is started. Not thread-safe.
 */
public final class Shell {
    /** The work limit of a session: enough for a loop that runs once a second for days. */
    public static final long SESSION_WORK_MAX = 100_000_000;

    private final Interpreter interpreter;

    /** @param terminal whether stdin is a TTY, in which case the shell prompts */
    public Shell(ContainerContent container, ProgramTime time, Budget budget, InputStream in, OutputStream out,
            OutputStream err, boolean terminal) {
        this(new Sandbox(container, time, budget, terminal), in, out, err);
    }

    Shell(Sandbox sandbox, InputStream in, OutputStream out, OutputStream err) {

        this.interpreter = new Interpreter(sandbox, new Variables(sandbox.budget, sandbox.container.environment()),
                in, out, err);
    }

    /**
    * Runs a program and returns its exit code.
    *
    * @throws LimitException if the budget is used up
    */
    public int run(List<String> command) throws IOException, InterruptedException {
        try {
            return interpreter.execute(command, Map.of());
        } catch (ShellException e) {
            return interpreter.fail(e.problem());
        }
    }
}
