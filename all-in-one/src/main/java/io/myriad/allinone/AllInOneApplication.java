package io.myriad.allinone;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.web.context.reactive.AnnotationConfigReactiveWebApplicationContext;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;

import io.myriad.flags.FlagValues;
import io.myriad.process.HeapShare;
import io.myriad.starter.MyriadService;
import io.myriad.starter.ServiceApplication;

/**
 * All services in one process. {@code --arguments=FILE} says which services run and with which flags. Each has an
 * application context of its own, with the same configuration as in its own process, so that it can be restarted alone.
 * The context of this application has the Actuator, and is refreshed while the services start.
 *
 * <p>
 * The process exits if no service runs, or with {@code --exit-on-failure} at the first failure.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@MyriadService(flags = AllInOneFlags.class)
@Import(ActuatorConfiguration.class)
public final class AllInOneApplication {
    private static final Logger log = LoggerFactory.getLogger(AllInOneApplication.class);

    /** Runs until the process is asked to terminate; then each service stops before its dependencies. */
    public static void main(String... arguments) {
        run(List::of, arguments);
    }

    /**
     * Runs like {@link #main}.
     *
     * @param beans creates further beans that each service can inject; called when the logging has been set up
     */
    public static void run(Supplier<List<Object>> beans, String... arguments) {
        HeapShare.shareAmongServices();
        SpringApplication application = new SpringApplication(AllInOneApplication.class);
        // ProcessActuator opens the web servers.
        application.setApplicationContextFactory(type -> type == WebApplicationType.REACTIVE
                ? new AnnotationConfigReactiveWebApplicationContext()
                : new AnnotationConfigApplicationContext());
        application.addInitializers(context -> startServices(context, beans.get()));
        if (InProcessApiServers.RECORDING) {
            application.addListeners((ApplicationListener<ApplicationReadyEvent>) event -> Thread.ofPlatform().daemon()
                    .name("recording").start(StandaloneRecording::run));
        }
        ServiceApplication.run(application, arguments);
    }

    private static void startServices(ConfigurableApplicationContext context, List<Object> beans) {
        String file = context.getEnvironment().getProperty("myriad.all-in-one.arguments", "");
        FlagValues.require(!file.isEmpty(), "--arguments", "must be specified");
        boolean exitOnFailure = context.getEnvironment().getProperty("myriad.all-in-one.exit-on-failure", Boolean.class,
                false);
        ServiceHost host = new ServiceHost(context.getEnvironment(), beans);
        context.getBeanFactory().registerSingleton("serviceHost", host);
        if (!(context instanceof ReactiveWebApplicationContext)) {
            host.withoutActuator();
        }
        ServiceGroup services = new ServiceGroup(host.definitions(), name -> {
            log.error("Service {} stopped unexpectedly, exiting for restart", name);
            // This thread closes the service's context, which the shutdown hook waits for.
            new Thread(() -> System.exit(1), "exit").start();
        });
        Runtime.getRuntime().addShutdownHook(new Thread(services::close, "shutdown"));
        Thread.ofPlatform().name("services")
                .start(() -> follow(new ArgumentsFile(Path.of(file)), services, exitOnFailure));
    }

    private static void follow(ArgumentsFile file, ServiceGroup services, boolean exitOnFailure) {
        try {
            new ArgumentsFollower(file, services, exitOnFailure).run();
        } catch (ServiceStartException e) {
            log.debug("Startup failed", e);
            services.close();
            // Last, because the command shows the last line of the log.
            log.error("{}", e.getMessage());
        } catch (IOException | InterruptedException | RuntimeException e) {
            log.error("Failed to apply {}", file.path(), e);
        }
        System.exit(1);
    }
}
