package io.myriad.store;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.support.GenericApplicationContext;

import io.myriad.metrics.MetricsText;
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
        PrometheusMeterRegistry registry = context.getBean(PrometheusMeterRegistry.class);
        StoreService service = new StoreService(options, registry, new MetricsText(registry::scrape));
        service.failed().thenAccept(reason -> {
            log.error("Store failed, exiting for restart: {}", reason);
            // Not on this thread: it is the log's, which the context waits for.
            new Thread(context::close, "store-end").start();
        });
        return service;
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
