package io.myriad.interpreter.shell.process;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FileSystem;
import io.myriad.interpreter.shell.process.HaltException.Reason;

/**
 * The state shared by the programs of one run: the container, its files, the clock and the budget. A run is either a
 * session, which fails where something is not simulated, or a prediction, which makes an assumption and goes on. Not
 * thread-safe.
 */
public final class Sandbox implements FileSystem.Caller {
    /** Maximum nesting depth of commands and expansions, across functions, {@code eval} and nested shells. */
    private static final int DEPTH_MAX = 300;
    /** Maximum length of the cause of an assumption. */
    private static final int CAUSE_LENGTH_MAX = 200;
    private static final int RANDOM_BOUND = 32_768;

    /** The purpose of a run. */
    public enum Mode {
        SESSION(""),
        TERMINAL_SESSION(""),
        /** A prediction for one pod. */
        PREDICTION(""),
        /** A prediction for all pods with the same spec. */
        SHARED_PREDICTION(Placeholder.PER_POD),
        /** The prediction of a probe or hook, which must hold whenever it runs. */
        HANDLER_PREDICTION(Placeholder.UNKNOWN);

        /** What stands for the current time and for random numbers; empty if they are available. */
        public final String varying;

        Mode(String varying) {
            this.varying = varying;
        }
    }

    public final ContainerInfo container;
    public final Budget budget;
    public final Mode mode;
    public final FileAccess files;
    public final Signals signals;
    public final Jobs jobs = new Jobs(this);
    /** A background job replaces the clock and the deadline while it runs. */
    ProgramTime time;
    Instant deadline = Instant.MAX;
    private final RandomGenerator random;
    private boolean usedRandom;
    private int depth;
    private long changes;
    private String assumption = "";
    /** The most likely origin of an unknown value. */
    private String unknownValue = "a value that the command depends on";

    /** @param files creates the file system when it is first used */
    public Sandbox(ContainerInfo container, Function<Sandbox, FileSystem> files, ProgramTime time,
            RandomGenerator random,
            Budget budget, Mode mode) {
        this.container = container;
        this.files = new FileAccess(this, files);
        this.time = time;
        this.random = random;
        this.budget = budget;
        this.mode = mode;
        this.signals = new Signals(predicts());
    }

    /** Increases the nesting depth until {@link #leave} is called. */
    public void enter(int levels) throws ShellException {
        if (depth + levels > DEPTH_MAX) {
            throw new ShellException("commands are nested too deeply");
        }
        depth += levels;
    }

    public void leave(int levels) {
        depth -= levels;
    }

    // ---- what is not simulated

    public boolean predicts() {
        return mode != Mode.SESSION && mode != Mode.TERMINAL_SESSION;
    }

    /** Records that the prediction rests on an assumption, because the named thing is not simulated. */
    public void assume(String what) {
        if (assumption.isEmpty()) {
            assumption = Placeholder.strip(what.substring(0, Math.min(what.length(), CAUSE_LENGTH_MAX)))
                    + " is not simulated";
        }
    }

    /** Returns the cause of the first assumption, or empty. */
    public String assumption() {
        return assumption;
    }

    /** Abandons the current program in a prediction. In a session it returns, and the caller reports an error. */
    public void unsupported(String what) {
        if (predicts()) {
            assume(what);
            throw new NotSimulatedException();
        }
    }

    /** Whether no decision can be made on a value because it is not known. */
    public boolean isUndecided(String value) {
        String placeholder = predicts() ? Placeholder.in(value) : "";
        if (placeholder.equals(Placeholder.PER_POD)) {
            throw new HaltException(Reason.NEEDS_POD);
        }
        if (!placeholder.isEmpty()) {
            assume(unknownValue);
        }
        return !placeholder.isEmpty();
    }

    /** Abandons the current program unless the value is known. */
    public void require(String value) {
        if (isUndecided(value)) {
            throw new NotSimulatedException();
        }
    }

    // ---- what the image decides

    /** Returns the initial variables of a process. A session gets the usual values for those that are unknown. */
    Map<String, String> environment() {
        Map<String, String> variables = container.environment();
        if (!predicts()) {
            variables.replaceAll((name, value) -> Placeholder.strip(value));
        }
        return variables;
    }

    /** Returns what stands for the variables that only the real container has, or empty if there are none. */
    public String otherVariables() {
        return predicts() && container.mayHaveOtherVariables() ? Placeholder.UNKNOWN : "";
    }

    /** Returns the value of a variable that the spec does not set: unknown if the image may set it, otherwise null. */
    public @Nullable String imageVariable(String name) {
        if (otherVariables().isEmpty()) {
            return null;
        }
        unknownValue = "the image's variable " + name;
        return Placeholder.UNKNOWN;
    }

    /** Returns the initial directory of a process. The root stands in for an unknown one, unless it is read-only. */
    String workingDirectory() {
        return container.hasReadOnlyRoot() ? nameOf(container.workingDirectory()) : container.workingDirectory();
    }

    /** Returns the current directory as {@code pwd} prints it. */
    public String nameOf(String directory) {
        return predicts() && directory.equals("/") && container.hasUnknownWorkingDirectory()
                ? directory + Placeholder.UNKNOWN
                : directory;
    }

    // ---- time and state

    /** Returns the clock of the running process. */
    public ProgramTime time() {
        return time;
    }

    /** Returns the time at which {@code timeout} stops the running process. */
    public Instant deadline() {
        return deadline;
    }

    public void setDeadline(Instant deadline) { this.deadline = deadline; }

    /** Returns the next value of {@code $RANDOM}. */
    public String random() {
        if (!mode.varying.isEmpty()) {
            return mode.varying;
        }
        changed();
        usedRandom = true;
        return Integer.toString(random.nextInt(RANDOM_BOUND));
    }

    public boolean hasUsedRandom() {
        return usedRandom;
    }

    /** Records a change after which a loop may behave differently. */
    public void changed() {
        changes++;
    }

    /** Returns a counter of the changes to variables, files and input. */
    long changes() {
        return changes + files.activity();
    }

    /** Sleeps in a program, which a signal to the shell does not interrupt. */
    public void sleep(Duration duration) throws InterruptedException {
        if (job() == null) {
            signals.blocks(time.instant(), duration, false);
        }
        pass(duration);
    }

    /** Lets time pass, up to the deadline. */
    public void pass(Duration duration) throws InterruptedException {
        if (time.instant().plus(duration).isAfter(deadline)) {
            Duration left = Duration.between(time.instant(), deadline);
            time.sleep(left.isNegative() ? Duration.ZERO : left);
            throw new HaltException(Reason.TIMED_OUT);
        }
        time.sleep(duration);
    }

    @Override
    public long millis() {
        return time.millis();
    }

    @Override
    public @Nullable Object job() {
        return jobs.running();
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
