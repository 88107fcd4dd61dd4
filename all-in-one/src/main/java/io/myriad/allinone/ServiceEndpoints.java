package io.myriad.allinone;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.actuate.info.InfoEndpoint;
import org.springframework.boot.micrometer.metrics.actuate.endpoint.MetricsEndpoint;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusOutputFormat;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusScrapeEndpoint;
import org.springframework.context.ConfigurableApplicationContext;

/** The Actuator endpoints that also answer for a single service, such as {@code /actuator/info/scheduler}. */
final class ServiceEndpoints {
    private ServiceEndpoints() {}

    /** The information of the process, with that of a service on top. */
    @Endpoint(id = "info")
    public static final class Information extends InfoEndpoint {
        private final List<InfoContributor> contributors;
        private final ServiceHost host;

        Information(List<InfoContributor> contributors, ServiceHost host) {
            super(contributors);
            this.contributors = contributors;
            this.host = host;
        }

        @ReadOperation
        public @Nullable Map<String, Object> ofService(@Selector String service) {
            ConfigurableApplicationContext context = host.context(service);
            if (context == null) {
                return null;
            }
            Info.Builder info = new Info.Builder();
            contributors.forEach(contributor -> contributor.contribute(info));
            context.getBeanProvider(InfoContributor.class).forEach(contributor -> contributor.contribute(info));
            return info.withDetail("service", service).build().getDetails();
        }
    }

    /** The metrics of the JVM, or those of a service with them. Services have metrics of the same name. */
    @WebEndpoint(id = "prometheus")
    public static final class Prometheus extends PrometheusScrapeEndpoint {
        private final ServiceHost host;

        Prometheus(ServiceHost host) {
            super(host.metrics().registry(), null);
            this.host = host;
        }

        @ReadOperation(producesFrom = PrometheusOutputFormat.class)
        public @Nullable WebEndpointResponse<byte[]> ofService(@Selector String service, PrometheusOutputFormat format,
                @Nullable Set<String> includedNames) {
            ConfigurableApplicationContext context = host.context(service);
            return context == null
                    ? null
                    : new PrometheusScrapeEndpoint(context.getBean(PrometheusRegistry.class), null).scrape(format,
                            includedNames);
        }
    }

    /** Returns the endpoint {@code metrics} for the meters of the process and of all services. */
    static MetricsEndpoint metrics(MeterRegistry process, ServiceHost host) {
        return new MetricsEndpoint(new SimpleMeterRegistry() {
            @Override
            public List<Meter> getMeters() {
                return Stream.concat(Stream.of(process), host.beans(MeterRegistry.class).stream())
                        .flatMap(registry -> registry.getMeters().stream()).toList();
            }
        });
    }
}
