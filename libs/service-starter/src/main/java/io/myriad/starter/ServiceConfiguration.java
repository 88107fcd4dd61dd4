package io.myriad.starter;

import java.util.List;

import io.micrometer.core.instrument.Clock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.myriad.api.version.GatesWithoutEffect;
import io.myriad.flags.Flags;
import io.myriad.metrics.BuildInfo;
import io.myriad.metrics.MetricCatalog;
import io.myriad.metrics.MetricsText;
import io.myriad.metrics.ProcessMetrics;

/**
 * The beans that every service needs, with or without auto-configuration. The configuration of each service imports it.
 */
@Configuration(proxyBeanMethods = false)
public final class ServiceConfiguration {
    private static final Logger log = LoggerFactory.getLogger(ServiceConfiguration.class);

    @Bean
    InitializingBean featureGateWarnings(ObjectProvider<Flags> flags) {
        return () -> flags.ifAvailable(own -> GatesWithoutEffect
                .warnings(own.given().getOrDefault(GatesWithoutEffect.FLAG, List.of()))
                .forEach(warning -> log.warn("--{}: {}", GatesWithoutEffect.FLAG, warning)));
    }

    @Bean
    ServiceLifecycle serviceLifecycle(Service service) {
        return new ServiceLifecycle(service);
    }

    /** @param process the metrics of the JVM, if the service shares it with others */
    @Bean
    UpstreamNames prometheusRegistry(ObjectProvider<SharedMetrics> process) {
        SharedMetrics shared = process.getIfAvailable();
        return new UpstreamNames(shared == null ? new PrometheusRegistry() : shared.newServiceRegistry());
    }

    /** Declared here because {@code /metrics} on the secure port needs it even if the Actuator's export is off. */
    @Bean
    PrometheusMeterRegistry prometheusMeterRegistry(UpstreamNames registry) {
        PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, registry.meters(),
                Clock.SYSTEM);
        meters.config().meterFilter(MetricCatalog.descriptions());
        return meters;
    }

    /** A bean of its own, because Spring Boot has to add its filters to the registry before the first meter. */
    @Bean
    InitializingBean processMetrics(PrometheusMeterRegistry registry, ObjectProvider<BuildInfo> build) {
        return () -> {
            ProcessMetrics.register(registry);
            build.getIfAvailable(BuildInfo::read).register(registry);
        };
    }

    @Bean
    MetricsText metricsText(PrometheusMeterRegistry registry) {
        return new MetricsText(registry::scrape);
    }

}
