package io.myriad.local.lifecycle;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.myriad.files.TextFile;
import io.myriad.local.cluster.AllInOneArguments;
import io.myriad.local.cluster.BootstrapObjects;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Cluster.ProcessSpec;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Component;
import io.myriad.local.process.Supervisor;

/** Tells a cluster's supervisor which processes to run, and writes the files that they read at their start. */
public final class Launcher {
    private final Session session;
    private final ClusterState state;
    private final Cluster cluster;
    private final Supervisor supervisor;

    public Launcher(Session session, ClusterState state) {
        this.session = session;
        this.state = state;
        this.cluster = state.cluster();
        this.supervisor = cluster.directory().supervisor();
    }

    /** Gives a process the current build and flags, from its next start. */
    void define(ProcessSpec process) throws IOException {
        supervisor.define(process.name(), session.java().get().of(process, cluster));
    }

    /** Defines the processes of these instances, and removes the definitions of the others from an earlier run. */
    void defineOnly(List<Component> components) throws IOException {
        for (ProcessSpec process : cluster.processes()) {
            if (components.containsAll(process.components())) {
                define(process);
            } else {
                supervisor.remove(process.name(), Duration.ZERO);
            }
        }
    }

    /** Starts the processes of these instances, and the ones without a service, unless the supervisor runs them. */
    void launch(List<Component> components) throws IOException {
        List<String> defined = supervisor.names();
        List<ProcessSpec> missing = cluster.processes().stream()
                .filter(process -> components.containsAll(process.components()) && !defined.contains(process.name()))
                .toList();
        for (ProcessSpec process : missing) {
            define(process);
        }
        if (!missing.isEmpty()) {
            supervisor.start();
        }
    }

    /** Gives the load balancer the current API servers, and starts it unless it runs. */
    void launchLoadBalancer() throws IOException {
        writeArguments();
        launch(List.of());
    }

    /** Runs the process of the scheduled backups with the current schedule and build, or stops it if there is none. */
    public void restartBackups() throws IOException {
        Optional<ProcessSpec> backups = cluster.process(Cluster.BACKUP);
        if (backups.isEmpty()) {
            supervisor.remove(Cluster.BACKUP, Lifecycle.STOP_GRACE);
        } else if (supervisor.names().contains(Cluster.BACKUP)) {
            define(backups.get());
            supervisor.restart(Cluster.BACKUP, "restart requested", Lifecycle.STOP_GRACE);
        } else {
            launch(List.of());
        }
    }

    /** Whether a process was started from another build than this command's. */
    boolean hasOtherBuild(ProcessSpec process) throws IOException {
        return !supervisor.isDefinedWith(process.name(), session.java().get().flagsFile());
    }

    /** Stops a process, and returns when the supervisor has launched it with the current build. */
    void restart(ProcessSpec process, boolean gracefully) throws IOException {
        // Redefine the process only for a new build or edited flags, so that manual edits of its command, such as a
        // debugger's, survive.
        if (hasOtherBuild(process) || supervisor.isDefinedBefore(process.name(), cluster.directory().state())) {
            writeArguments();
            define(process);
        }
        AllInOneArguments.forgetApplied(cluster.directory());
        supervisor.restart(process.name(), gracefully ? "restart requested" : "kill requested",
                gracefully ? Lifecycle.STOP_GRACE : Duration.ZERO);
    }

    /** Writes the files from which the services read their part of the cluster's state. */
    void writeArguments() throws IOException {
        if (cluster.size().definesPools()) {
            TextFile.replace(cluster.directory().pools(), cluster.size().pools().fileText());
        }
        if (cluster.ports().loadBalancer().isPresent()) {
            TextFile.replace(cluster.directory().backends(), String.join("\n", cluster.apiServerUrls()) + "\n");
        }
        AllInOneArguments.write(state);
    }

    /** @param moved whether the stored {@code cluster-info} may have an outdated API server address for joining nodes */
    void writeBootstrapObjects(boolean moved) throws IOException {
        BootstrapObjects.write(cluster.directory().bootstrapObjects(), cluster.directory().pki(), cluster.version(),
                cluster.serverUrl(), cluster.serviceRange(), moved, cluster.size().simulators() > 0);
    }
}
