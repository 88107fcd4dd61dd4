package io.myriad.test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A Kubernetes cluster in a child process, which ends on {@link #close} or with this JVM.
 *
 * <pre>{@code
 * try (MyriadCluster cluster = MyriadCluster.builder().nodes(3).manifests("classpath:crds").start()) {
 *     KubernetesClient client = cluster.createClient(KubernetesClient.class);
 * }
 * }</pre>
 */
public final class MyriadCluster extends ClusterScope {
    private MyriadCluster(ServerProcess server) {
        super(server, new Cleanup(), "");
    }

    /** Returns a builder. Without further settings, it starts the API server alone. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Creates a namespace with a unique name.
     *
     * @param prefix any text from which the start of the name is derived, such as the name of a test
     */
    public MyriadNamespace createNamespace(String prefix) {
        List<String> reply = server.call(request("create-namespace").with("prefix", prefix));
        Cleanup own = cleanup.child();
        own.add(() -> server.release(reply.get(0)));
        return new MyriadNamespace(server, own, reply.get(1));
    }

    /**
     * Makes nodes fail until the fault is closed. This affects all tests that use the cluster. Of the open faults of a
     * node, the latest applies.
     *
     * @param selector the name of a node, or a label selector
     */
    public Fault failNodes(String selector, NodeFailure failure) {
        return hold(request("fail-nodes").with("selector", selector).with("failure", failure.name()));
    }

    /**
     * Makes the API server unreachable for a while, and returns at once: open connections break, and new ones are
     * closed. This affects all tests that use the cluster. Controllers, nodes and this library's methods keep working.
     */
    public Fault outage(Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException("duration must be positive, not " + duration);
        }
        return hold(request("outage").with("duration", duration.toString()));
    }

    /** Closes the clients, stops the server and deletes its data. */
    @Override
    public void close() {
        server.closeAfter(cleanup);
    }

    /** The settings of a cluster. Methods that take several values add to those of earlier calls. */
    public static final class Builder {
        private final List<String> controllers = new ArrayList<>();
        private final List<String> manifests = new ArrayList<>();
        private final List<String> apiServerFlags = new ArrayList<>();
        private final List<String> controllerFlags = new ArrayList<>();
        private int nodes;
        private String nodePools = "";
        private String kubernetesVersion = "";

        private Builder() {}

        /**
         * Sets the number of simulated nodes, which are named {@code node-0}, {@code node-1} and so on. A cluster with
         * nodes has a scheduler, and all controllers unless {@link #controllers} names some.
         */
        public Builder nodes(int count) {
            if (count < 0) {
                throw new IllegalArgumentException("nodes must be 0 or more, not " + count);
            }
            nodes = count;
            return this;
        }

        /** Sets the location of a file of kind {@code NodePools}, for nodes with other resources, labels or zones. */
        public Builder nodePools(String location) {
            nodePools = location;
            return this;
        }

        /**
         * Adds controllers, as kube-controller-manager's {@code --controllers} does: a name such as
         * {@code namespace-controller}, {@code *} for all, or {@code -NAME} to exclude one.
         */
        public Builder controllers(String... names) {
            controllers.addAll(List.of(names));
            return this;
        }

        /** Adds manifests to {@linkplain ClusterScope#apply apply} at the start. */
        public Builder manifests(String... locations) {
            manifests.addAll(List.of(locations));
            return this;
        }

        /** Adds flags of kube-apiserver, each as {@code --name=value}. */
        public Builder apiServerFlags(String... flags) {
            apiServerFlags.addAll(List.of(flags));
            return this;
        }

        /** Adds flags of kube-controller-manager, each as {@code --name=value}. */
        public Builder controllerFlags(String... flags) {
            controllerFlags.addAll(List.of(flags));
            return this;
        }

        /**
         * Selects the version of Kubernetes, such as {@code 1.35}, {@code 1.35.*} or {@code v1.35.2}; the latest otherwise.
         * The patch version is ignored. The cluster does not start if this release of Myriad does not support the version.
         */
        public Builder kubernetesVersion(String version) {
            kubernetesVersion = version;
            return this;
        }

        /**
         * Starts a new cluster, and returns when its nodes are ready and its manifests are applied.
         *
         * @throws MyriadException if that fails; no process is left behind
         */
        public MyriadCluster start() {
            ServerProcess server = ServerProcess.start(startRequest());
            try {
                MyriadCluster cluster = new MyriadCluster(server);
                cluster.apply(manifests.toArray(String[]::new));
                return cluster;
            } catch (RuntimeException e) {
                server.close();
                throw e;
            }
        }

        /** Takes all attributes except the manifests. */
        Builder serverOf(MyriadTest test) {
            return nodes(test.nodes()).nodePools(test.nodePools()).controllers(test.controllers())
                    .apiServerFlags(test.apiServerFlags()).controllerFlags(test.controllerFlags())
                    .kubernetesVersion(test.kubernetesVersion());
        }

        Request startRequest() {
            return new Request("start").with("nodes", Integer.toString(nodes))
                    .with("nodePools", nodePools.isEmpty() ? List.of() : Locations.resolve(nodePools))
                    .with("controllers", controllers).with("apiServerFlags", apiServerFlags)
                    .with("controllerFlags", controllerFlags).with("kubernetesVersion", kubernetesVersion);
        }
    }
}
