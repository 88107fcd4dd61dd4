package io.myriad.control.informer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.Selection;

/**
 * Queries the current resource version of collections. Callers that arrive during a request share the next one, so a
 * thousand watches of one collection that broke together cost two requests. Thread-safe.
 */
final class VersionQuery {
    private final ApiClient client;
    private final Set<ApiPath> running = new HashSet<>();
    private final Map<ApiPath, CompletableFuture<String>> waiting = new HashMap<>();

    VersionQuery(ApiClient client) {
        this.client = client;
    }

    /**
     * Returns the collection's resource version as of some time after this call. Cancelling the future does not affect
     * other callers.
     */
    CompletableFuture<String> current(ApiPath path, Selection selection) {
        CompletableFuture<String> answer;
        synchronized (this) {
            CompletableFuture<String> shared = waiting.get(path);
            if (shared != null) {
                return shared.copy();
            }
            answer = new CompletableFuture<>();
            if (!running.add(path)) {
                waiting.put(path, answer);
                return answer.copy();
            }
        }
        send(path, selection, answer);
        return answer.copy();
    }

    private void send(ApiPath path, Selection selection, CompletableFuture<String> answer) {
        client.listAsync(path, selection, 1, "").thenApply(ListPage::resourceVersion).whenComplete((version, error) -> {
            CompletableFuture<String> next;
            synchronized (this) {
                next = waiting.remove(path);
                if (next == null) {
                    running.remove(path);
                }
            }
            if (next != null) {
                send(path, selection, next);
            }
            if (error == null) {
                answer.complete(version);
            } else {
                answer.completeExceptionally(error);
            }
        });
    }
}
