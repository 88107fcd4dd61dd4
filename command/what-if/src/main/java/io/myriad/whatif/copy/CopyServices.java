package io.myriad.whatif.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

import io.myriad.allinone.EmbeddedControlPlane;
import io.myriad.analysis.FailureEvent;
import io.myriad.apiserver.Sandbox;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.control.component.ReplicatedComponent;
import io.myriad.control.events.RecordedReasons;
import io.myriad.controller.WorkQueuesEndpoint;
import io.myriad.files.TextFile;
import io.myriad.hollow.HollowNodeService;
import io.myriad.hollow.NodesEndpoint;
import io.myriad.importer.Importer;
import io.myriad.importer.copy.CopiedObjects;
import io.myriad.local.cluster.AllInOneArguments;
import io.myriad.local.cluster.BootstrapObjects;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.scheduler.SchedulerService;
import io.myriad.scheduler.SchedulingQueueEndpoint;
import io.myriad.scheduler.queue.QueueSnapshot;
import io.myriad.terminal.UserError;

/** The services of a copy, in this process: without delays or timed evictions, and with few heartbeats and no calls to other servers. */
final class CopyServices implements AutoCloseable {
    /** What the programs of a new pod would do is unknown, so only its placement and its references are checked. */
    private static final String BEHAVIOR = """
            apiVersion: config.myriad.io/v1alpha1
            kind: Behavior
            rules:
            - behavior: {assume: programs-healthy}
            """;
    private static final Map<ServiceKind, List<String>> FLAGS = Map.of(
            ServiceKind.STORE, List.of("unsafe-no-fsync=true"),
            ServiceKind.APISERVER, List.of("simulated-metrics=false", "endpoint-reconciler-type=none"),
            ServiceKind.CONTROLLER, List.of("secure-port=0", "skip-job-backoff=true", "node-monitor-grace-period=24h",
                    "node-eviction-rate=0", "secondary-node-eviction-rate=0"),
            ServiceKind.SCHEDULER, List.of("secure-port=0"),
            ServiceKind.HOLLOW_NODES, List.of("secure-port=0", "pod-start-delay=0s", "pod-stop-delay=0s",
                    "node-lease-duration-seconds=3600"));

    private final Cluster cluster;
    private final EmbeddedControlPlane controlPlane;

    CopyServices(Cluster base, AdmissionPlugin admission, String controllers) {
        Cluster configured = base.withDefault(ServiceKind.CONTROLLER, new ExtraFlags.Flag("controllers", controllers));
        for (Map.Entry<ServiceKind, List<String>> service : FLAGS.entrySet()) {
            for (String flag : service.getValue()) {
                String[] parts = flag.split("=", 2);
                configured = configured.withDefault(service.getKey(), new ExtraFlags.Flag(parts[0], parts[1]));
            }
        }
        this.cluster = configured;
        this.controlPlane = new EmbeddedControlPlane(List.of(admission, new Shortcuts(), new Sandbox()));
    }

    /** Starts the services on a store with these objects and nothing else. */
    void start(CopiedObjects objects) throws IOException, InterruptedException {
        ClusterDirectory directory = cluster.directory();
        if (Files.exists(directory.data())) {
            ClusterDirectory.delete(directory.data());
        }
        Files.deleteIfExists(directory.initialSnapshot());
        directory.prepare();
        Importer.write(objects, directory);
        TextFile.replace(directory.behavior(), BEHAVIOR);
        directory.pki().ensureServices(cluster.certificates(), InstantSource.system());

        BootstrapObjects.write(directory.bootstrapObjects(), directory.pki(), cluster.version(),
                cluster.apiServerUrls().getFirst(),
                cluster.serviceRange(), false, false);
        RecordedReasons.restrictTo(FailureEvent.REASONS);
        controlPlane.start(AllInOneArguments.render(cluster, List.of(ServiceKind.values())));
    }

    /**
     * Whether the controllers, the scheduler and the kubelets work and have no backlog.
     *
     * @param simulatedNodes the number of nodes that should have a kubelet
     */
    boolean areIdle(long simulatedNodes) {
        controlPlane.stoppedService().ifPresent(name -> {
            throw new UserError(
                    "the copy's " + name + " has stopped; check that this machine has free memory and disk space");
        });
        QueueSnapshot pods = new SchedulingQueueEndpoint(controlPlane.beans(SchedulerService.class)).queue();
        NodesEndpoint.Nodes nodes = new NodesEndpoint(controlPlane.beans(HollowNodeService.class)).nodes();
        return pods != null && pods.active() + pods.backoff() == 0 && nodes != null && nodes.ready() == simulatedNodes
                && nodes.podRequestsInFlight() + nodes.podRequestsWaiting() == 0
                && controlPlane.beans(ReplicatedComponent.class).stream()
                        .allMatch(one -> one.isSynced() && one.isLeading())
                && areControllersIdle();
    }

    private boolean areControllersIdle() {
        List<WorkQueuesEndpoint.WorkQueue> queues = new WorkQueuesEndpoint(
                controlPlane.beans(WorkQueuesEndpoint.Source.class)).workQueues();
        return queues != null
                && queues.stream().allMatch(queue -> queue.depth() == 0 && queue.longestRunningSeconds() == 0);
    }

    @Override
    public void close() {
        controlPlane.close();
    }
}
