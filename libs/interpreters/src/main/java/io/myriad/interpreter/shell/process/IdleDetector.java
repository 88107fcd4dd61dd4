package io.myriad.interpreter.shell.process;

import java.time.Duration;
import java.time.Instant;

/** Recognizes a loop in virtual time whose iterations change nothing, so that it need not be run to its work limit. */
public final class IdleDetector {
    /** An iteration can still react to the exit status or the assumptions of the one before it. */
    private static final int IDLE_ITERATIONS = 2;

    private final Sandbox sandbox;
    private long changes = -1;
    private Instant time = Instant.MIN;
    private int idle;

    public IdleDetector(Sandbox sandbox) {
        this.sandbox = sandbox;
    }

    /** Called before each iteration. Does not return if the loop never ends. */
    public void iterate() throws InterruptedException {
        if (!(sandbox.time() instanceof VirtualTime)) {
            return;
        }
        idle = sandbox.changes() == changes ? idle + 1 : 0;
        boolean busy = sandbox.time().instant().equals(time);
        changes = sandbox.changes();
        time = sandbox.time().instant();
        if (idle == IDLE_ITERATIONS && busy && sandbox.job() == null
                && sandbox.signals.blocks(time, Duration.ZERO, true)) {
            return; // the next iteration runs the signal's trap
        }
        if (idle >= IDLE_ITERATIONS || sandbox.jobs.isOverBudget()) {
            sandbox.pass(ProgramTime.FOREVER);
        }
    }
}
