package io.myriad.cli.command;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

import io.myriad.files.FileErrors;
import io.myriad.terminal.UserError;

/** Cleanup steps that run however the command ends, including on interrupt: in reverse order, and each once. */
public final class Undo implements AutoCloseable {
    /** A cleanup step. */
    public interface Step {
        void run() throws IOException, InterruptedException;
    }

    private final Deque<Step> steps = new ArrayDeque<>();

    public void add(Step step) {
        steps.push(step);
    }

    @Override
    public void close() {
        Thread.interrupted(); // Clear the interrupt, which would abort the steps too.
        while (!steps.isEmpty()) {
            try {
                steps.pop().run();
            } catch (IOException e) {
                throw new UserError("cannot clean up: " + FileErrors.describe(e), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
