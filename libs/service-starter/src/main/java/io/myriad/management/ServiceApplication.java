package io.myriad.management;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;

import ch.qos.logback.classic.Level;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.boot.web.server.reactive.context.ReactiveWebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import io.myriad.flags.FlagTable;

/**
 * Creates the Spring application of a service. Beans are registered by code, without component scanning or
 * configuration classes, because those would dominate the start-up time of five services (see {@code
 * docs/design/processes.md}).
 */
public final class ServiceApplication {
    /** Logging is the process's, and Spring Boot sets it up anew for each application; several at once may meet in the middle. */
    private static final ReentrantLock LOGGING = new ReentrantLock();
    private static final Logger log = LoggerFactory.getLogger(ServiceApplication.class);

    static {
        DnsCacheTtl.shorten();
    }

    private ServiceApplication() {}

    /**
     * What the main method of a service does: answers {@code --help}, or runs the service until the process is asked to end. Why it cannot is one line on stderr, and exit
     * code 1.
     *
     * @param service makes the service that a command line asks for
     */
    public static void main(FlagTable flags, Function<String[], PreparedService> service, String... arguments) {
        // Embedding programs read the help to learn which flags there are.
        if (List.of(arguments).contains("--help") || List.of(arguments).contains("-h")) {
            System.out.print(flags.usage());
            return;
        }
        HeapSizer.start();
        try {
            service.apply(arguments).runProcess();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            System.err.println(flags.program() + ": " + reason(e));
            System.exit(1);
        }
    }

    /**
     * Makes the application of a service. Its management port answers already; the service itself waits for
     * {@link PreparedService#start}.
     *
     * @param name what the application is called
     * @param managementPort where health and metrics are served, on the loopback interface; 0: nowhere
     * @param beans registers the beans: exactly one {@link Service}, what it needs, and indicators of its health. A
     *        {@link io.micrometer.core.instrument.MeterRegistry} is there.
     * @throws RuntimeException what a bean could not be made for
     */
    public static PreparedService prepare(String name, int managementPort, Consumer<GenericApplicationContext> beans) {
        SpringApplication application = new Functional(beans, managementPort);
        application.setBannerMode(Banner.Mode.OFF);
        application.setLogStartupInfo(false);
        application.setRegisterShutdownHook(false);
        boolean managed = managementPort != 0;
        application.setWebApplicationType(managed ? WebApplicationType.REACTIVE : WebApplicationType.NONE);
        application.setApplicationContextFactory(
                type -> managed ? new ReactiveWebServerApplicationContext() : new GenericApplicationContext());
        application.setDefaultProperties(Map.of("spring.application.name", name, "spring.jmx.enabled", "false"));
        return new PreparedService(name, run(application));
    }

    /** The same as the service's flags have it. */
    public static PreparedService prepare(String name, ServiceOptions options,
            Consumer<GenericApplicationContext> beans) {
        // Spring Boot has set up the log when the first bean is registered.
        return prepare(name, options.managementPort(), context -> {
            options.logFormat().apply();
            beans.accept(context);
        });
    }

    /** Sets what is logged, while no other service of the process sets up the log. */
    public static void logLevel(String logger, Level level) {
        LOGGING.lock();
        try {
            ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(logger)).setLevel(level);
        } finally {
            LOGGING.unlock();
        }
    }

    /** Holds {@link #LOGGING} until the context is there: what is before that is about the environment, and logging. */
    private static ConfigurableApplicationContext run(SpringApplication application) {
        application.addInitializers(context -> LOGGING.unlock());
        LOGGING.lock();
        try {
            return application.run();
        } catch (RuntimeException e) {
            if (!isExplained(cause(e))) {
                log.error("Failed to start", e);
            }
            throw e;
        } finally {
            if (LOGGING.isHeldByCurrentThread()) {
                LOGGING.unlock();
            }
        }
    }

    /** Why a service could not be made or started, in one line for the user: the first of its causes that is about what the user gave. */
    public static String reason(Throwable failure) {
        Throwable cause = cause(failure);
        if (cause instanceof PortInUseException inUse) {
            return "--management-port: port " + inUse.getPort() + " is in use";
        }
        String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return cause instanceof NoSuchFileException ? text + ": no such file" : text;
    }

    private static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof IllegalArgumentException)
                && !(cause instanceof IOException) && !(cause instanceof PortInUseException)) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Whether the one line of {@link #reason} is all that the user needs; a mistake of the program's needs its stack trace as well. */
    static boolean isExplained(Throwable cause) {
        return cause instanceof IllegalArgumentException || cause instanceof IOException
                || cause instanceof PortInUseException || cause.getClass().getName().startsWith("io.myriad.");
    }

    /** An application whose only source is code. */
    private static final class Functional extends SpringApplication {
        private final Consumer<GenericApplicationContext> beans;
        private final int managementPort;

        Functional(Consumer<GenericApplicationContext> beans, int managementPort) {
            // It insists on a source; none is loaded.
            super(ServiceApplication.class);
            this.beans = beans;
            this.managementPort = managementPort;
        }

        @Override
        protected void load(ApplicationContext context, Object[] sources) {
            GenericApplicationContext registry = (GenericApplicationContext) context;
            ManagementBeans.register(registry, managementPort);
            beans.accept(registry);
            for (String name : registry.getDefaultListableBeanFactory().getBeanNamesForType(Service.class,
                    false, false)) {
                // Its life cycle closes it; the context would do so again.
                registry.getBeanDefinition(name).setDestroyMethodName("");
            }
            registry.registerBean(ServiceLifecycle.class, () -> new ServiceLifecycle(registry.getBean(Service.class)));
        }
    }
}
