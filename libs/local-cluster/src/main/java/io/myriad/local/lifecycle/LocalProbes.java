package io.myriad.local.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.myriad.local.client.Management;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Component;
import io.myriad.local.process.ProcessExit;
import io.myriad.local.rolling.Probes;
import io.myriad.local.rolling.ReplicaWait;
import io.myriad.terminal.UserError;

/**
 * Observes the processes of a local cluster.
 *
 * @param exits the number of process exits that are accounted for; a further one is a failure
 */
record LocalProbes(Cluster cluster, int exits) implements Probes {
    private static final int LOG_TAIL_LINES = 15;

    /** Returns probes for which any exit from now on is a failure. */
    static LocalProbes fromNow(Cluster cluster) throws IOException {
        return new LocalProbes(cluster, cluster.directory().supervisor().exits().size());
    }

    @Override
    public Management.Health health(Component replica) {
        return Management.of(cluster, replica).health();
    }

    @Override
    public void failOnExit() throws IOException {
        List<ProcessExit> all = cluster.directory().supervisor().exits();
        if (all.size() > exits) {
            ProcessExit exit = all.get(exits);
            throw new UserError(exit.name() + " exited: " + exit.cause() + logTail(exit.name()));
        }
    }

    @Override
    public String logTail(Component replica) throws IOException {
        return logTail(cluster.process(replica).name());
    }

    String logTail(String process) throws IOException {
        Path log = cluster.directory().log(process);
        if (!Files.exists(log)) {
            return "";
        }
        List<String> lines = Files.readAllLines(log);
        List<String> tail = lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size());
        return tail.stream().map(line -> "\n  " + line)
                .collect(Collectors.joining("", "\nLast lines of " + process + ".log:", ""));
    }

    /** Waits until each of the instances has been ready. */
    void awaitReady(Duration limit, List<Component> components, Consumer<ReplicaWait.Problem> display)
            throws IOException, InterruptedException {
        new ReplicaWait(this).ready(limit, components, display);
    }
}
