package io.myriad.controller;

import java.io.IOException;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.support.GenericApplicationContext;

import io.myriad.files.FileErrors;
import io.myriad.management.Readiness;
import io.myriad.metrics.MetricsText;

/** Wires the controllers. */
final class ControllerConfiguration {
    private ControllerConfiguration() {}

    static void register(GenericApplicationContext context, ControllerOptions options) {
        context.registerBean(ControllerService.class,
                () -> service(options, context.getBean(PrometheusMeterRegistry.class)));
        // Whether this replica leads is a detail: a standby is ready too.
        context.registerBean("controllers", HealthIndicator.class, () -> {
            ControllerService service = context.getBean(ControllerService.class);
            return () -> Readiness.of(service.problem())
                    .withDetail("leading", service.leading()).withDetail("leader", service.leader()).build();
        });
    }

    private static ControllerService service(ControllerOptions options, PrometheusMeterRegistry registry) {
        try {
            return new ControllerService(options, registry, new MetricsText(registry::scrape));
        } catch (IOException e) {
            throw new ControllerStartException(FileErrors.describe(e));
        } catch (IllegalArgumentException e) {
            throw new ControllerStartException(String.valueOf(e.getMessage()));
        }
    }
}
