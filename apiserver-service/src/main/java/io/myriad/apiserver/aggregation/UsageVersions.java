package io.myriad.apiserver.aggregation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;

import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;

/**
 * A version for the inputs of each namespace's pod metrics: its pods, and which nodes are {@link Measured}. It lets an
 * autoscaler find out that nothing has changed, without a list. The informers start with the first request. Thread-safe.
 */
public final class UsageVersions implements AutoCloseable {
    /** Namespaces share this many counters, so that nothing is kept for deleted ones. A collision only costs a list. */
    private static final int COUNTERS = 1 << 14;

    private final Supplier<ResourceCatalog.State> catalog;
    /** Keeps the versions of different servers apart. */
    private final String server = UUID.randomUUID().toString();
    private final AtomicLongArray podChanges = new AtomicLongArray(COUNTERS);
    private final AtomicLong nodeChanges = new AtomicLong();
    private List<LocalInformer> informers = List.of();
    private boolean closed;
    private volatile boolean synced;

    public UsageVersions(Supplier<ResourceCatalog.State> catalog) {
        this.catalog = catalog;
    }

    /** Returns the version for a namespace; empty if it is not known. Read it before the objects. */
    public String of(String namespace) {
        return namespace.isEmpty() || !(synced || start())
                ? ""
                : server + "." + nodeChanges.get() + "." + podChanges.get(counter(namespace));
    }

    private static int counter(String namespace) {
        return Math.floorMod(namespace.hashCode(), COUNTERS);
    }

    /** Starts the informers unless they run, and returns whether they have synced. */
    private synchronized boolean start() {
        ServedResource pods = catalog.get().served(SimulatedMetrics.PODS);
        ServedResource nodes = catalog.get().served(SimulatedMetrics.NODES);
        if (closed || pods == null || nodes == null) {
            return false;
        }
        if (informers.isEmpty()) {
            informers = List.of(new LocalInformer("pods", pods.storage(), new PodHandler()).start(),
                    new LocalInformer("nodes", nodes.storage(), new NodeHandler(nodes)).start());
        }
        synced = informers.stream().allMatch(informer -> informer.synced().isDone());
        return synced;
    }

    private final class PodHandler implements LocalInformer.Handler {
        @Override
        public void changed(CachedObject pod) {
            podChanges.incrementAndGet(counter(pod.namespace()));
        }

        @Override
        public void removed(String namespace, String name) {
            podChanges.incrementAndGet(counter(namespace));
        }
    }

    private final class NodeHandler implements LocalInformer.Handler {
        private final ServedResource resource;
        private final Map<String, Measured> known = new HashMap<>();

        NodeHandler(ServedResource resource) {
            this.resource = resource;
        }

        @Override
        public void changed(CachedObject node) {
            Measured now = Measured.of(resource.form().decodeLazily(node));
            if (known.put(node.name(), now) != now) {
                nodeChanges.incrementAndGet();
            }
        }

        @Override
        public void removed(String namespace, String name) {
            known.remove(name);
            nodeChanges.incrementAndGet();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        synced = false;
        informers.forEach(LocalInformer::close);
    }
}
