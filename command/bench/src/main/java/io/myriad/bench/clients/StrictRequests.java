package io.myriad.bench.clients;

import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.myriad.api.StatusException;
import io.myriad.bench.Target;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.TransportException;
import io.myriad.terminal.Progress;

/**
 * Sends requests without retries, and counts those that fail. A request that certainly was not sent, as after a refused
 * connection, goes to the next address. Thread-safe.
 */
public final class StrictRequests implements AutoCloseable {
    private static final int CLIENTS = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** A stopping server may refuse a stream, and then the next connection. */
    private static final int REFUSALS_PER_SERVER = 2;
    private static final int MAX_DISTINCT_ERRORS = 20;

    private final List<ApiClient> clients;
    private final Progress progress;
    private Map<String, Integer> errors = new LinkedHashMap<>();

    StrictRequests(Target target, Progress progress) {
        this.clients = Stream.generate(() -> target.connectWithoutRetries(TIMEOUT)).limit(CLIENTS).toList();
        this.progress = progress;
    }

    /** Returns the response, or nothing if the request has failed. The caller's number selects the connection. */
    Optional<ApiResponse> send(int caller, ApiRequest request) {
        try {
            return Optional.of(sendOnce(clients.get(caller % CLIENTS), request));
        } catch (StatusException e) {
            // Without its resource versions and object numbers, one cause is one error.
            String message = e.status().message().replaceAll("\\d{2,}", "N");
            failed(request.method() + ": " + e.status().code() + " " + message);
        } catch (TransportException e) {
            failed(request.method() + ": " + e.getMessage());
        }
        return Optional.empty();
    }

    /** Sends a request to the first address that takes it, with a client that does not retry. */
    public static ApiResponse sendOnce(ApiClient client, ApiRequest request) {
        for (int attempt = 1;; attempt++) {
            try {
                return client.send(request);
            } catch (TransportException e) {
                if (e.mayHaveBeenSent() || attempt == REFUSALS_PER_SERVER * client.servers().size()) {
                    throw e;
                }
            }
        }
    }

    private synchronized void failed(String error) {
        String key = errors.size() < MAX_DISTINCT_ERRORS || errors.containsKey(error) ? error : "other errors";
        if (errors.merge(key, 1, Integer::sum) == 1 && !Thread.currentThread().isInterrupted()) {
            progress.line("   A request failed at " + InstantSource.system().instant() + ": " + key);
        }
    }

    /** Returns the number of failed requests since the last call, by error. */
    synchronized Map<String, Integer> takeErrors() {
        Map<String, Integer> taken = errors;
        errors = new LinkedHashMap<>();
        return taken;
    }

    @Override
    public void close() {
        clients.forEach(ApiClient::close);
    }
}
