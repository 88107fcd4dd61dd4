package io.myriad.allinone;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.wait.Backoff;

/**
 * Applies the {@link ArgumentsFile} whenever it changes: services whose section differs are restarted, stopped or
 * added. A service that fails to start is retried with a backoff while the others keep running.
 */
final class ArgumentsFollower {
    private static final Logger log = LoggerFactory.getLogger(ArgumentsFollower.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Backoff RETRIES = new Backoff(1_000, 30_000);

    private final ArgumentsFile file;
    private final ServiceGroup services;
    private final boolean exitOnFailure;

    ArgumentsFollower(ArgumentsFile file, ServiceGroup services, boolean exitOnFailure) {
        this.file = file;
        this.services = services;
        this.exitOnFailure = exitOnFailure;
    }

    /** Follows the file until the thread is interrupted, or until a failure that ends the process. */
    void run() throws ServiceStartException, IOException, InterruptedException {
        file.await();
        String applied = "";
        long retryMillis = 0; // 0 while all services run
        long retryNanos = 0;
        while (true) {
            // A removed file does not stop the services.
            String text = file.read().orElse(applied);
            boolean changed = !text.equals(applied);
            if (changed || services.isRestartRequested() || (retryMillis > 0 && System.nanoTime() - retryNanos >= 0)) {
                retryMillis = apply(Arguments.parse(text))
                        ? 0
                        : RETRIES.nextMillis(changed ? 0 : retryMillis);
                retryNanos = System.nanoTime() + Duration.ofMillis(retryMillis).toNanos();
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
            log.debug("Startup failed", e);
            log.error("{}; retrying while the other services keep running", e.getMessage());
            return false;
        }
        file.report(arguments.generation(), Optional.empty());
        log.info("Running generation {}: {}", arguments.generation(), String.join(", ", arguments.sections().keySet()));
        return true;
    }
}
