package io.myriad.allinone;

import java.util.List;

import io.micrometer.core.instrument.Clock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.springframework.boot.actuate.autoconfigure.context.properties.ConfigurationPropertiesReportEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.env.EnvironmentEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.logging.LoggersEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.management.HeapDumpWebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.management.ThreadDumpEndpointAutoConfiguration;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.micrometer.metrics.actuate.endpoint.MetricsEndpoint;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.jvm.JvmMetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.system.SystemMetricsAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.server.reactive.HttpHandler;

import io.myriad.apiserver.ClientsEndpoint;
import io.myriad.apiserver.WatchCachesEndpoint;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.http.ApiServer;
import io.myriad.controller.WorkQueuesEndpoint;
import io.myriad.hollow.HollowNodeService;
import io.myriad.hollow.NodesEndpoint;
import io.myriad.metrics.BuildInfo;
import io.myriad.scheduler.SchedulerService;
import io.myriad.scheduler.SchedulingQueueEndpoint;
import io.myriad.starter.Service;
import io.myriad.starter.actuator.ServiceActuatorAutoConfiguration;
import io.myriad.starter.actuator.ServiceLiveness;
import io.myriad.store.RaftEndpoint;
import io.myriad.store.StoreService;

/**
 * The Actuator of the process. It lists its auto-configurations: evaluating all of Spring Boot's would compete with the
 * start of the services for the processor.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication
@ImportAutoConfiguration({ApplicationAvailabilityAutoConfiguration.class, EndpointAutoConfiguration.class,
        JacksonEndpointAutoConfiguration.class, WebEndpointAutoConfiguration.class,
        HealthContributorRegistryAutoConfiguration.class, HealthEndpointAutoConfiguration.class,
        AvailabilityProbesAutoConfiguration.class, InfoContributorAutoConfiguration.class,
        LoggersEndpointAutoConfiguration.class, ThreadDumpEndpointAutoConfiguration.class,
        HeapDumpWebEndpointAutoConfiguration.class, EnvironmentEndpointAutoConfiguration.class,
        ConfigurationPropertiesReportEndpointAutoConfiguration.class, MetricsAutoConfiguration.class,
        JvmMetricsAutoConfiguration.class, SystemMetricsAutoConfiguration.class, HttpHandlerAutoConfiguration.class,
        WebFluxAutoConfiguration.class, ServiceActuatorAutoConfiguration.class, EndpointRoutesAutoConfiguration.class})
final class ActuatorConfiguration {
    private final ServiceHost host;

    ActuatorConfiguration(ServiceHost host) {
        this.host = host;
    }

    @Bean
    ProcessActuator processActuator(ConfigurableApplicationContext context, HttpHandler handler,
            HealthContributorRegistry health, WebEndpointProperties web) {
        return new ProcessActuator(context, handler, health, web.getBasePath());
    }

    @Bean
    ApplicationListener<ApplicationReadyEvent> attachServices(ProcessActuator actuator) {
        return event -> host.withActuator(actuator);
    }

    @Bean
    ServiceLiveness serviceLiveness() {
        return () -> host.beans(Service.class).stream().allMatch(Service::isLive);
    }

    @Bean
    PrometheusMeterRegistry processMeterRegistry() {
        return new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, host.metrics().registry(), Clock.SYSTEM);
    }

    @Bean
    MetricsEndpoint metricsEndpoint(PrometheusMeterRegistry registry) {
        return ServiceEndpoints.metrics(registry, host);
    }

    @Bean
    ServiceEndpoints.Prometheus prometheusEndpoint() {
        return new ServiceEndpoints.Prometheus(host);
    }

    @Bean
    ServiceEndpoints.Information infoEndpoint(List<InfoContributor> contributors) {
        return new ServiceEndpoints.Information(contributors, host);
    }

    /** Reports the version of Kubernetes that the services of this process emulate. */
    @Bean
    InfoContributor emulatedVersionInfoContributor() {
        return info -> host.beans(BuildInfo.class).stream().findAny()
                .ifPresent(build -> info.withDetail("kubernetesVersion", build.version()));
    }

    @Bean
    RaftEndpoint raftEndpoint() {
        return new RaftEndpoint(host.beans(StoreService.class));
    }

    @Bean
    WatchCachesEndpoint watchCachesEndpoint() {
        return new WatchCachesEndpoint(host.beans(Storages.class));
    }

    @Bean
    ClientsEndpoint clientsEndpoint() {
        return new ClientsEndpoint(host.beans(ApiServer.class));
    }

    @Bean
    WorkQueuesEndpoint workQueuesEndpoint() {
        return new WorkQueuesEndpoint(host.beans(WorkQueuesEndpoint.Source.class));
    }

    @Bean
    SchedulingQueueEndpoint schedulingQueueEndpoint() {
        return new SchedulingQueueEndpoint(host.beans(SchedulerService.class));
    }

    @Bean
    NodesEndpoint nodesEndpoint() {
        return new NodesEndpoint(host.beans(HollowNodeService.class));
    }
}
