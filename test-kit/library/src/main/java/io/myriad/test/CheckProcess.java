package io.myriad.test;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The program behind {@link OperatorCheck}. Request and response are files in its directory, each a URL query. */
final class CheckProcess {
    private CheckProcess() {}

    /** Returns the values of the response by name. */
    static Map<String, List<String>> run(Request request) {
        WorkDirectory work = WorkDirectory.configured();
        Path installation = ServerProcess.install(work);
        Path directory = work.createClusterDirectory();
        try {
            try {
                Files.writeString(directory.resolve("request"), request.query());
                ProcessBuilder builder = ServerProcess.command(installation, directory,
                        "io.myriad.check.CheckOperator");
                if (Boolean.getBoolean("myriad.test.log")) {
                    builder.environment().put("MYRIAD_DEBUG", "1");
                }
                int exitCode = await(builder.redirectErrorStream(true).start());
                Path response = directory.resolve("response");
                if (!Files.exists(response)) {
                    throw new MyriadException("the check process exited with code " + exitCode
                            + " without writing a result; -Dmyriad.test.log=true prints the cluster's log");
                }
                return Pattern.compile("&").splitAsStream(Files.readString(response)).map(pair -> pair.split("=", 2))
                        .collect(Collectors.groupingBy(pair -> pair[0],
                                Collectors.mapping(pair -> URLDecoder.decode(pair[1], UTF_8), Collectors.toList())));
            } finally {
                WorkDirectory.delete(directory);
            }
        } catch (IOException e) {
            throw WorkDirectory.unusable("cannot run the checks in " + directory, e);
        }
    }

    private static int await(Process process) {
        Thread progress = new Thread(() -> process.inputReader(UTF_8).lines().forEach(System.err::println),
                "myriad-check");
        progress.setDaemon(true);
        progress.start();
        try {
            progress.join();
            return process.waitFor();
        } catch (InterruptedException e) {
            process.toHandle().destroyForcibly();
            process.onExit().join();
            Thread.currentThread().interrupt();
            throw new MyriadException("interrupted during the checks", e);
        }
    }
}
