package io.myriad.store;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.metrics.MetricsText;
import io.myriad.starter.RestartRequestedEvent;
import io.myriad.starter.ServiceConfiguration;
import io.myriad.starter.actuator.Readiness;
import io.myriad.store.api.Member;
import io.myriad.store.failpoint.Failpoints;
import io.myriad.store.server.member.StoreMember;

/** Wires the store. */
@Configuration(proxyBeanMethods = false)
@Import({ServiceConfiguration.class, StoreOptionsConfiguration.class})
public final class StoreConfiguration {
    private static final Logger log = LoggerFactory.getLogger(StoreConfiguration.class);

    @Bean(destroyMethod = "")
    StoreService storeService(StoreOptions options, MeterRegistry registry, MetricsText metricsText,
            ConfigurableApplicationContext context) {
        try {
            Failpoints.start();
        } catch (IllegalArgumentException e) {
            throw new StoreStartException(String.valueOf(e.getMessage()));
        }
        FileMetrics.register(options, registry);
        StoreService service = new StoreService(options, registry, metricsText);
        var _ = service.failed().thenAccept(reason -> {
            log.error("Store failed, exiting for restart: {}", reason);
            // This is the thread of the Raft log, for which closing the context waits.
            new Thread(context::close, "store-end").start();
        });
        var _ = service.restored().thenRun(() -> context.publishEvent(new RestartRequestedEvent(service)));
        return service;
    }

    @Bean
    Readiness storeHealthIndicator(StoreService service) {
        return new Readiness(() -> health(service));
    }

    @Bean
    InfoContributor roleInfoContributor(StoreService service) {
        return info -> {
            StoreMember member = service.member();
            if (member != null) {
                RaftEndpoint.RaftStatus raft = RaftEndpoint.status(member);
                info.withDetail("role", raft.role()).withDetail("leader", raft.leader());
                restartObstacle(member).ifPresent(obstacle -> info.withDetail("restartObstacle", obstacle));
            }
        };
    }

    /** Returns why the other voters would have no quorum without this member, unless they never can. */
    private static Optional<String> restartObstacle(StoreMember member) {
        List<Member> voters = member.machine().membership().voters();
        List<String> silent = voters.stream()
                .filter(voter -> voter.getID() != member.bootstrap().self().id()
                        && !member.replication().responds(voter.getID()))
                .map(voter -> String.join(",", voter.getPeerURLsList())).toList();
        return silent.isEmpty() || voters.size() - 1 - silent.size() > voters.size() / 2
                ? Optional.empty()
                : Optional.of("the quorum needs it, since there is no response from " + String.join(" and ", silent));
    }

    /**
     * Ready means that a leader is known and that this member can write, votes, has caught up and has verified its data, so that a rolling
     * update may stop the next member.
     */
    private static Health health(StoreService service) {
        StoreMember member = service.member();
        String waiting = service.waiting();
        if (waiting != null) {
            // `myriad recover` looks for this key.
            return Health.outOfService().withDetail("missingData", waiting).build();
        }
        if (member == null) {
            return Health.outOfService().withDetail("leader", "none")
                    .withDetail("data", "loading, " + (service.loadedBytes() >> 20) + " MiB read")
                    .withDetails(Readiness.progress(service.loadedBytes())).build();
        }
        if (!member.log().leadership().known()) {
            return Health.outOfService().withDetail("leader", "none").build();
        }
        if (!service.hasCaughtUp() || member.replication().isBehind()) {
            return Health.outOfService().withDetails(member.replication().progress())
                    .withDetails(Readiness.progress(service.loadedBytes() + member.replication().position())).build();
        }
        if (!member.isVoter()) {
            return Health.outOfService().withDetail("vote", "not a voter yet").build();
        }
        String failure = member.failure();
        OptionalLong verified = member.verifiedBytes();
        if (failure == null && verified.isPresent()) {
            return Health.outOfService().withDetail("data", "verifying, " + (verified.getAsLong() >> 20) + " MiB read")
                    .withDetails(Readiness.progress(service.loadedBytes() + verified.getAsLong())).build();
        }
        return (failure == null ? Health.up() : Health.down().withDetail("failure", failure))
                .withDetails(
                        Readiness.warnings(Stream.of(member.quotaShortage().stream(), member.inconsistency().stream(),
                                service.damagedFiles().stream()).flatMap(lines -> lines).toList()))
                .withDetail("leader", Long.toHexString(member.log().leadership().leaderId())).build();
    }
}
