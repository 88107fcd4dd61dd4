package io.myriad.starter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.support.EnvironmentPostProcessorApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.ClassPathResource;

import io.myriad.flags.Flags;
import io.myriad.starter.actuator.ManagementDefaults;
import io.myriad.starter.flags.FlagProperties;
import io.myriad.starter.flags.ServiceFlags;
import io.myriad.starter.logging.LogRateLimiter;
import io.myriad.starter.logging.ServiceLogConverters;
import io.myriad.starter.logging.ServiceName;

/** Prepares the environment of a {@link MyriadService}, in three steps that interleave with Spring Boot's. */
abstract sealed class ServiceEnvironmentListener
        implements
            ApplicationListener<ApplicationEnvironmentPreparedEvent>,
            Ordered {
    @Override
    public final void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        ServiceFlags flags = ServiceApplication.flags(event.getSpringApplication());
        if (flags != null) {
            prepare(flags, event);
        }
    }

    abstract void prepare(ServiceFlags flags, ApplicationEnvironmentPreparedEvent event);

    /** Parses the command line, which may select the configuration files and profiles. */
    static final class BeforeConfigData extends ServiceEnvironmentListener {
        @Override
        void prepare(ServiceFlags flags, ApplicationEnvironmentPreparedEvent event) {
            new FlagProperties(flags, event.getEnvironment()).addCommandLine(List.of(event.getArgs()));
        }

        @Override
        public int getOrder() { return EnvironmentPostProcessorApplicationListener.DEFAULT_ORDER - 1; }
    }

    /** Resolves the flags from all property sources, and adds the defaults of this starter. */
    static final class BeforeLogging extends ServiceEnvironmentListener {
        private static final String DEFAULTS = "service-defaults.yaml";

        @Override
        void prepare(ServiceFlags flags, ApplicationEnvironmentPreparedEvent event) {
            ConfigurableEnvironment environment = event.getEnvironment();
            Flags resolved = new FlagProperties(flags, environment).resolve();
            event.getSpringApplication().addInitializers(
                    context -> context.getBeanFactory().registerSingleton(FlagProperties.BEAN_NAME, resolved));
            ManagementDefaults.apply(environment, flags.defaultManagementPort());
            try {
                new YamlPropertySourceLoader().load(DEFAULTS, new ClassPathResource(DEFAULTS, MyriadService.class))
                        .forEach(environment.getPropertySources()::addLast);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            ServiceLogConverters.register();
            ServiceName.set(flags.name());
        }

        @Override
        public int getOrder() { return LoggingApplicationListener.DEFAULT_ORDER - 1; }
    }

    /** Adds the log filter, which the initialization of the logging system would have removed. */
    static final class AfterLogging extends ServiceEnvironmentListener {
        @Override
        void prepare(ServiceFlags flags, ApplicationEnvironmentPreparedEvent event) {
            LogRateLimiter.install();
        }

        @Override
        public int getOrder() { return LoggingApplicationListener.DEFAULT_ORDER + 1; }
    }
}
