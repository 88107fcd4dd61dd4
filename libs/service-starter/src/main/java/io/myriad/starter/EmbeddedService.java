package io.myriad.starter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;

import io.myriad.starter.flags.FlagProperties;
import io.myriad.starter.flags.ServiceFlags;
import io.myriad.starter.jvm.DnsCacheTtl;

/**
 * The configuration of a service in a plain application context, for a process that runs several services or tests.
 * There is no auto-configuration: logging and the Actuator belong to the process.
 *
 * <p>
 * Startup has two steps, so that a service can be prepared while its dependencies are starting. Both throw the cause
 * that concerns the user, not Spring's wrappers.
 */
public final class EmbeddedService implements AutoCloseable {
    private final ConfigurableApplicationContext context;

    private EmbeddedService(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Creates the beans of a service from its flags and the environment variables. */
    public static EmbeddedService prepare(ServiceFlags flags, Class<?> configuration, String... arguments) {
        return prepare(flags, configuration, List.of(arguments), new StandardEnvironment());
    }

    /**
     * Creates the beans of a service.
     *
     * @param environment properties of lower precedence than the arguments; the service takes ownership of it
     * @param beans further beans that the configuration can inject
     */
    public static EmbeddedService prepare(ServiceFlags flags, Class<?> configuration, List<String> arguments,
            ConfigurableEnvironment environment, Object... beans) {
        DnsCacheTtl.shorten();
        FlagProperties properties = new FlagProperties(flags, environment);
        properties.addCommandLine(arguments);
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.setId(flags.name());
        context.setEnvironment(environment);
        context.getBeanFactory().registerSingleton(FlagProperties.BEAN_NAME, properties.resolve());
        ConfigurationPropertySources.attach(environment);
        for (Object bean : beans) {
            context.getBeanFactory().registerSingleton(bean.getClass().getName(), bean);
        }
        context.registerBean(AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME, ManualStart.class,
                ManualStart::new);
        context.register(configuration);
        try {
            context.refresh();
        } catch (RuntimeException e) {
            throw unwrap(e);
        }
        if (context.getBeanNamesForType(SharedMetrics.class).length == 0) {
            // Adds process_start_time_seconds, which all of upstream's components have.
            context.getBeanProvider(MeterRegistry.class).ifAvailable(new UptimeMetrics()::bindTo);
        }
        return new EmbeddedService(context);
    }

    /** Starts the service and returns its context; closing that stops the service. A failure closes it too. */
    public ConfigurableApplicationContext start() {
        try {
            context.start();
            return context;
        } catch (RuntimeException e) {
            context.close();
            throw unwrap(e);
        }
    }

    public ConfigurableApplicationContext context() {
        return context;
    }

    @Override
    public void close() {
        context.close();
    }

    private static RuntimeException unwrap(RuntimeException failure) {
        return switch (StartupFailures.cause(failure)) {
            case IOException e -> new UncheckedIOException(e.getMessage(), e);
            case RuntimeException e -> e;
            default -> failure;
        };
    }

    /** Leaves lifecycle beans stopped when the context is refreshed. */
    private static final class ManualStart extends DefaultLifecycleProcessor {
        @Override
        public void onRefresh() {}
    }
}
