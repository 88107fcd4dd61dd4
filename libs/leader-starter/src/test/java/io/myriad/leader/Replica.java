package io.myriad.leader;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.integration.leader.event.AbstractLeaderEvent;

import io.myriad.control.election.Leadership;
import io.myriad.leader.host.HostClusterAutoConfiguration;

/** An application named "scheduler" that consists of the starter alone, and the leader events that it has published. */
public record Replica(ConfigurableApplicationContext context, List<String> events) implements AutoCloseable {
    @ImportAutoConfiguration({LeadershipAutoConfiguration.class, HostClusterAutoConfiguration.class})
    static class Application {}

    public static Replica start(Leadership leadership, Consumer<GenericApplicationContext> beans, String... arguments) {
        List<String> events = new CopyOnWriteArrayList<>();
        // The tests may run in a pod themselves.
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().remove(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        SpringApplication application = new SpringApplication(Application.class);
        application.setEnvironment(environment);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        // The class path has the application.yaml of the services that form the host cluster.
        application.setDefaultProperties(Map.of("spring.application.name", "scheduler", "spring.config.name", "none"));
        application.addInitializers((GenericApplicationContext context) -> {
            context.registerBean(Leadership.class, () -> leadership);
            context.addApplicationListener(event -> {
                if (event instanceof AbstractLeaderEvent change) {
                    events.add(change.getClass().getSimpleName() + " " + change.getRole());
                }
            });
            beans.accept(context);
        });
        return new Replica(application.run(arguments), events);
    }

    @Override
    public void close() {
        context.close();
    }
}
