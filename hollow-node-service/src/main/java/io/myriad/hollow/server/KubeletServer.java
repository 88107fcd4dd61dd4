package io.myriad.hollow.server;

import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Predicate;

import io.micrometer.core.instrument.MeterRegistry;

import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;
import io.myriad.control.serving.SecurePort;
import io.myriad.control.serving.Serving;
import io.myriad.hollow.stats.NodePages;
import io.myriad.interpreter.limit.MemoryPool;
import io.myriad.interpreter.limit.ProgramExecutor;
import io.myriad.process.HeapShare;

/**
 * The HTTPS server shared by all simulated kubelets of this process. Each request is handled on its own virtual thread.
 */
public final class KubeletServer implements AutoCloseable {
    /** Sessions and followed logs may use a quarter of this service's heap share, and so may containers' files. */
    private static final int HEAP_SHARE_DIVISOR = 4;
    private static final int EVENT_LOOPS = 2;

    private final SecurePort port = new SecurePort("kubelet", EVENT_LOOPS);
    private final LogFollowers followers;
    private final Sessions sessions;
    private final LiveContainers containers;
    private final ContainerExits exits;
    private final KubeletApi api;

    private KubeletServer(ComponentPages pages, ClientAuthorizer authorizer, PodReader pods,
            Predicate<String> nodes, ProgramExecutor programs, InstantSource clock, MeterRegistry registry) {
        MemoryPool memory = new MemoryPool(HeapShare.INFORMERS.bytes() / HEAP_SHARE_DIVISOR);
        MemoryPool files = new MemoryPool(HeapShare.INFORMERS.bytes() / HEAP_SHARE_DIVISOR, 0);
        this.containers = new LiveContainers(pods, nodes, port.eventLoop(), port.threads(), files);
        this.exits = new ContainerExits(pods, containers, clock, port.eventLoop(), port.threads());
        ContainerLogs logs = new ContainerLogs(pods, programs, containers);
        this.followers = new LogFollowers(pods, clock, port.eventLoop(), port.threads(), memory);
        this.sessions = new Sessions(logs, followers, new SessionPrograms(pods, exits, clock, programs, memory));
        this.api = new KubeletApi(pages, new KubeletAuthorizer(authorizer), pods, nodes, logs, followers, sessions,
                clock);
        registry.gauge("hollow_kubelet_connections", port, SecurePort::connections);
        registry.gauge("hollow_kubelet_log_followers", followers, LogFollowers::size);
        registry.gauge("hollow_kubelet_file_bytes", files, MemoryPool::used);
        registry.gauge("hollow_kubelet_sessions", sessions, Sessions::size);
    }

    /**
     * Starts the server.
     *
     * @param pages the endpoints that every component serves
     * @param authorizer authorizes clients of the kubelet API
     * @param nodes tests whether this process simulates the named node
     * @param programs runs the commands of containers
     * @throws IOException if the port cannot be bound or the TLS files cannot be read; the message says which
     */
    public static KubeletServer start(Serving serving, ComponentPages pages, ClientAuthorizer authorizer,
            PodReader pods, Predicate<String> nodes, ProgramExecutor programs, InstantSource clock,
            MeterRegistry registry) throws IOException {
        KubeletServer server = new KubeletServer(pages, authorizer, pods, nodes, programs, clock, registry);
        server.port.listen(serving, server.api::serve);
        return server;
    }

    /** Returns the bound port. */
    public int port() {
        return port.port();
    }

    /** Returns the nodes' statistics, which must be told about the changes of pods. */
    public NodePages nodePages() {
        return api.nodePages;
    }

    /** Notes that a pod has changed or is gone. Cheap if it has had no sessions and its logs are not followed. Thread-safe. */
    public void podChanged(String namespace, String name) {
        followers.podChanged(namespace, name);
        containers.podChanged(namespace, name);
    }

    /** Receives the exits of containers that exec and attach sessions cause. */
    public interface ExitListener {
        /** Called on any thread, and may block. */
        void exited(String node, String podUid, String container, int exitCode);
    }

    /** Sets the listener for the exits that sessions cause. */
    public void onContainerExit(ExitListener listener) {
        exits.reportTo(listener);
    }

    @Override
    public void close() {
        port.close();
    }
}
