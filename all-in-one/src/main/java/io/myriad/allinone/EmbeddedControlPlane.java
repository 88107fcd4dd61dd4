package io.myriad.allinone;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.AbstractEnvironment;

/** The services inside another program, without an Actuator. They read no environment variables. */
public final class EmbeddedControlPlane implements AutoCloseable {
    private final ServiceHost host;
    private final ServiceGroup services;
    private volatile @Nullable String stopped;

    /**
     * Creates a control plane that does not run yet.
     *
     * @param beans further beans that each service can inject
     */
    public EmbeddedControlPlane(List<Object> beans) {
        this.host = new ServiceHost(new AbstractEnvironment() {}, beans);
        this.services = new ServiceGroup(host.definitions(), name -> stopped = name);
        host.withoutActuator();
    }

    /**
     * Returns when the services run.
     *
     * @param arguments the services and their flags, as in the file of {@code --arguments}
     */
    public void start(String arguments) throws IOException, InterruptedException {
        try {
            services.apply(Arguments.parse(arguments));
        } catch (ServiceStartException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the beans of a type in the running services. */
    public <T> ObjectProvider<T> beans(Class<T> type) {
        return host.beans(type);
    }

    /** Returns the name of a service that has stopped by itself. */
    public Optional<String> stoppedService() {
        return Optional.ofNullable(stopped);
    }

    @Override
    public void close() {
        services.close();
    }
}
