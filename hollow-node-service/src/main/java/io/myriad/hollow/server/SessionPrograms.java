package io.myriad.hollow.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import tools.jackson.databind.JsonNode;

import io.myriad.hollow.command.ContainerReplay;
import io.myriad.hollow.command.Shell;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.MemoryPool;
import io.myriad.interpreter.limit.ProgramExecutor;
import io.myriad.interpreter.limit.Slot;
import io.myriad.interpreter.shell.process.ProgramTime;

/** Runs the programs of exec and attach sessions. Each ends with its container at the latest. Thread-safe. */
record SessionPrograms(PodReader objects, ContainerExits exits, InstantSource clock, ProgramExecutor programs,
        MemoryPool memory) {
    /** The exit code of a process that is killed. */
    private static final int KILLED = 137;

    /** A client's session in a container. */
    record Session(JsonNode pod, LiveContainer container, boolean terminal, ClientInput input, CommandClient client) {
        String namespace() {
            return pod.path("metadata").path("namespace").asString("");
        }
    }

    /** The resources of a running program. */
    private record Context(Session session, ContainerReplay replay, Budget budget, MemoryPool.Account account,
            Slot slot) {
        Shell shell(ProgramTime time, InputStream in, OutputStream out, OutputStream err) {
            if (!session.terminal) {
                return new Shell(replay, time, budget, new Shell.Streams(in, out, err, false));
            }
            Terminal screen = new Terminal(in, out);
            return new Shell(replay, time, budget, new Shell.Streams(screen, screen.output(), screen.output(), true));
        }
    }

    private interface Program {
        /** Returns the exit code for the client. */
        int run(Context context, InputStream in, OutputStream out, OutputStream err)
                throws IOException, InterruptedException;
    }

    /**
     * Runs a program beside the container's command, until it ends or the client disconnects.
     *
     * @param reportsExitCode false for an attached client, which finds exit codes only in the pod's status
     */
    CompletableFuture<?> exec(Session session, List<String> command, boolean reportsExitCode) {
        CompletableFuture<?> program = start(session, reportsExitCode ? KILLED : 0, (context, in, out, err) -> {
            Shell shell = context.shell(ProgramTime.of(clock, context.slot), in, out, err);
            try {
                int code = shell.exec(command,
                        () -> exits.terminate(session.pod, session.container, context.slot, context.account::reserve));
                return reportsExitCode ? code : 0;
            } finally {
                if (shell.hasWritten()) {
                    var _ = programs.submit(session.namespace(), slot -> {
                        exits.filesChanged(session.pod, slot);
                        return session;
                    });
                }
            }
        });
        session.client.channel().closeFuture().addListener(closed -> program.cancel(false));
        return program;
    }

    /** Runs the container's own command with the client's input. The container exits when the command does. */
    CompletableFuture<?> runCommand(Session session, boolean stdinOnce) {
        LiveContainer container = session.container;
        return start(session, 0, (context, in, out, err) -> {
            if (!container.commandStarted.compareAndSet(false, true)) {
                return 0;
            }
            AttachedCommand streams = new AttachedCommand(ProgramTime.of(clock, context.slot), container.log,
                    stdinOnce);
            int code = KILLED;
            try {
                code = context.shell(streams, streams.input(in, out), streams.output(out), streams.output(err))
                        .runCommand();
            } catch (AttachedCommand.DetachedException e) {
                container.commandStarted.set(false);
                return 0;
            } finally {
                container.log.flush(clock.instant());
                if (container.commandStarted.get()) {
                    exits.exit(session.pod, container, clock.instant(), code);
                }
            }
            return 0;
        });
    }

    /** @param killedCode the exit code for the client if the container ends first */
    private CompletableFuture<?> start(Session session, int killedCode, Program program) {
        CommandSession client = new CommandSession(session.client);
        CompletableFuture<?> running = programs.startSession(session.namespace(), slot -> {
            try (MemoryPool.Account account = memory.open(session.namespace())) {
                Context context = new Context(session,
                        new ContainerReplay(session.container.replay(session.pod), objects, slot::checkpoint,
                                account::reserve),
                        new Budget(Shell.SESSION_WORK_MAX, slot::checkpoint, account::reserve), account, slot);
                client.run((in, out, err) -> program.run(context, in, out, err), session.input.open(slot), slot);
            }
            return client;
        });
        Runnable stop = () -> {
            client.end(killedCode);
            running.cancel(false);
        };
        session.container.onEnd(stop);
        var _ = running.whenComplete((result, error) -> {
            session.container.forget(stop);
            client.abort();
        });
        return running;
    }
}
