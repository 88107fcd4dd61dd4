package io.myriad.hollow.server;

import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Predicate;

import io.micrometer.core.instrument.MeterRegistry;

import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;
import io.myriad.control.serving.SecurePort;
import io.myriad.control.serving.Serving;
import io.myriad.hollow.program.MemoryPool;
import io.myriad.hollow.program.ProgramExecutor;
import io.myriad.metrics.HeapShare;

/** The HTTPS server of all kubelets of the process. Each request is handled on a virtual thread of its own. */
public final class KubeletServer implements AutoCloseable {
    /** Sessions and followed logs may use a quarter of the heap share of the nodes. */
    private static final int HEAP_SHARE_DIVISOR = 4;
    private static final int EVENT_LOOPS = 2;

    private final SecurePort port = new SecurePort("kubelet", EVENT_LOOPS);
    private final LogFollowers followers;
    private final Sessions sessions;
    private final KubeletApi api;

    private KubeletServer(ComponentPages pages, ClientAuthorizer authorizer, PodReader pods,
            Predicate<String> nodes, ProgramExecutor programs, InstantSource clock, MeterRegistry registry) {
        MemoryPool memory = new MemoryPool(HeapShare.INFORMERS.bytes() / HEAP_SHARE_DIVISOR);
        ContainerLogs logs = new ContainerLogs(pods, programs);
        this.followers = new LogFollowers(pods, clock, port.eventLoop(), port.threads(), memory);
        this.sessions = new Sessions(pods, logs, followers, clock, programs, memory);
        this.api = new KubeletApi(pages, new KubeletAuthorizer(authorizer), pods, nodes, logs, followers, sessions,
                clock);
        registry.gauge("hollow_kubelet_connections", port, SecurePort::connections);
        registry.gauge("hollow_kubelet_log_followers", followers, LogFollowers::size);
        registry.gauge("hollow_kubelet_sessions", sessions, Sessions::size);
    }

    /**
     * Starts serving.
     *
     * @param pages what every component serves
     * @param authorizer who may use the kubelets' API
     * @param nodes whether a name is that of a node of this process
     * @param programs runs the commands of containers
    * @throws IOException when the port cannot be had or the files cannot be read; the message says which
     */
    public static KubeletServer start(Serving serving, ComponentPages pages, ClientAuthorizer authorizer,
            PodReader pods, Predicate<String> nodes, ProgramExecutor programs, InstantSource clock,
            MeterRegistry registry) throws IOException {
        KubeletServer server = new KubeletServer(pages, authorizer, pods, nodes, programs, clock, registry);
        server.port.listen(serving, server.api::serve);
        return server;
    }

    /** The port that is listened on. */
    public int port() {
        return port.port();
    }

    /** A pod is not what it was: who follows it wants to know. Cheap if nobody does; any thread. */
    public void podChanged(String namespace, String name) {
        followers.podChanged(namespace, name);
    }

    @Override
    public void close() {
        port.close();
    }
}
