package io.myriad.whatif;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import io.myriad.api.StatusException;
import io.myriad.control.client.TransportException;
import io.myriad.files.ControlCharacters;
import io.myriad.files.FileErrors;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ClusterState;
import io.myriad.process.CarrierWatchdog;
import io.myriad.process.HeapShare;
import io.myriad.process.ParentProcess;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;
import io.myriad.whatif.launch.ManifestCheckRequest;
import io.myriad.whatif.launch.WhatIfRequest;
import io.myriad.whatif.launch.WhatIfResponse;

/**
 * Usage: {@code WhatIf CLUSTER_DIRECTORY [SECOND_DIRECTORY]}. Answers the request in the first directory: that of {@code what-if}, or with two
 * directories that of {@code check manifests}. After a failure, the last line of
 * output is its cause.
 */
public final class WhatIf {
    private WhatIf() {}

    public static void main(String... arguments) throws InterruptedException {
        // Nothing is kept, so neither the end of the command nor an answer waits for the services to stop.
        ParentProcess.haltOnExit();
        CarrierWatchdog.start();
        HeapShare.shareAmongServices();
        Terminal terminal = Terminal.ofProcess(System.getenv());
        System.setOut(terminal.err());
        LoggingSystem.get(WhatIf.class.getClassLoader()).setLogLevel(LoggingSystem.ROOT_LOGGER_NAME,
                System.getenv("MYRIAD_DEBUG") == null ? LogLevel.OFF : LogLevel.INFO);
        ClusterDirectory directory = new ClusterDirectory(Path.of(arguments[0]));
        String failure = "";
        try {
            answer(directory, List.of(arguments), new Progress(terminal)).write(directory);
        } catch (UserError | StatusException | TransportException e) {
            failure = String.valueOf(e.getMessage());
        } catch (IOException e) {
            failure = FileErrors.describe(e);
        } catch (RuntimeException e) {
            e.printStackTrace(terminal.err());
            failure = "internal error: " + e;
        }
        terminal.out().print(ControlCharacters.escape(failure));
        Runtime.getRuntime().halt(failure.isEmpty() ? 0 : 1);
    }

    private static WhatIfResponse answer(ClusterDirectory directory, List<String> arguments, Progress progress)
            throws IOException, InterruptedException {
        Cluster cluster = ClusterState.read(directory).cluster();
        if (arguments.size() == 1) {
            return new Question(WhatIfRequest.read(directory), cluster, progress).answer();
        }
        Cluster second = ClusterState.read(new ClusterDirectory(Path.of(arguments.get(1)))).cluster();
        return new ManifestCheck(ManifestCheckRequest.read(directory), cluster, second, System.getenv(), progress)
                .answer();
    }
}
