package io.myriad.hollow;

import java.io.IOException;

import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.control.queue.QueueDelays;
import io.myriad.metrics.MetricsText;
import io.myriad.starter.ServiceConfiguration;
import io.myriad.starter.actuator.Readiness;

/** Wires the simulated nodes. */
@Configuration(proxyBeanMethods = false)
@Import({ServiceConfiguration.class, HollowNodeOptionsConfiguration.class})
public final class HollowNodeConfiguration {
    /** {@link HollowNodeService} closes them, after the loop that uses them. */
    @Bean(destroyMethod = "")
    NodeClients nodeClients(HollowNodeOptions options, MeterRegistry registry) throws IOException {
        return new NodeClients(options, registry);
    }

    @Bean(destroyMethod = "")
    HollowNodeService hollowNodeService(HollowNodeOptions options, NodeClients clients, MeterRegistry registry,
            MetricsText metricsText) {
        return new HollowNodeService(options, clients, registry, metricsText);
    }

    /** Ready means that all nodes of this process have been registered, have had their Lease, and have listed their pods. */
    @Bean
    Readiness nodesHealthIndicator(HollowNodeService service, MeterRegistry registry) {
        return new Readiness(() -> (service.isLive() && service.hasStarted()
                ? Health.up()
                : Health.outOfService()).withDetail("nodes", service.nodes()).withDetail("ready", service.readyNodes())
                .withDetails(Readiness.progress(service.readyNodes()))
                .withDetails(Readiness.warnings(QueueDelays.warnings(registry))).build());
    }

    @Bean
    InfoContributor roleInfoContributor() {
        return info -> info.withDetail("role", "active");
    }
}
