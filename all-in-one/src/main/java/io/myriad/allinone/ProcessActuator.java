package io.myriad.allinone;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.server.Shutdown;
import org.springframework.boot.web.server.WebServer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.PropertySource;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ServerHttpRequest;

import io.myriad.starter.actuator.Readiness;
import io.myriad.starter.flags.FlagProperties;

/**
 * Serves the one Actuator of the process on the management port of each service. There, readiness, {@code info} and
 * {@code prometheus} describe that service, and all other endpoints the process.
 */
final class ProcessActuator implements AutoCloseable {
    private final ConfigurableApplicationContext process;
    private final HttpHandler handler;
    private final HealthContributorRegistry health;
    private final String basePath;
    private final InetAddress address;
    private final @Nullable WebServer own;

    ProcessActuator(ConfigurableApplicationContext process, HttpHandler handler, HealthContributorRegistry health,
            String basePath) {
        this.process = process;
        this.handler = handler;
        this.health = health;
        this.basePath = basePath;
        Binder properties = Binder.get(process.getEnvironment());
        this.address = properties.bind("management.server.address", InetAddress.class)
                .orElseGet(() -> properties.bind("server.address", InetAddress.class).get());
        int port = properties.bind("management.server.port", Integer.class).orElse(-1);
        this.own = port < 0 ? null : listen(port, handler);
    }

    /**
     * Adds a service's health, flags and configuration properties to the Actuator, and opens its management port.
     *
     * @return reverts all of it
     */
    synchronized Runnable attach(String name, ConfigurableApplicationContext service) {
        int port = service.getEnvironment().getRequiredProperty("myriad." + name + ".management-port", Integer.class);
        Deque<Runnable> undo = new ArrayDeque<>();
        service.getBeansOfType(Readiness.class).forEach((bean, indicator) -> {
            String contributor = bean.replace("HealthIndicator", "");
            health.registerContributor(contributor, indicator);
            undo.push(() -> health.unregisterContributor(contributor));
        });
        PropertySource<?> flags = Objects
                .requireNonNull(
                        service.getEnvironment().getPropertySources().get(FlagProperties.effectiveSourceName(name)));
        process.getEnvironment().getPropertySources().addFirst(flags);
        undo.push(() -> process.getEnvironment().getPropertySources().remove(flags.getName()));
        BeanDefinitionRegistry beans = (BeanDefinitionRegistry) process.getBeanFactory();
        service.getBeansWithAnnotation(ConfigurationProperties.class).forEach((bean, properties) -> {
            RootBeanDefinition bound = new RootBeanDefinition(properties.getClass());
            bound.setInstanceSupplier(() -> properties);
            bound.setAttribute(BindMethod.class.getName(), BindMethod.VALUE_OBJECT);
            beans.registerBeanDefinition(bean, bound);
            undo.push(() -> beans.removeBeanDefinition(bean));
        });
        Runnable detach = () -> detach(undo);
        if (port != 0) {
            try {
                undo.push(
                        listen(port, (request, response) -> handler.handle(forService(name, request), response))::stop);
            } catch (RuntimeException e) {
                detach.run();
                throw e;
            }
        }
        return detach;
    }

    private synchronized void detach(Deque<Runnable> undo) {
        undo.forEach(Runnable::run);
    }

    private ServerHttpRequest forService(String name, ServerHttpRequest request) {
        String path = request.getPath().value();
        String readiness = basePath + "/health/readiness";
        if (path.equals(readiness) || path.startsWith(readiness + "/")) {
            return request.mutate()
                    .path(basePath + "/health/" + name + "-readiness" + path.substring(readiness.length())).build();
        }
        boolean perService = path.equals(basePath + "/info") || path.equals(basePath + "/prometheus");
        return perService ? request.mutate().path(path + "/" + name).build() : request;
    }

    private WebServer listen(int port, HttpHandler portHandler) {
        NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory(port);
        factory.setAddress(address);
        factory.setShutdown(Shutdown.IMMEDIATE);
        WebServer server = factory.getWebServer(portHandler);
        server.start();
        return server;
    }

    @Override
    public void close() {
        if (own != null) {
            own.stop();
        }
    }
}
