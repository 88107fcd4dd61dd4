package io.myriad.store;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.support.GenericApplicationContext;

import io.myriad.store.raft.ReplicatedLog;
import io.myriad.store.server.member.StoreMember;

/** Registers the store's beans and its health indicator. */
final class StoreConfiguration {
    private static final Logger log = LoggerFactory.getLogger(StoreConfiguration.class);

    private StoreConfiguration() {}

    static void register(GenericApplicationContext context, StoreOptions options) {
        context.registerBean(StoreService.class, () -> service(context, options));
        context.registerBean("store", HealthIndicator.class, () -> {
            StoreService service = context.getBean(StoreService.class);
            return () -> health(service);
        });
    }

    private static StoreService service(GenericApplicationContext context, StoreOptions options) {
        StoreService service = new StoreService(options);
        service.failed().thenAccept(reason -> {
            log.error("Store failed, exiting for restart: {}", reason);
            // Not on this thread: it is the log's, which the context waits for.
            new Thread(context::close, "store-end").start();
        });
        gaugeLeadership(context.getBean(MeterRegistry.class), service);
        return service;
    }

    /** The leader's state, next to the JVM metrics. All other metrics are on the store's own page. */
    private static void gaugeLeadership(MeterRegistry registry, StoreService service) {
        Gauge.builder("etcd_server_has_leader", service, self -> leadership(self).known() ? 1 : 0).register(registry);
        Gauge.builder("etcd_server_is_leader", service, self -> leadership(self).local() ? 1 : 0).register(registry);
    }

    private static ReplicatedLog.Leadership leadership(StoreService service) {
        StoreMember member = service.member();
        return member == null ? ReplicatedLog.Leadership.NONE : member.log().leadership();
    }

    /**
     * Ready means that a leader is known, that this member can write, and that another one can be stopped: this one votes and
     * has the log.
     */
    private static Health health(StoreService service) {
        StoreMember member = service.member();
        if (member == null || !member.log().leadership().known()) {
            return Health.outOfService().withDetail("leader", "none").build();
        }
        if (!service.hasCaughtUp() || !member.isVoter()) {
            return Health.outOfService().withDetail("log", "incomplete").build();
        }
        String failure = member.failure();
        return (failure == null ? Health.up() : Health.down().withDetail("failure", failure))
                .withDetail("leader", Long.toHexString(member.log().leadership().leaderId())).build();
    }
}
