package io.myriad.allinone;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

import io.myriad.starter.EmbeddedService;
import io.myriad.starter.RestartRequestedEvent;
import io.myriad.starter.SharedMetrics;
import io.myriad.starter.flags.ServiceFlags;

/** Creates the application contexts of the services, and connects them with the Actuator and logging of the process. */
final class ServiceHost {
    private final ConfigurableEnvironment environment;
    /** The property sources that services inherit, without the flags of other services that are added later. */
    private final List<PropertySource<?>> inherited;
    private final ProcessLogging logging;
    private final SharedMetrics metrics = new SharedMetrics(new PrometheusRegistry());
    private final Object[] sharedBeans;
    private final Map<String, ConfigurableApplicationContext> contexts = new ConcurrentHashMap<>();
    private final CompletableFuture<Optional<ProcessActuator>> actuator = new CompletableFuture<>();

    /** @param beans further beans that each service can inject */
    ServiceHost(ConfigurableEnvironment environment, List<Object> beans) {
        this.environment = environment;
        this.sharedBeans = Stream.concat(Stream.of(metrics), beans.stream()).toArray();
        this.inherited = environment.getPropertySources().stream()
                .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)
                        && !source.getName().equals(CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME))
                .toList();
        this.logging = new ProcessLogging(environment);
    }

    List<ServiceDefinition> definitions() {
        return Services.ALL.stream()
                .map(entry -> new ServiceDefinition(entry.name(), entry.dependencies(),
                        flags -> new Hosted(entry, flags)))
                .toList();
    }

    /** Attaches all services, present and future, to the Actuator. */
    void withActuator(ProcessActuator started) {
        actuator.complete(Optional.of(started));
    }

    void withoutActuator() {
        new UptimeMetrics()
                .bindTo(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, metrics.registry(), Clock.SYSTEM));
        actuator.complete(Optional.empty());
    }

    SharedMetrics metrics() {
        return metrics;
    }

    /** Returns the context of a service, or null if it does not run. */
    @Nullable
    ConfigurableApplicationContext context(String service) {
        return contexts.get(service);
    }

    /** Returns the beans of a type in the services that run at the time of each call. */
    <T> ObjectProvider<T> beans(Class<T> type) {
        return new ObjectProvider<>() {
            @Override
            public Stream<T> stream() {
                return contexts.values().stream()
                        .flatMap(context -> context.getBeanFactory().getBeanProvider(type).stream());
            }
        };
    }

    private ConfigurableEnvironment newEnvironment(String service) {
        ConfigurableEnvironment own = new AbstractEnvironment() {};
        own.setActiveProfiles(environment.getActiveProfiles());
        own.getPropertySources().addLast(new MapPropertySource("service", Map.of("spring.application.name", service)));
        inherited.forEach(own.getPropertySources()::addLast);
        return own;
    }

    private final class Hosted implements ServiceDefinition.Instance {
        private final String name;
        private final EmbeddedService service;
        private final Runnable restoreLogLevels;
        private final CompletableFuture<Runnable> detach;
        private volatile boolean restartRequested;

        Hosted(Services.Entry entry, List<String> arguments) {
            this.name = entry.name();
            ServiceFlags flags = entry.flags().get();
            this.service = EmbeddedService.prepare(flags, entry.configuration(), arguments, newEnvironment(name),
                    sharedBeans);
            ConfigurableApplicationContext context = service.context();
            this.restoreLogLevels = logging.apply(flags, context.getEnvironment());
            contexts.put(name, context);
            context.addApplicationListener(
                    (ApplicationListener<RestartRequestedEvent>) event -> restartRequested = true);
            this.detach = actuator.thenApplyAsync(
                    started -> started.map(present -> present.attach(name, context)).orElse(() -> {}),
                    Thread.ofPlatform().name(name + "-management")::start);
        }

        @Override
        public void start(Runnable onClosed) {
            try {
                service.start()
                        .addApplicationListener((ApplicationListener<ContextClosedEvent>) event -> onClosed.run());
            } catch (RuntimeException e) {
                close();
                throw e;
            }
        }

        @Override
        public boolean isRestartRequested() { return restartRequested; }

        @Override
        public void awaitManagement() {
            detach.join();
        }

        /** The port is free afterwards, unless the process exits before its Actuator has started. */
        @Override
        public void close() {
            contexts.remove(name);
            service.close();
            restoreLogLevels.run();
            CompletableFuture<Void> detached = detach.thenAccept(Runnable::run).exceptionally(neverAttached -> null);
            if (actuator.isDone()) {
                detached.join();
            }
        }
    }
}
