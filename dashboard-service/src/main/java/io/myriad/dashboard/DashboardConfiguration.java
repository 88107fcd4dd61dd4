package io.myriad.dashboard;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.kubeconfig.ClientConnection;
import io.myriad.control.kubeconfig.Host;
import io.myriad.control.kubeconfig.KubeConfigFiles;
import io.myriad.dashboard.action.Actions;
import io.myriad.dashboard.action.LocalPools;
import io.myriad.dashboard.action.Pools;
import io.myriad.dashboard.action.ScriptedPools;
import io.myriad.dashboard.cluster.ClusterWatch;
import io.myriad.dashboard.controlplane.ActuatorProbe;
import io.myriad.dashboard.controlplane.ControlPlaneMonitor;
import io.myriad.dashboard.controlplane.LeaseProbe;
import io.myriad.dashboard.feed.Details;
import io.myriad.dashboard.feed.Feed;
import io.myriad.dashboard.properties.ClusterProperties;
import io.myriad.dashboard.properties.PageProperties;
import io.myriad.dashboard.web.ApiRoutes;
import io.myriad.dashboard.web.Logins;
import io.myriad.dashboard.web.PageServer;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.starter.ServiceConfiguration;
import io.myriad.starter.actuator.Readiness;
import io.myriad.starter.flags.PropertyConversion;

/** Wires the dashboard. */
@Configuration(proxyBeanMethods = false)
@Import({ServiceConfiguration.class, PropertyConversion.class})
@EnableConfigurationProperties({ClusterProperties.class, PageProperties.class})
final class DashboardConfiguration {
    private static final String USER_AGENT = "myriad-dashboard";

    private final ClusterProperties properties;
    private final PageProperties page;
    private final InstantSource clock = InstantSource.system();

    DashboardConfiguration(ClusterProperties properties, PageProperties page) {
        this.properties = properties;
        this.page = page;
    }

    /** With a context, the cluster is a user's, and is reached as by kubectl. */
    @Bean
    ClientOptions clientOptions() throws IOException {
        Path file = properties.kubeconfig();
        if (file == null || properties.context().isEmpty()) {
            ClientOptions options = new ClientConnection(file, properties.servers()).config()
                    .options(properties.servers(), USER_AGENT);
            // Each server is tried once, since pages and polls repeat their requests anyway.
            return options.withRetriesMax(options.servers().size() - 1).withRoute(options.route().monitored());
        }
        List<Path> files = Files.exists(file)
                ? List.of(file)
                : Stream.of(file.toString().split(File.pathSeparator, -1)).map(Path::of).toList();
        ClientOptions options = KubeConfigFiles.read(files).context(properties.context()).forUser(Host.system(),
                USER_AGENT);
        return properties.servers().isEmpty()
                ? options
                : ClientOptions.of(properties.servers(), options.credentials(), USER_AGENT).withRoute(options.route());
    }

    @Bean
    ApiClient apiClient(ClientOptions options, MeterRegistry registry) {
        return ApiClient.create(options, registry);
    }

    @Bean
    ClusterWatch clusterWatch(ApiClient client, MeterRegistry registry) {
        return new ClusterWatch(client, registry, clock);
    }

    @Bean
    ControlPlaneMonitor controlPlaneMonitor(ClientOptions options, ApiClient client) {
        return new ControlPlaneMonitor(properties.actuators().isEmpty()
                ? new LeaseProbe(client, clock)
                : new ActuatorProbe(properties.actuators(), properties.actuatorServerName(),
                        properties.actuatorTokenFile(), options.credentials()),
                clock);
    }

    @Bean
    PageServer pageServer(ApiClient client, ClusterWatch cluster, ControlPlaneMonitor controlPlane) throws IOException {
        Pools pools = pools();
        Feed.Settings settings = new Feed.Settings(
                properties.clusterName().isEmpty()
                        ? client.servers().getFirst().getAuthority()
                        : properties.clusterName(),
                !properties.actuators().isEmpty(), properties.actions(), pools != null);
        ApiRoutes routes = new ApiRoutes(query -> new Feed(settings, cluster, controlPlane, query),
                new Details(client, cluster),
                properties.actions() ? new Actions(client, cluster, pools) : null);
        return new PageServer(page, new Logins(page.stateDir(), clock), routes);
    }

    private @Nullable Pools pools() {
        Path home = properties.myriadHome();
        if (home != null) {
            return new LocalPools(home, properties.clusterName(), JavaCommand.ofThisProcess());
        }
        Path script = properties.scaleScript();
        return script == null ? null : new ScriptedPools(script);
    }

    @Bean(destroyMethod = "")
    DashboardService dashboardService(ClusterWatch cluster, ControlPlaneMonitor controlPlane, PageServer server,
            ConfigurableApplicationContext context) {
        Optional<ProcessHandle> parent = ProcessHandle.of(page.parentPid());
        return new DashboardService(cluster, controlPlane, server, () -> {
            if (page.parentPid() != 0 && parent.filter(ProcessHandle::isAlive).isEmpty()) {
                Thread.ofPlatform().name("parent-exit").start(context::close);
            }
        });
    }

    @Bean
    Readiness informersHealthIndicator(ClusterWatch cluster) {
        return new Readiness(() -> (cluster.isSynced() ? Health.up() : Health.outOfService()).build());
    }
}
