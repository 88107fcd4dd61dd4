package io.myriad.apiserver.isolation;

import org.slf4j.Logger;

import io.myriad.api.StatusException;

/** Runs one step of a background loop. Whatever the step throws, errors included, is logged and the loop continues. */
public final class Isolated {
    /** A step that may block. */
    public interface Step {
        void run() throws InterruptedException;
    }

    /** A step that returns whether it fully succeeded. */
    public interface Attempt {
        boolean run() throws InterruptedException;
    }

    private Isolated() {}

    /**
     * Runs a step. If it is interrupted, the thread's interrupt status is set again.
     *
     * @param action completes "Failed to ..." in the log
     * @return whether the step completed
     */
    public static boolean run(Logger log, String action, Step step) {
        return test(log, action, () -> {
            step.run();
            return true;
        });
    }

    /** Like {@link #run}, but returns the result of an attempt that completes. */
    public static boolean test(Logger log, String action, Attempt attempt) {
        try {
            return attempt.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (StatusException e) {
            log.warn("Failed to {}: {}", action, e.getMessage());
        } catch (RuntimeException | Error e) {
            log.error("Failed to {}", action, e);
        }
        return false;
    }
}
