package io.myriad.hollow;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectBytes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.Selection;

/**
 * The Nodes and Leases that already exist when the process starts, as after a restart. Two lists replace four requests
 * for each of thousands of nodes. Each object is returned only once, since it may be stale afterwards. Thread-safe.
 */
final class ExistingNodes {
    private static final int PAGE_OBJECTS = 1_000;

    private final ApiClient client;
    private final ApiPath nodePath;
    private final ApiPath leasePath;
    private final Map<String, ApiObject> nodes = new ConcurrentHashMap<>();
    private final Map<String, ApiObject> leases = new ConcurrentHashMap<>();
    private @Nullable CompletableFuture<Void> listed;

    ExistingNodes(ApiClient client, ApiPath nodePath, ApiPath leasePath) {
        this.client = client;
        this.nodePath = nodePath;
        this.leasePath = leasePath;
    }

    /** Returns a future that completes when both lists are loaded. After a failure, the next call lists again. */
    synchronized CompletableFuture<Void> listed() {
        if (listed == null || listed.isCompletedExceptionally()) {
            listed = list(nodePath, "", nodes).thenCompose(done -> list(leasePath, "", leases));
        }
        return listed;
    }

    private CompletableFuture<Void> list(ApiPath path, String continueToken, Map<String, ApiObject> found) {
        return client.listAsync(path, Selection.ALL, PAGE_OBJECTS, continueToken).thenCompose((ListPage page) -> {
            page.items().forEach(object -> found.put(object.name(), object.snapshot()));
            return page.continueToken().isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : list(path, page.continueToken(), found);
        });
    }

    /** Removes and returns the named Node, or returns null. */
    @Nullable
    ApiObject takeNode(String name) {
        return nodes.remove(name);
    }

    /** Removes and returns a node's Lease as protobuf; empty if there is none. */
    byte[] takeLease(String name) {
        ApiObject lease = leases.remove(name);
        if (lease == null || lease.bytes().isJson()) {
            return new byte[0];
        }
        ObjectBytes bytes = lease.bytes();
        return Arrays.copyOfRange(bytes.bytes(), bytes.messageOffset(), bytes.messageOffset() + bytes.messageLength());
    }
}
