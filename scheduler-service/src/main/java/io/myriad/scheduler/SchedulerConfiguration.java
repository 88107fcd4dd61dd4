package io.myriad.scheduler;

import java.io.IOException;

import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.control.component.ReplicatedComponent;
import io.myriad.control.election.LeaderElection;
import io.myriad.control.election.Leadership;
import io.myriad.leader.LeadershipConfiguration;
import io.myriad.metrics.MetricsText;
import io.myriad.starter.ServiceConfiguration;
import io.myriad.starter.actuator.Readiness;

/** Wires the scheduler. */
@Configuration(proxyBeanMethods = false)
@Import({ServiceConfiguration.class, LeadershipConfiguration.class, SchedulerOptionsConfiguration.class})
public final class SchedulerConfiguration {
    /** The part before the slash is the field manager, which matches upstream's. */
    private static final String USER_AGENT = "kube-scheduler/myriad";

    /** The API client, informers, election and secure port. {@link SchedulerService} closes them. */
    @Bean(destroyMethod = "")
    ReplicatedComponent component(SchedulerOptions options, MeterRegistry registry, MetricsText metricsText)
            throws IOException {
        LeaderElection election = options.election();
        String name = election.enabled() ? election.name() : options.scheduling().profiles().getFirst().schedulerName();
        return new ReplicatedComponent(
                new ReplicatedComponent.Settings(name, options.api(), USER_AGENT, election, options.serving()),
                registry,
                metricsText);
    }

    @Bean(destroyMethod = "")
    SchedulerService schedulerService(SchedulerOptions options, ReplicatedComponent component, MeterRegistry registry)
            throws IOException {
        return new SchedulerService(options.scheduling().with(options.features()), options.features(), component,
                registry);
    }

    @Bean
    Leadership leadership(ReplicatedComponent component) {
        return component.leadership();
    }

    /** Ready means that scheduling could begin at once, whether or not this replica leads. */
    @Bean
    Readiness schedulerHealthIndicator(ReplicatedComponent component, Leadership leadership) {
        return new Readiness(
                () -> Readiness.of(component.problem()).withDetails(Readiness.progress(component.listedObjects()))
                        .withDetail("leader", leadership.isLeader())
                        .withDetails(Readiness.warnings(component.warnings())).build());
    }
}
