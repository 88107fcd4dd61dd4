package io.myriad.test;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The server's process. Requests and replies are lines on its standard input and output, as {@code TestServer}
 * describes. It exits when its input ends, and thus with this JVM.
 */
final class ServerProcess implements AutoCloseable {
    private static final Duration REPLY_LIMIT = Duration.ofMinutes(5);
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(10);
    /** Another process can take a free port before the server binds it. */
    private static final int PORT_ATTEMPTS = 3;

    private final Process process;
    private final Path directory;
    private final ServerLog log = new ServerLog();
    private final AtomicLong lastId = new AtomicLong();
    private final Map<String, CompletableFuture<List<String>>> pending = new ConcurrentHashMap<>();
    private final PrintStream requests;
    /** Why no more replies come; null while the server runs. */
    private volatile @Nullable String ended;

    private ServerProcess(Process process, Path directory) {
        this.process = process;
        this.directory = directory;
        this.requests = new PrintStream(process.getOutputStream(), true, UTF_8);
    }

    static ServerProcess start(Request start) {
        WorkDirectory work = WorkDirectory.configured();
        Path installation = install(work);
        for (int attempt = 1;; attempt++) {
            ServerProcess server = launch(installation, work);
            try {
                server.call(start).forEach(warning -> System.err.println("Myriad: warning: " + warning));
                return server;
            } catch (MyriadException e) {
                server.close();
                if (attempt == PORT_ATTEMPTS || !String.valueOf(e.getMessage()).contains("already in use")) {
                    throw e;
                }
            }
        }
    }

    /** Returns the directory of the unpacked server. */
    static Path install(WorkDirectory work) {
        String platform = ServerArtifact.platform(System.getProperty("os.name", ""), System.getProperty("os.arch", ""));
        Path installation = work.install(ServerArtifact.find(Locations.classLoader(), platform,
                ServerProcess.class.getPackage().getImplementationVersion()));
        Path java = installation.resolve("runtime/bin/java");
        if (!Files.isExecutable(java)) {
            throw WorkDirectory.unusable("cannot run " + java, new IOException("its file system is mounted noexec"));
        }
        return installation;
    }

    /** Returns the command for one of the server's main classes, whose argument is the cluster's directory. */
    static ProcessBuilder command(Path installation, Path directory, String mainClass) {
        ProcessBuilder builder = new ProcessBuilder(installation.resolve("runtime/bin/java").toString(), "-cp",
                installation.resolve("test-server.jar").toString(),
                "@" + installation.resolve("jvmargs"), "-XX:AOTCache=" + installation.resolve("test-server.aot"),
                "-Djava.io.tmpdir=" + directory, "-Duser.home=" + directory, mainClass, directory.toString());
        // Variables such as JAVA_TOOL_OPTIONS and SPRING_PROFILES_ACTIVE are meant for the test.
        builder.environment().keySet().removeIf(name -> !isForDynamicLinker(name));
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder;
    }

    private static ServerProcess launch(Path installation, WorkDirectory work) {
        Path directory = work.createClusterDirectory();
        ProcessBuilder builder = command(installation, directory, "io.myriad.testserver.TestServer");
        try {
            ServerProcess server = new ServerProcess(builder.start(), directory);
            server.follow();
            return server;
        } catch (IOException e) {
            directory.toFile().delete();
            throw new MyriadException(e.getMessage() + "; on Linux the server needs glibc, which Alpine lacks", e);
        }
    }

    /** Whether the server's runtime may need an environment variable to find its shared libraries. */
    static boolean isForDynamicLinker(String variable) {
        return variable.matches("(DY)?LD_.*|NIX_LD(_.*)?");
    }

    private void follow() {
        CompletableFuture<Void> output = CompletableFuture.allOf(read(process.errorReader(UTF_8), log::add),
                read(process.inputReader(UTF_8), this::received));
        // Not Process.onExit: it completes in the common pool, whose threads may all be waiting for replies.
        daemon(() -> {
            output.exceptionally(closed -> null).join();
            end(log.describeExit(awaitExit() ? process.exitValue() : -1));
        });
    }

    private static CompletableFuture<Void> read(BufferedReader output, Consumer<String> lines) {
        return CompletableFuture.runAsync(() -> output.lines().forEach(lines), ServerProcess::daemon);
    }

    private static void daemon(Runnable task) {
        Thread thread = new Thread(task, "myriad-server");
        thread.setDaemon(true);
        thread.start();
    }

    private void received(String line) {
        String[] words = line.split(" ", -1);
        if (!line.startsWith("reply ")) {
            log.add(line); // The JVM writes its own messages here.
            return;
        }
        CompletableFuture<List<String>> reply = pending.get(words[1]);
        if (reply != null) {
            List<String> values = Stream.of(words).skip(3).map(word -> URLDecoder.decode(word, UTF_8)).toList();
            if (words[2].equals("ok")) {
                reply.complete(values);
            } else {
                reply.completeExceptionally(new MyriadException(values.get(0).replaceAll("\\s*\\R\\s*", " ")));
            }
        }
    }

    private synchronized void end(String reason) {
        if (ended == null) {
            ended = reason;
            pending.values().forEach(reply -> reply.completeExceptionally(new MyriadException(reason)));
        }
    }

    List<String> call(Request request) {
        String id = Long.toString(lastId.incrementAndGet());
        CompletableFuture<List<String>> reply = new CompletableFuture<>();
        pending.put(id, reply);
        try {
            String reason = ended;
            if (reason != null) {
                throw new MyriadException(reason);
            }
            requests.println(String.join(" ", id, request.operation(), request.query()));
            return reply.get(REPLY_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            // A new exception has the stack of the test instead of the reader's.
            throw new MyriadException(String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()));
        } catch (TimeoutException e) {
            throw new MyriadException("the server did not answer " + request.operation() + " within "
                    + REPLY_LIMIT.toMinutes() + " minutes; -Dmyriad.test.log=true prints its log", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MyriadException("interrupted during " + request.operation(), e);
        } finally {
            pending.remove(id);
        }
    }

    /** Reverts an operation, unless the cluster has ended. */
    void release(String handle) {
        if (isRunning()) {
            call(new Request("release").with("handle", handle));
        }
    }

    boolean isRunning() { return ended == null; }

    Path directory() {
        return directory;
    }

    /** Closes clients while they can still reach the server, without reverting operations, and then stops it. */
    void closeAfter(Cleanup cleanup) {
        end("the cluster is closed");
        try {
            cleanup.run();
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        // Its data is discarded, so there is nothing to shut down gracefully.
        process.destroyForcibly();
        awaitExit();
        try {
            WorkDirectory.delete(directory);
        } catch (IOException e) {
            throw WorkDirectory.unusable("cannot delete " + directory, e);
        }
    }

    private boolean awaitExit() {
        boolean interrupted = Thread.interrupted();
        try {
            return process.waitFor(EXIT_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
