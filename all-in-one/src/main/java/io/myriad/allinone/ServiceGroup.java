package io.myriad.allinone;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.starter.StartupFailures;
import io.myriad.starter.logging.ServiceName;

/**
 * Starts and stops the services of this process in the order of their dependencies. A service is prepared while its
 * dependencies start, but not earlier, to leave the processor to them. Each can be restarted while the others run.
 *
 * <p>{@link #apply} is called by one thread; {@link #close} may be called by any, at any time.
 */
final class ServiceGroup {
    private static final Logger log = LoggerFactory.getLogger(ServiceGroup.class);

    private final List<ServiceDefinition> table;
    private final Consumer<String> onUnexpectedEnd;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Set<String> ending = ConcurrentHashMap.newKeySet();
    private final Set<Thread> starters = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private record Running(Arguments.Section section, ServiceDefinition.Instance handle) {}

    /**
     * @param table all known services, each after its dependencies
     * @param onUnexpectedEnd receives the name of a service that has stopped by itself
     */
    ServiceGroup(List<ServiceDefinition> table, Consumer<String> onUnexpectedEnd) {
        this.table = table;
        this.onUnexpectedEnd = onUnexpectedEnd;
    }

    /**
     * Starts, restarts and stops services to match the arguments, and returns when they run.
     *
     * @throws ServiceStartException if a service fails to start; services that do not depend on it are started anyway
     */
    void apply(Arguments arguments) throws ServiceStartException, InterruptedException {
        Set<String> known = Set.copyOf(table.stream().map(ServiceDefinition::name).toList());
        for (String name : arguments.sections().keySet()) {
            if (!known.contains(name)) {
                throw new ServiceStartException("unknown service '" + name + "', expected one of " + String.join(", ",
                        table.stream().map(ServiceDefinition::name).toList()));
            }
        }
        for (ServiceDefinition service : table.reversed()) {
            Running current = running.get(service.name());
            if (current != null && (current.handle().isRestartRequested()
                    || !current.section().equals(arguments.sections().get(service.name())))) {
                stop(service.name());
            }
        }
        Map<String, CompletableFuture<Void>> starts = new LinkedHashMap<>();
        for (ServiceDefinition service : table) {
            Arguments.Section section = arguments.sections().get(service.name());
            if (section != null && !running.containsKey(service.name())) {
                List<String> needed = service.dependencies();
                List<String> before = table.stream().filter(other -> needed.contains(other.name()))
                        .flatMap(other -> other.dependencies().stream()).toList();
                starts.put(service.name(), start(service, section, all(starts, before), all(starts, needed)));
            }
        }
        await(starts);
        for (String name : starts.keySet()) {
            awaitManagement(name);
        }
    }

    /** Whether a service has asked to be restarted, which the next {@link #apply} does. */
    boolean isRestartRequested() {
        return running.values().stream().anyMatch(service -> service.handle().isRestartRequested());
    }

    /** Whether no service runs. */
    boolean isEmpty() { return running.isEmpty(); }

    /** Returns a future that completes when the pending starts of the named services have completed. */
    private static CompletableFuture<Void> all(Map<String, CompletableFuture<Void>> starts, List<String> names) {
        return CompletableFuture.allOf(starts.entrySet().stream().filter(start -> names.contains(start.getKey()))
                .map(Map.Entry::getValue).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> start(ServiceDefinition service, Arguments.Section section,
            CompletableFuture<Void> mayMake,
            CompletableFuture<Void> mayStart) {
        CompletableFuture<Void> start = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                ServiceName.set(service.name());
                mayMake.join();
                start(service, section, mayStart);
                start.complete(null);
            } catch (CompletionException | CancellationException dependencyFailed) {
                start.cancel(false);
            } catch (Throwable failure) {
                start.completeExceptionally(failure);
            } finally {
                starters.remove(Thread.currentThread());
            }
        }, service.name());
        starters.add(thread);
        thread.start();
        return start;
    }

    private void start(ServiceDefinition service, Arguments.Section section, CompletableFuture<Void> mayStart)
            throws Exception {
        long makeNanos = System.nanoTime();
        String name = service.name();
        ServiceDefinition.Instance made = service.factory().create(section.flags());
        long madeNanos = System.nanoTime();
        try {
            mayStart.join();
        } catch (CompletionException | CancellationException dependencyFailed) {
            made.close();
            throw dependencyFailed;
        }
        long startNanos = System.nanoTime();
        ending.remove(name);
        made.start(() -> {
            if (!closed && !ending.contains(name)) {
                onUnexpectedEnd.accept(name);
            }
        });
        running.put(name, new Running(section, made));
        if (closed) {
            stop(name);
        } else {
            log.info("Prepared in {} ms, started in {} ms", (madeNanos - makeNanos) / 1_000_000,
                    (System.nanoTime() - startNanos) / 1_000_000);
        }
    }

    private static void await(Map<String, CompletableFuture<Void>> starts)
            throws ServiceStartException, InterruptedException {
        ServiceStartException first = null;
        for (Map.Entry<String, CompletableFuture<Void>> start : starts.entrySet()) {
            try {
                start.getValue().get();
            } catch (CancellationException dependencyFailed) {
                // The failure of its dependency is reported instead.
            } catch (ExecutionException e) {
                Throwable cause = e.getCause() == null ? e : e.getCause();
                if (first == null) {
                    first = new ServiceStartException(
                            start.getKey() + " failed to start: " + StartupFailures.describe(cause),
                            cause);
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** No dependent service waits for a management port, since the Actuator may start later than the services. */
    private void awaitManagement(String name) throws ServiceStartException {
        Running service = running.get(name);
        try {
            if (service != null) {
                service.handle().awaitManagement();
            }
        } catch (RuntimeException e) {
            stop(name);
            throw new ServiceStartException(name + " failed to start: " + StartupFailures.describe(e), e);
        }
    }

    private void stop(String name) {
        ending.add(name);
        Running service = running.remove(name);
        if (service == null) {
            return;
        }
        long startNanos = System.nanoTime();
        try {
            service.handle().close();
            log.info("Stopped {} in {} ms", name, (System.nanoTime() - startNanos) / 1_000_000);
        } catch (Exception e) {
            log.error("Failed to stop {}", name, e);
        }
    }

    /** Stops all services, each before its dependencies, and interrupts those that are starting. */
    void close() {
        closed = true;
        starters.forEach(Thread::interrupt);
        for (ServiceDefinition service : table.reversed()) {
            stop(service.name());
        }
    }
}
