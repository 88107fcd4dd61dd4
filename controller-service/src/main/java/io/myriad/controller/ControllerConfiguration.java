package io.myriad.controller;

import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.control.component.ReplicatedComponent;
import io.myriad.control.election.Leadership;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.files.FileErrors;
import io.myriad.leader.LeadershipConfiguration;
import io.myriad.metrics.MetricsText;
import io.myriad.starter.ServiceConfiguration;
import io.myriad.starter.actuator.Readiness;

/** Wires the controller manager. */
@Configuration(proxyBeanMethods = false)
@Import({ServiceConfiguration.class, LeadershipConfiguration.class, ControllerOptionsConfiguration.class})
public final class ControllerConfiguration {
    /** The part before the slash is the field manager, which GitOps tools expect to be upstream's. */
    private static final String USER_AGENT = "kube-controller-manager/myriad";

    /** The API client, informers, election and secure port. {@link ControllerService} closes them. */
    @Bean(destroyMethod = "")
    ReplicatedComponent component(ControllerOptions options, MeterRegistry registry, MetricsText metricsText) {
        return reportingInvalidFiles(() -> new ReplicatedComponent(new ReplicatedComponent.Settings(
                options.election().name(), options.api(), USER_AGENT, options.election(), options.serving()), registry,
                metricsText));
    }

    @Bean(destroyMethod = "")
    ControllerService controllerService(ControllerOptions options, ReplicatedComponent component,
            MeterRegistry registry) {
        AfterStart afterStart = new AfterStart();
        ControllerContext context = new ControllerContext("", options.features(), component.client(),
                new ClusterInformers(component.informers()), registry, InstantSource.system(), System::nanoTime,
                () -> ThreadLocalRandom.current().nextLong(), afterStart);
        List<Controller> controllers = reportingInvalidFiles(
                () -> Controllers.create(options, component.authorities(), context));
        return new ControllerService(component, controllers, afterStart);
    }

    @Bean
    Leadership leadership(ReplicatedComponent component) {
        return component.leadership();
    }

    /** A standby is ready too, so leadership is only a detail. */
    @Bean
    Readiness controllersHealthIndicator(ReplicatedComponent component, Leadership leadership) {
        return new Readiness(() -> Readiness.of(component.problem())
                .withDetails(Readiness.progress(component.listedObjects())).withDetail("leading", leadership.isLeader())
                .withDetail("leader", leadership.holder()).withDetails(Readiness.warnings(component.warnings()))
                .build());
    }

    @Bean
    WorkQueuesEndpoint.Source workQueues(MeterRegistry registry) {
        return new WorkQueuesEndpoint.Source(registry);
    }

    private interface FileReader<T> {
        T read() throws IOException;
    }

    private static <T> T reportingInvalidFiles(FileReader<T> reader) {
        try {
            return reader.read();
        } catch (IOException e) {
            throw new ControllerStartException(FileErrors.describe(e));
        } catch (IllegalArgumentException e) {
            throw new ControllerStartException(String.valueOf(e.getMessage()));
        }
    }
}
