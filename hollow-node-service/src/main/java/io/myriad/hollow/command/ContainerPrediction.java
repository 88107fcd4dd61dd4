package io.myriad.hollow.command;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.command.ContainerMounts.Layer;
import io.myriad.hollow.command.ContainerOutcome.Handler;
import io.myriad.hollow.preflight.Busybox;
import io.myriad.hollow.preflight.Refusal;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.LimitException;
import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.file.FileSystem;
import io.myriad.interpreter.shell.file.Mount;
import io.myriad.interpreter.shell.file.Volume;
import io.myriad.interpreter.shell.process.CommandOutput;
import io.myriad.interpreter.shell.process.LogLine;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.Signals;
import io.myriad.interpreter.shell.process.VirtualTime;

/** One run of a container in virtual time: its postStart hook and its command. Not thread-safe. */
final class ContainerPrediction {
    /** The work limit of all evaluations of one probe or hook. */
    static final long HANDLER_WORK_MAX = 500_000;
    /** A kubelet keeps this much of the end of the termination message file. */
    private static final int MESSAGE_BYTES_MAX = 4 << 10;
    private static final int HANDLER_OUTPUT_MAX = 1 << 10;
    /** The work charged for starting a process. */
    private static final int START_WORK = 200;

    /**
     * Identifies a run.
     *
     * @param index the container's position among all containers of the pod
     * @param number the number of earlier runs
     * @param podMillis the start in the pod's virtual time
     * @param started the start on the container's clock
     */
    record Start(ContainerView view, int index, int number, long podMillis, Instant started) {}

    /** The result of a probe or hook, and the time after which it may differ. */
    record HandlerResult(Ending ending, long validMillis) {}

    final Start start;
    final PodPrediction pod;
    private final Layer shared;
    private final @Nullable Layer live;
    private final ContainerMounts mounts;
    private final Sandbox sandbox;
    private @Nullable CommandRun command;
    private Ending assumedEnding = ContainerOutcome.ENTRYPOINT.ending();
    private @Nullable Ending postStart;
    private boolean readsShared;
    private boolean writesShared;

    /**
     * @param shared the pod's volumes, to which the run adds its writes
     * @param live the files from sessions that the command sees, if any
     */
    ContainerPrediction(PodPrediction pod, Start start, Layer shared, @Nullable Layer live) {
        this.pod = pod;
        this.start = start;
        this.shared = shared;
        this.live = live;
        this.mounts = new ContainerMounts(start.view, start.started.toEpochMilli(), pod::reserve);
        this.sandbox = new Sandbox(start.view, own -> files(own, live, false), new VirtualTime(start.started), random(),
                pod.newBudget(CommandRun.WORK_MAX),
                start.view.isShared() ? Sandbox.Mode.SHARED_PREDICTION : Sandbox.Mode.PREDICTION);
    }

    /** Returns a generator that yields the same numbers whenever this run is predicted. */
    private RandomGenerator random() {
        String uid = start.view.pod.path("metadata").path("uid").asString("");
        return new SplittableRandom(Objects.hash(uid, start.view.name(), start.number));
    }

    /** Returns the container's files for a process. */
    FileSystem files(Sandbox process, @Nullable Layer overlay, boolean writesOverlay) {
        return files(process, mounts.list(shared, overlay), writesOverlay);
    }

    /** Returns the files of one of the pod's volumes, which the container need not mount. */
    FileSystem volume(Sandbox process, String name) {
        return files(process, List.of(mounts.alone(name, shared)), false);
    }

    private FileSystem files(Sandbox process, List<Mount> mounted, boolean writesOverlay) {
        long shift = start.podMillis - start.started.toEpochMilli();
        return new FileSystem(mounted, new FileSystem.View(start.index, shift, writesOverlay), process, process.budget);
    }

    Signals signals() {
        return sandbox.signals;
    }

    /** Runs the container unless a check refuses it. Call it once. */
    ContainerPrediction checkAndRun(boolean keepsLines) {
        Refusal refusal;
        try {
            refusal = pod.checks.check(start.view.spec, new PredictedValues(this, sandbox));
        } catch (LimitException e) {
            refusal = null; // the command meets the same limit, if it needs these values
        }
        if (refusal == null) {
            return run(keepsLines);
        }
        assumedEnding = new Ending.StartError(refusal);
        return this;
    }

    /** Runs the container. Call it once. */
    ContainerPrediction run(boolean keepsLines) {
        try {
            sandbox.budget.spend(START_WORK);
            List<String> words = start.view.command();
            if (hasExec(Handler.POST_START)) {
                postStart = handle(Handler.POST_START, 0, pod.newBudget(HANDLER_WORK_MAX), false).ending;
            }
            if (words.isEmpty()) {
                sandbox.files.markUnknownWrites();
            } else {
                CommandRun run = CommandRun.of(sandbox, words, true, start.view.hasStdin(), keepsLines);
                command = run;
                pod.needsPod |= run.needsPod();
                assumedEnding = run.ending() instanceof Ending.Exit exit
                        ? new Ending.Exit(exit.millis(), exit.code(), message(exit.code(), run.output()))
                        : run.ending();
            }
            if ((ending() instanceof Ending.Unknown || start.view.mayHaveEntrypoint()) && !words.isEmpty()) {
                sandbox.files.markUnknownWrites();
            }
        } catch (LimitException e) {
            assumedEnding = command == null
                    ? new Ending.StartError(new Refusal(Refusal.Stage.RUNTIME, String.valueOf(e.getMessage())))
                    : command.ending();
        } catch (FileException e) {
            throw new IllegalStateException("a prediction has no limit on its files but its budget", e);
        }
        noteSharedAccess(sandbox);
        return this;
    }

    private void noteSharedAccess(Sandbox process) {
        readsShared |= process.files.hasReadShared();
        writesShared |= process.files.hasWrittenShared();
    }

    private String message(int code, CommandOutput output) {
        FileEntry file = sandbox.files.peek(mounts.terminationMessagePath());
        byte[] content = file == null ? new byte[0] : file.content();
        int length = Math.min(content.length, MESSAGE_BYTES_MAX);
        String message = new String(content, content.length - length, length, StandardCharsets.UTF_8);
        if (message.isEmpty() && code != 0
                && start.view.spec.path("terminationMessagePolicy").asString("").equals("FallbackToLogsOnError")) {
            message = output.tail();
        }
        return visible(message);
    }

    private String visible(String message) {
        pod.needsPod |= message.contains(Placeholder.PER_POD);
        pod.charge(message.length());
        return Placeholder.strip(message);
    }

    /** Returns how the container ends if every program that is not simulated succeeds at once. */
    Ending assumedEnding() {
        return assumedEnding;
    }

    /**
     * Returns how the container ends. In a container that is always restarted, an unknown program is more likely a
     * server than a step before the exit, so nothing is concluded from what follows it. Arguments that may be meant for
     * an entrypoint never make a container fail.
     */
    Ending ending() {
        boolean doubtful = assumedEnding instanceof Ending.Exit exit && !assumption().isEmpty()
                && (pod.restartPolicy(start.index).equals("Always")
                        || (exit.code() != 0 && start.view.mayHaveEntrypoint())
                        || (command != null && command.isOnlyAssumed(sandbox)));
        return doubtful ? new Ending.Unknown(assumption()) : assumedEnding;
    }

    String assumption() {
        if (start.view.mayHaveEntrypoint() && command != null) {
            return "the image's entrypoint is not simulated";
        }
        return assumedEnding instanceof Ending.Unknown unknown ? unknown.cause() : sandbox.assumption();
    }

    /** Returns the log; empty unless the lines were kept. */
    List<LogLine> lines() {
        if (assumedEnding instanceof Ending.StartError(Refusal refusal) && refusal.stage() == Refusal.Stage.KERNEL) {
            return List.of(new LogLine(start.started, refusal.template()));
        }
        List<LogLine> lines = command == null ? List.of() : command.output().lines();
        return assumedEnding instanceof Ending.Exit exit
                ? lines.stream().filter(line -> !line.time().isAfter(start.started.plusMillis(exit.millis()))).toList()
                : lines;
    }

    boolean readsShared() {
        return readsShared;
    }

    boolean writesShared() {
        return writesShared;
    }

    /** Whether another run of the container may behave differently. */
    boolean mayVary() {
        return readsShared || sandbox.hasUsedRandom();
    }

    // ---- probes and hooks

    boolean hasExec(Handler handler) {
        return !start.view.spec.at(handler.pointer).path("exec").path("command").isEmpty();
    }

    /** Returns the result of the postStart hook when it ran before the command, if there is one. */
    @Nullable
    Ending postStart() {
        return postStart;
    }

    /** Whether the container may have created a handler's program. Busybox has no packages, so a command must name it. */
    private boolean mayInstall(String program, Sandbox process) {
        String path = FilePaths.absolute(program.contains("/") ? start.view.workingDirectory() : "/bin", program);
        if (!start.view.isBusybox() || Busybox.has(program) || process.files.peek(path) != null) {
            return true;
        }

        return path.startsWith("/bin/")
                ? start.view.command().stream().anyMatch(word -> word.contains(path))
                : !process.files.unknownAt(path).isEmpty();
    }

    /** @param discardsWrites whether the files that the handler writes stay invisible to other processes */
    HandlerResult handle(Handler handler, long millis, Budget budget, boolean discardsWrites) {
        budget.spend(START_WORK);
        Map<String, Volume> scratch = new HashMap<>();
        Layer overlay = discardsWrites ? name -> scratch.computeIfAbsent(name, key -> new Volume(bytes -> true)) : live;
        Sandbox process = new Sandbox(start.view, own -> files(own, overlay, discardsWrites),
                new VirtualTime(start.started.plusMillis(millis)), random(), budget, Sandbox.Mode.HANDLER_PREDICTION);
        List<String> words = start.view.spec.at(handler.pointer).path("exec").path("command").valueStream()
                .map(word -> word.asString("")).toList();
        boolean isHook = handler == Handler.POST_START || handler == Handler.PRE_STOP;
        List<String> expanded = isHook ? words : start.view.expandLiterals(words);
        Refusal refusal = pod.checks.checkExec(start.view.spec, expanded.getFirst(),
                mayInstall(expanded.getFirst(), process), new PredictedValues(this, process));
        if (refusal != null) {
            return new HandlerResult(new Ending.StartError(refusal), process.files.untilChange());
        }
        CommandRun run = CommandRun.of(process, expanded, false, false, false);
        pod.needsPod |= run.needsPod();
        if (!discardsWrites) {
            noteSharedAccess(process);
        }
        Ending ending = run.ending();
        if (run.isOnlyAssumed(process) || (ending.equals(Ending.NEVER) && !process.assumption().isEmpty())) {
            ending = new Ending.Unknown(process.assumption());
        } else if (ending instanceof Ending.Exit exit && exit.code() != 0) {
            String output = run.output().tail();
            ending = new Ending.Exit(exit.millis(), exit.code(),
                    Placeholder.strip(output.substring(0, Math.min(output.length(), HANDLER_OUTPUT_MAX))));
        }
        return new HandlerResult(ending, process.files.untilChange());
    }
}
