package io.myriad.interpreter.shell.process;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.syntax.Command;

/**
 * Background jobs, and the built-ins {@code wait} and {@code kill}. A job runs to its end as soon as it is started, on a
 * virtual clock of its own; its files become visible at the times at which it wrote them. Not thread-safe.
 */
public final class Jobs {
    /** A job whose loop exceeds this work is treated as never ending. */
    private static final long JOB_WORK_MAX = 500_000;
    /** The number of jobs whose status is remembered. */
    private static final int JOBS_MAX = 1_024;
    /** The process ID of every shell but process 1. */
    public static final int SHELL_PID = 7;
    private static final int START_WORK = 50;
    private static final int NO_SUCH_JOB = 127;
    private static final Map<String, Integer> FATAL = Map.of("HUP", 129, "KILL", ExitStatus.KILLED, Signals.TERM,
            ExitStatus.TERMINATED);

    private static final class Job {
        private final Object parent;
        private final long workLimit;
        private Instant end = Instant.MAX;
        private int status;
        /** Whether it has a trap, so that the effect of a signal is unknown. */
        private boolean traps;

        Job(Object parent, long workLimit) {
            this.parent = parent;
            this.workLimit = workLimit;
        }
    }

    private Consumer<Object> onKill = job -> {};
    private final Sandbox sandbox;
    private final LinkedHashMap<String, Job> jobs = new LinkedHashMap<>();
    private @Nullable Job running;
    private int lastPid = SHELL_PID;

    Jobs(Sandbox sandbox) {
        this.sandbox = sandbox;
    }

    /** Sets the listener that is told of each job that is killed. */
    public void onKill(Consumer<Object> listener) {
        onKill = listener;
    }

    @Nullable
    Object running() {
        return running;
    }

    boolean isOverBudget() { return running != null && sandbox.budget.spent() > running.workLimit; }

    /** Whether any job has been started. */
    public boolean wereUsed() {
        return lastPid > SHELL_PID;
    }

    /** Runs a command in a subshell as a background job, and returns its process ID. */
    public String start(ShellProcess parent, ShellProcess subshell, Command command)
            throws IOException, InterruptedException {
        sandbox.budget.spend(START_WORK);
        Job outer = running;
        ProgramTime time = sandbox.time;
        Instant deadline = sandbox.deadline;
        Job job = new Job(parent.identity(), outer == null ? sandbox.budget.spent() + JOB_WORK_MAX : outer.workLimit);
        running = job;
        sandbox.time = new VirtualTime(time.instant());
        sandbox.deadline = Instant.MAX;
        try {
            job.status = subshell.subshell(command);
            job.end = sandbox.time.instant();
        } catch (HaltException e) {
            if (e.reason() != HaltException.Reason.NEVER_ENDS) {
                throw e;
            }
        } catch (NotSimulatedException e) {
            sandbox.files.markUnknownWrites();
            job.status = ExitStatus.ASSUMED;
            job.end = sandbox.time.instant();
        } finally {
            running = outer;
            sandbox.time = time;
            sandbox.deadline = deadline;
        }
        job.traps = subshell.trap(Signals.TERM) != null;
        String pid = Integer.toString(++lastPid);
        jobs.put(pid, job);
        if (jobs.size() > JOBS_MAX) {
            jobs.pollFirstEntry();
        }
        return pid;
    }

    /** Implements {@code wait}. */
    @SuppressWarnings("ReferenceEquality") // subshells are copies of the shell
    public int await(ShellProcess shell, List<String> words) throws InterruptedException {
        sandbox.budget.spend(jobs.size());
        boolean any = words.size() > 1 && words.get(1).equals("-n");
        List<String> pids = words.subList(any ? 2 : 1, words.size());
        List<Job> awaited = (pids.isEmpty()
                ? jobs.values().stream()
                : pids.stream().filter(jobs::containsKey).map(jobs::get)).filter(job -> job.parent == shell.identity())
                .toList();
        if (awaited.isEmpty()) {
            return words.size() == 1 ? 0 : NO_SUCH_JOB;
        }
        Job decisive = awaited.getFirst();
        for (Job job : awaited) {
            decisive = job.end.isBefore(decisive.end) == any ? job : decisive;
        }
        Instant now = sandbox.time.instant();
        if (decisive.end.isAfter(now)) {
            Duration length = decisive.end.equals(Instant.MAX)
                    ? ProgramTime.FOREVER
                    : Duration.between(now, decisive.end);
            boolean interruptible = sandbox.signals.isInit(shell);
            if (running == null && sandbox.signals.blocks(now, length, interruptible) && interruptible) {
                return ExitStatus.TERMINATED;
            }
            sandbox.pass(length);
        }
        if (any) {
            jobs.values().remove(decisive);
            return decisive.status;
        }
        if (pids.isEmpty()) {
            jobs.values().removeIf(job -> job.parent == shell.identity());
            return 0;
        }
        return awaited.getLast().status;
    }

    /** Implements {@code kill}. */
    public int kill(Invocation invocation) throws IOException {
        List<String> words = invocation.arguments();
        String signal = Signals.TERM;
        if (words.size() > 1 && words.getFirst().equals("-s")) {
            signal = Signals.name(words.get(1));
            words = words.subList(2, words.size());
        } else if (!words.isEmpty() && words.getFirst().startsWith("-")) {
            signal = Signals.name(words.getFirst().substring(1));
            words = words.subList(1, words.size());
        }
        if (words.isEmpty()) {
            return invocation.fail(1, "you need to specify whom to kill");
        }
        int code = 0;
        for (String pid : words) {
            if (!signal(pid, signal)) {
                code = invocation.fail(1, "can't kill pid " + pid + ": No such process");
            }
        }
        return code;
    }

    /** Returns false if there is no such process. The signal EXIT, whose number is 0, only tests that. */
    private boolean signal(String pid, String signal) {
        Job job = jobs.get(pid);
        Integer status = FATAL.get(signal);
        if (pid.equals("1")) {
            if (running != null) {
                sandbox.unsupported("a signal from a background job");
            }
            if (!signal.equals(Signals.EXIT)) {
                sandbox.signals.send(signal);
            }
            return true;
        }
        if (pid.equals(Integer.toString(SHELL_PID))) {
            sandbox.unsupported("a signal to a nested shell");
            if (status != null) {
                throw new JumpException(JumpException.Target.END_OF_SHELL, status);
            }
            return true;
        }
        if (job == null || !ExitStatus.isKnown(job.status)) {
            sandbox.unsupported("process " + pid);
            return false;
        }
        if (!job.end.isAfter(sandbox.time.instant())) {
            return false;
        }
        if (job.traps && !signal.equals("KILL") && !signal.equals(Signals.EXIT)) {
            sandbox.assume("a trap in a background job");
        }
        if (status != null) {
            job.end = sandbox.time.instant();
            job.status = status;
            sandbox.files.undoLaterWrites(job);
            onKill.accept(job);
        }
        if (!job.end.equals(Instant.MAX)) {
            sandbox.changed(); // a loop that polls the job will see it end
        }
        return true;
    }
}
