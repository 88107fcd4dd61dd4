package io.myriad.allinone;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.management.HeapSizer;
import io.myriad.metrics.HeapShare;

/**
 * All services in one process: {@code --arguments=FILE} says which and with which flags ({@link ArgumentsFile}). When the
 * file changes, the services that have changed in it are restarted, stopped or added.
 *
 * <p>A service that fails to start is retried with a backoff while the others keep running. The process exits if no service
 * runs, or with {@code --exit-on-failure} at the first failure.
 */
public final class AllInOneApplication {
    private static final Logger log = LoggerFactory.getLogger(AllInOneApplication.class);
    private static final String ARGUMENTS_FLAG = "--arguments=";
    private static final String EXIT_FLAG = "--exit-on-failure";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final long FIRST_RETRY_SECONDS = 1;
    private static final long LONGEST_RETRY_SECONDS = 30;

    private final ArgumentsFile file;
    private final ServiceGroup services;
    private final boolean exitOnFailure;

    AllInOneApplication(ArgumentsFile file, ServiceGroup services, boolean exitOnFailure) {
        this.file = file;
        this.services = services;
        this.exitOnFailure = exitOnFailure;
    }

    /** Runs until the process is asked to end; then every service stops before those that it needs. */
    public static void main(String... arguments) {
        boolean exitOnFailure = arguments.length == 2 && List.of(arguments).getLast().equals(EXIT_FLAG);
        if (arguments.length != (exitOnFailure ? 2 : 1) || !arguments[0].startsWith(ARGUMENTS_FLAG)) {
            System.err.println("all-in-one: expects " + ARGUMENTS_FLAG + "FILE [" + EXIT_FLAG + "]");
            System.exit(1);
        }
        HeapShare.shareAmongServices();
        HeapSizer.start();
        Path path = Path.of(arguments[0].substring(ARGUMENTS_FLAG.length()));
        ServiceGroup services = new ServiceGroup(Services.ALL, name -> {
            log.error("Service {} stopped unexpectedly, exiting for restart", name);
            // Not on this thread: it is the one that closes the service's context.
            new Thread(() -> System.exit(1), "exit").start();
        });
        Runtime.getRuntime().addShutdownHook(new Thread(services::close, "shutdown"));
        try {
            new AllInOneApplication(new ArgumentsFile(path), services, exitOnFailure).run();
        } catch (ServiceStartException e) {
            log.debug("failed", e);
            services.close();
            // Last of all, for the last line of a log is what its reader sees first.
            log.error("{}", e.getMessage());
            System.exit(1);
        } catch (IOException | InterruptedException e) {
            log.error("Failed to read {}", path, e);
            System.exit(1);
        }
    }

    /** Follows the file until the thread is interrupted, or until a failure that ends the process. */
    void run() throws ServiceStartException, IOException, InterruptedException {
        file.await();
        String applied = "";
        long retrySeconds = 0; // none: all services run
        long retryNanos = 0;
        while (true) {
            // That the file was removed is no request to stop everything.
            String text = file.read().orElse(applied);
            boolean changed = !text.equals(applied);
            if (changed || retrySeconds > 0 && System.nanoTime() - retryNanos >= 0) {
                retrySeconds = apply(Arguments.parse(text))
                        ? 0
                        : Math.clamp(changed ? 0 : 2 * retrySeconds, FIRST_RETRY_SECONDS, LONGEST_RETRY_SECONDS);
                retryNanos = System.nanoTime() + Duration.ofSeconds(retrySeconds).toNanos();
                applied = text;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Returns whether all services run. */
    private boolean apply(Arguments arguments) throws ServiceStartException, IOException, InterruptedException {
        try {
            services.apply(arguments);
        } catch (ServiceStartException e) {
            file.report(arguments.generation(), Optional.of(String.valueOf(e.getMessage())));
            if (exitOnFailure || services.isEmpty()) {
                throw e;
            }
            log.debug("failed", e);
            log.error("{}; retrying while the other services keep running", e.getMessage());
            return false;
        }
        file.report(arguments.generation(), Optional.empty());
        log.info("Running generation {}: {}", arguments.generation(), String.join(", ", arguments.sections().keySet()));
        return true;
    }
}
