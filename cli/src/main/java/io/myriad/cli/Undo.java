package io.myriad.cli;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

import io.myriad.cli.error.UserError;
import io.myriad.files.FileErrors;

/** What has to be undone however the command ends, also when it is interrupted: the last first, and each once. */
final class Undo implements AutoCloseable {
    /** Undoes something. */
    interface Step {
        void run() throws IOException, InterruptedException;
    }

    private final Deque<Step> steps = new ArrayDeque<>();

    void add(Step step) {
        steps.push(step);
    }

    @Override
    public void close() {
        Thread.interrupted(); // Or the steps would be interrupted as well.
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
