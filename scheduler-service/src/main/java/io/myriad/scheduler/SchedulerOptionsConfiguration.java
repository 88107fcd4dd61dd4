package io.myriad.scheduler;

import java.nio.file.Path;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.api.version.Features;
import io.myriad.control.election.LeaderElection;
import io.myriad.control.kubeconfig.ClientConnection;
import io.myriad.control.serving.Serving;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.metrics.BuildInfo;
import io.myriad.scheduler.config.ConfigurationFile;
import io.myriad.scheduler.config.Scheduling;
import io.myriad.scheduler.properties.ConnectionProperties;
import io.myriad.scheduler.properties.LeaderElectionProperties;
import io.myriad.scheduler.properties.SchedulerProperties;
import io.myriad.starter.flags.PropertyConversion;
import io.myriad.starter.flags.TlsFlags;

/** Combines the configuration properties and the KubeSchedulerConfiguration into the scheduler's options. */
@Configuration(proxyBeanMethods = false)
@Import(PropertyConversion.class)
@EnableConfigurationProperties({ConnectionProperties.class, LeaderElectionProperties.class, SchedulerProperties.class})
final class SchedulerOptionsConfiguration {
    @Bean
    Features features(SchedulerProperties properties) {
        return Features.ofFlags(properties.emulatedVersion(), properties.featureGates());
    }

    @Bean
    BuildInfo buildInfo(Features features) {
        return BuildInfo.read(features.version().gitVersion());
    }

    @Bean
    SchedulerOptions schedulerOptions(SchedulerProperties properties, ConnectionProperties connection,
            LeaderElectionProperties election, Features features, Flags flags) {
        Serving serving = new Serving(connection.getBindAddress(), connection.getSecurePort(),
                connection.getTlsCertFile(),
                connection.getTlsPrivateKeyFile(), connection.getClientCaFile(),
                TlsFlags.rules(connection.getTlsMinVersion(), connection.getTlsCipherSuites()), flags::shown,
                features);
        Path config = properties.config();
        if (config == null) {
            return new SchedulerOptions(features,
                    new ClientConnection(connection.getKubeconfig(), connection.getServers()),
                    Scheduling.standard(properties.schedulerName()), leaderElection(election), serving);
        }
        if (flags.isGiven("--scheduler-name")) {
            throw new InvalidFlagException("--scheduler-name cannot be given with --config, whose profiles have names");
        }
        ConfigurationFile file = ConfigurationFile.read("--config", config);
        Path kubeconfig = connection.getKubeconfig() == null ? file.kubeconfig() : connection.getKubeconfig();
        return new SchedulerOptions(features, new ClientConnection(kubeconfig, connection.getServers()),
                file.scheduling(features),
                file.election(election, flags::isGiven), serving);
    }

    private static LeaderElection leaderElection(LeaderElectionProperties election) {
        return new LeaderElection(election.leaderElect(), election.leaderElectResourceNamespace(),
                election.leaderElectResourceName(), election.leaderElectLeaseDuration(),
                election.leaderElectRenewDeadline(), election.leaderElectRetryPeriod());
    }
}
