package io.myriad.bench.local;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

import io.myriad.bench.ServerUsage;
import io.myriad.bench.Settings;
import io.myriad.bench.Waiting;
import io.myriad.local.client.Management;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The cluster under test, if it is a running Myriad cluster of this machine. */
public record LocalCluster(Cluster cluster) {
    private static final List<ServiceKind> EVENT_SOURCES = List.of(ServiceKind.CONTROLLER, ServiceKind.SCHEDULER,
            ServiceKind.HOLLOW_NODES);

    /** Returns the cluster with this API server. */
    public static Optional<LocalCluster> find(Settings settings, URI server) {
        for (Path directory : settings.files(Settings.CLUSTERS)) {
            Cluster cluster = ClusterState.read(new ClusterDirectory(directory)).cluster();
            if (Stream.concat(Stream.of(cluster.serverUrl()), cluster.apiServerUrls().stream())
                    .anyMatch(url -> server.getAuthority().equals(URI.create(url).getAuthority()))) {
                return Optional.of(new LocalCluster(cluster));
            }
        }
        return Optional.empty();
    }

    /** Returns the cluster with this API server, for a load that restarts single services. */
    static LocalCluster requireSeparate(Settings settings, URI server, String flags) {
        return find(settings, server).filter(local -> !local.cluster.size().inOneProcess())
                .orElseThrow(() -> new UserError("this load restarts services, so it needs a cluster of this machine "
                        + "that has a process for each: myriad create cluster " + flags));
    }

    /** Returns the number of Events that the services have dropped since they started; empty if it is unknown. */
    public OptionalLong droppedEvents() {
        List<String> pages = new ArrayList<>();
        for (Component source : EVENT_SOURCES.stream().flatMap(cluster::components).toList()) {
            try {
                pages.add(metrics(source));
            } catch (IOException e) {
                return OptionalLong.empty();
            }
        }
        return droppedEvents(String.join("\n", pages));
    }

    static OptionalLong droppedEvents(String metrics) {
        return metrics.contains("events_dropped_total")
                ? OptionalLong.of(Math.round(ServerUsage.sum(metrics, "events_dropped_total")
                        + ServerUsage.sum(metrics, "hollow_events_dropped_total")))
                : OptionalLong.empty();
    }

    /** Returns the files of one member of the store, whose log has every write. */
    public StoreFiles firstMemberFiles() {
        return new StoreFiles(
                cluster.directory().data().resolve(cluster.components(ServiceKind.STORE).toList().getFirst().name()));
    }

    /** Returns the metrics of a service in the Prometheus text format. */
    public String metrics(Component component) throws IOException {
        return new String(management(component).read("prometheus", "text/plain"), UTF_8);
    }

    /** Shuts a service down gracefully, as in an upgrade, and returns when its next process has been started. */
    void restart(Component component) throws IOException {
        cluster.directory().supervisor().restart(component.name(), "restart requested", Lifecycle.STOP_GRACE);
    }

    /** Waits until all replicas of a service are ready. */
    void awaitReady(ServiceKind kind, Duration limit) throws InterruptedException {
        if (!Waiting.until(limit, () -> cluster.components(kind).map(this::management).allMatch(Management::isReady))) {
            throw new UserError("the service " + kind.key() + " is not ready; --timeout raises the time limit");
        }
    }

    private Management management(Component component) {
        return Management.of(cluster, component);
    }
}
