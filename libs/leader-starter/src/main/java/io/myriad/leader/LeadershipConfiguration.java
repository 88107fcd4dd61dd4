package io.myriad.leader;

import java.util.Map;

import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

import io.myriad.control.election.Leadership;

/**
 * Leader events, info and health for the context's {@link Leadership} bean. Loads nothing of fabric8 or Spring Cloud,
 * so a context without auto-configuration can import it cheaply.
 */
@Configuration(proxyBeanMethods = false)
public class LeadershipConfiguration {
    /** The role defaults to the application's name. */
    @Bean
    public LeaseContext leaseContext(Leadership leadership, Environment environment) {
        return new LeaseContext(leadership, environment.getProperty("spring.cloud.kubernetes.leader.role",
                environment.getProperty("spring.application.name", "leader")));
    }

    @Bean
    public LeaderEvents leaderEvents(Leadership leadership, LeaseContext context, ApplicationEventPublisher publisher) {
        LeaderEvents events = new LeaderEvents(context, publisher);
        leadership.addListener(events::leadershipChanged);
        return events;
    }

    @Bean
    public InfoContributor leaderInfoContributor(LeaseContext context) {
        return info -> {
            Map<String, Object> election = context.details();
            info.withDetail("role", Boolean.TRUE.equals(election.get("isLeader")) ? "leader" : "standby")
                    .withDetail("leader", election.get("holderIdentity")).withDetail("leaderElection", election);
        };
    }

    /** Always up, because a standby is healthy too. */
    @Bean
    public HealthIndicator leaderElectionHealthIndicator(LeaseContext context) {
        return () -> Health.up().withDetails(context.details()).build();
    }
}
