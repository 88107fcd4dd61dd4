package io.myriad.testserver;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import io.myriad.api.StatusException;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.files.FileErrors;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.ControlPlane;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * {@code TestServer DIRECTORY}: runs a cluster until the standard input ends, which it does however the test's JVM
 * exits, and then deletes the directory.
 *
 * <p>A request is a line {@code ID OPERATION QUERY}. Its reply is a line {@code reply ID ok VALUE...} or
 * {@code reply ID error MESSAGE}, with URL-encoded words. Requests run concurrently; logs go to the standard error.
 */
public final class TestServer {
    /** The services may create or remove a file during the deletion. */
    private static final int DELETE_ATTEMPTS = 5;

    private TestServer() {}

    public static void main(String... arguments) {
        ClusterDirectory directory = new ClusterDirectory(Path.of(arguments[0]));
        PrintStream replies = System.out;
        System.setOut(System.err);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory), "delete-directory"));
        Operations operations = new Operations(directory);
        Thread.ofPlatform().name("requests").start(() -> serve(directory, operations, replies));
        ControlPlane.runServices(directory, operations::beans);
    }

    private static void serve(ClusterDirectory directory, Operations operations, PrintStream replies) {
        try {
            new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines()
                    .forEach(line -> Thread.ofPlatform().start(() -> replies.println(reply(operations, line))));
        } finally {
            delete(directory);
            // No data is kept, so a graceful shutdown would only take time.
            Runtime.getRuntime().halt(0);
        }
    }

    static String reply(Operations operations, String request) {
        String[] words = request.split(" ", 3);
        try {
            return line(words[0], "ok", operations.run(words[1], QueryParameters.parse(words[2])));
        } catch (IOException e) {
            return line(words[0], "error", List.of(FileErrors.describe(e)));
        } catch (UserError | StatusException | IllegalArgumentException e) {
            return line(words[0], "error", List.of(e.getMessage()
                    + (e.getCause() instanceof TimeoutException
                            ? "; -Dmyriad.test.log=true prints the server's log"
                            : "")));
        } catch (InterruptedException | RuntimeException e) {
            return line(words[0], "error", List.of(words[1] + " failed: " + e));
        }
    }

    private static String line(String id, String outcome, List<String> values) {
        return "reply " + id + " " + outcome
                + values.stream().map(value -> " " + URLEncoder.encode(value, UTF_8)).collect(Collectors.joining());
    }

    private static void delete(ClusterDirectory directory) {
        for (int attempt = 0; attempt < DELETE_ATTEMPTS && Files.exists(directory.root()); attempt++) {
            try {
                ClusterDirectory.delete(directory.root());
            } catch (IOException e) {
                // What remains after the last attempt is removed by the library.
            }
        }
    }
}
