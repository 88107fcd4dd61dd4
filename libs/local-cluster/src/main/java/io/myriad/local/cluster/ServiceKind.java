package io.myriad.local.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import io.myriad.local.settings.ClusterSize;
import io.myriad.local.settings.ExtraFlags;

/**
 * The services of a cluster with their main classes and flags, in dependency order: each depends on those before it,
 * and is stopped before them.
 */
public enum ServiceKind {
    /** The replacement for etcd. */
    STORE("store", "io.myriad.store.StoreApplication", 25, List.of(Port.CLIENT, Port.PEER, Port.MANAGEMENT)) {
        @Override
        public int count(ClusterSize size) {
            return size.stores();
        }

        @Override
        List<String> flags(Cluster cluster, Component component) {
            Pki pki = cluster.directory().pki();
            String clientUrl = cluster.url(component, Port.CLIENT);
            String peerUrl = cluster.url(component, Port.PEER);
            String members = cluster.components(STORE).map(store -> store.name() + "=" + cluster.url(store, Port.PEER))
                    .collect(Collectors.joining(","));
            List<String> flags = new ArrayList<>(List.of("--name=" + component.name(),
                    "--data-dir=" + cluster.directory().data().resolve(component.name()),
                    "--listen-client-urls=" + clientUrl,
                    "--advertise-client-urls=" + clientUrl, "--listen-peer-urls=" + peerUrl,
                    "--initial-advertise-peer-urls=" + peerUrl,
                    "--initial-cluster=" + members, "--initial-cluster-state=new",
                    "--initial-cluster-token=myriad-" + cluster.name(),
                    "--cert-file=" + pki.certificate(Pki.Identity.STORE_SERVER),
                    "--key-file=" + pki.key(Pki.Identity.STORE_SERVER),
                    "--trusted-ca-file=" + pki.certificate(Pki.Authority.STORE), "--client-cert-auth=true",
                    "--peer-cert-file=" + pki.certificate(Pki.Identity.STORE_PEER),
                    "--peer-key-file=" + pki.key(Pki.Identity.STORE_PEER),
                    "--peer-trusted-ca-file=" + pki.certificate(Pki.Authority.STORE), "--peer-client-cert-auth=true",
                    // A small cache suffices: API servers cache all objects and read them only at startup.
                    "--value-cache-bytes=" + (4 << 20),
                    "--quota-reserve-percent=10",
                    // Otherwise each restart would renew the TTL of all Events.
                    "--feature-gates=LeaseCheckpoint=true",
                    management(cluster, component), "--rejoin-when-empty=true", "--corrupt-check-time=1m"));
            if (Files.exists(cluster.directory().initialSnapshot())) {
                flags.add("--initial-snapshot=" + cluster.directory().initialSnapshot());
            }
            return flags;
        }
    },
    /** The replacement for kube-apiserver. */
    APISERVER("apiserver", "io.myriad.apiserver.ApiserverApplication", 35, List.of(Port.SECURE, Port.MANAGEMENT)) {
        @Override
        public int count(ClusterSize size) {
            return size.apiservers();
        }

        @Override
        List<String> flags(Cluster cluster, Component component) {
            Pki pki = cluster.directory().pki();
            String stores = cluster.components(STORE).map(store -> cluster.size().inOneProcess()
                    ? "in-process://" + Cluster.ADDRESS + ":" + cluster.port(store, Port.CLIENT)
                    : cluster.url(store, Port.CLIENT)).collect(Collectors.joining(","));
            List<String> flags = new ArrayList<>(List.of("--etcd-servers=" + stores,
                    "--etcd-cafile=" + pki.certificate(Pki.Authority.STORE),
                    "--etcd-certfile=" + pki.certificate(Pki.Identity.STORE_CLIENT),
                    "--etcd-keyfile=" + pki.key(Pki.Identity.STORE_CLIENT),
                    "--bind-address=" + cluster.listen(), "--secure-port=" + cluster.port(component, Port.SECURE),
                    "--advertise-address=" + cluster.listen(),

                    "--tls-cert-file=" + pki.certificate(Pki.Identity.APISERVER),
                    "--tls-private-key-file=" + pki.key(Pki.Identity.APISERVER),
                    "--client-ca-file=" + pki.certificate(Pki.Authority.CLUSTER),
                    "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                    "--service-account-key-file=" + pki.serviceAccountPublicKey(),
                    "--service-account-signing-key-file=" + pki.serviceAccountKey(),
                    "--requestheader-client-ca-file=" + pki.certificate(Pki.Authority.FRONT_PROXY),
                    "--requestheader-allowed-names=" + Pki.Identity.FRONT_PROXY_CLIENT.commonName(),
                    "--requestheader-username-headers=X-Remote-User", "--requestheader-group-headers=X-Remote-Group",
                    "--requestheader-extra-headers-prefix=X-Remote-Extra-",
                    "--proxy-client-cert-file=" + pki.certificate(Pki.Identity.FRONT_PROXY_CLIENT),
                    "--proxy-client-key-file=" + pki.key(Pki.Identity.FRONT_PROXY_CLIENT),
                    "--kubelet-certificate-authority=" + pki.certificate(Pki.Authority.CLUSTER),
                    "--kubelet-client-certificate=" + pki.certificate(Pki.Identity.KUBELET_CLIENT),
                    "--kubelet-client-key=" + pki.key(Pki.Identity.KUBELET_CLIENT),
                    // Node names are rarely resolvable.
                    "--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname",
                    "--service-cluster-ip-range=" + ServiceRange.DEFAULT.text(), "--authorization-mode=Node,RBAC",
                    "--allow-privileged=true", "--enable-bootstrap-token-auth=true",
                    "--simulated-metrics=true",
                    "--" + ExtraFlags.MANAGED_ENCRYPTION + "=" + pki.encryptionConfiguration(),
                    "--bootstrap-objects=" + cluster.directory().bootstrapObjects(),
                    management(cluster, component)));
            flags.addAll(advertising(cluster, component));

            return flags;
        }
    },
    /** The replacement for kube-controller-manager. */
    CONTROLLER("controller", "io.myriad.controller.ControllerApplication", 20, List.of(Port.SECURE, Port.MANAGEMENT)) {
        @Override
        public int count(ClusterSize size) {
            return size.controllers();
        }

        @Override
        List<String> flags(Cluster cluster, Component component) {
            Pki pki = cluster.directory().pki();
            List<String> own = new ArrayList<>(leaderElection(component));
            // As with kubeadm, nodes join with bootstrap tokens.
            own.add("--controllers=*,bootstrapsigner,tokencleaner");
            if (cluster.isJoinable()) {
                // Some network plugins need allocated pod CIDRs; simulated nodes register with their own.
                own.add("--allocate-node-cidrs=true");
                own.add("--cluster-cidr=" + POD_RANGE);
            }
            own.add("--service-account-private-key-file=" + pki.serviceAccountKey());
            own.add("--root-ca-file=" + pki.certificate(Pki.Authority.CLUSTER));
            own.add("--simulated-load-balancers=true");
            own.addAll(signing(pki));
            return client(cluster, component, Pki.Identity.CONTROLLER, own);
        }
    },
    /** The replacement for kube-scheduler. */
    SCHEDULER("scheduler", "io.myriad.scheduler.SchedulerApplication", 10, List.of(Port.SECURE, Port.MANAGEMENT)) {
        @Override
        public int count(ClusterSize size) {
            return size.schedulers();
        }

        @Override
        List<String> flags(Cluster cluster, Component component) {
            List<String> own = new ArrayList<>(leaderElection(component));
            Path scheduling = cluster.directory().scheduling();
            if (Files.exists(scheduling)) {
                own.add("--config=" + scheduling);
            }
            return client(cluster, component, Pki.Identity.SCHEDULER, own);
        }
    },
    /** The simulated kubelets: each instance simulates a share of the nodes. */
    HOLLOW_NODES("hollow-nodes", "io.myriad.hollow.HollowNodeApplication", 10, List.of(Port.SECURE, Port.MANAGEMENT)) {
        @Override
        public int count(ClusterSize size) {
            return size.simulators();
        }

        @Override
        List<String> flags(Cluster cluster, Component component) {
            List<String> own = new ArrayList<>(
                    List.of("--nodes=" + cluster.size().pools().defaultPool().count(),
                            "--node-name-prefix=" + ClusterSize.NODE_NAME_PREFIX));
            if (cluster.size().definesPools()) {
                own.add("--pools=" + cluster.directory().pools());
            }
            if (component.count() > 1) {
                own.add("--shard-index=" + (component.number() - 1));
                own.add("--shard-count=" + component.count());
            }
            if (cluster.taint()) {
                own.add("--taint=true");
            }
            if (cluster.isKubemark()) {
                own.addAll(signing(cluster.directory().pki()));
            }
            cluster.simulatedPodRanges().ifPresent(ranges -> own.add("--cluster-cidr=" + ranges));
            Path behavior = cluster.directory().behavior();
            if (Files.exists(behavior)) {
                own.add("--behavior=" + behavior);
            }
            return client(cluster, component, Pki.Identity.HOLLOW_NODES, own);
        }
    };

    /** The cluster CIDR for the pods of real nodes, which matches Flannel's default manifest. */
    private static final String POD_RANGE = "10.244.0.0/16";

    private final String key;
    private final String mainClass;
    private final int heapPercent;
    private final List<Port> ports;

    ServiceKind(String key, String mainClass, int heapPercent, List<Port> ports) {
        this.key = key;
        this.mainClass = mainClass;
        this.heapPercent = heapPercent;
        this.ports = ports;
    }

    /** Returns the service's name in commands, logs and the arguments of the all-in-one process. */
    public String key() {
        return key;
    }

    /** Returns the main class that runs it as a separate process. */
    public String mainClass() {
        return mainClass;
    }

    /**
     * Returns the share of the total heap budget for all its instances, if each runs in a separate process.
     *
     * @param kubemark whether each node has its own connection and dozens of watches, which take memory at both ends
     */
    int heapPercent(boolean kubemark) {
        return !kubemark ? heapPercent : switch (this) {
            case STORE -> 15;
            case APISERVER -> 45;
            case CONTROLLER -> 12;
            case SCHEDULER -> 8;
            case HOLLOW_NODES -> 20;
        };
    }

    /** Returns the ports that each instance listens on. */
    public List<Port> ports() {
        return ports;
    }

    /** Returns its number of instances in a cluster of this size. */
    public abstract int count(ClusterSize size);

    /** Returns the flags of one instance. */
    abstract List<String> flags(Cluster cluster, Component component);

    /** Returns the flags by which an API server publishes the cluster's address, and leaves its load balancer in time. */
    private static List<String> advertising(Cluster cluster, Component component) {
        Optional<Integer> balancer = cluster.ports().loadBalancer();
        if (balancer.isEmpty()) {
            // The endpoints of one IP can have only one port, so only the first server publishes itself.
            return List.of("--endpoint-reconciler-type=" + (component.number() == 1 ? "lease" : "none"));
        }
        List<String> flags = new ArrayList<>(
                List.of("--advertise-port=" + balancer.get(), "--shutdown-delay-duration=2s"));
        if (cluster.isJoinable()) {
            // Unlike an advertised address, a host stays among the endpoints when one of its servers stops.
            flags.add("--advertise-host=" + cluster.listen());
        }
        return flags;
    }

    private static String management(Cluster cluster, Component component) {
        return "--management-port=" + cluster.port(component, Port.MANAGEMENT);
    }

    /** Returns the flags of an API client service: the common ones plus its own. */
    private static List<String> client(Cluster cluster, Component component, Pki.Identity identity, List<String> own) {
        Pki pki = cluster.directory().pki();
        List<String> flags = new ArrayList<>(
                List.of(kubeconfig(cluster, identity), servers(cluster, component)));
        flags.addAll(own);
        flags.addAll(List.of("--bind-address=" + Cluster.ADDRESS,
                "--secure-port=" + cluster.port(component, Port.SECURE),
                "--tls-cert-file=" + pki.certificate(Pki.Identity.COMPONENT),
                "--tls-private-key-file=" + pki.key(Pki.Identity.COMPONENT),
                "--client-ca-file=" + pki.certificate(Pki.Authority.CLUSTER), management(cluster, component)));
        return flags;
    }

    private static List<String> signing(Pki pki) {
        return List.of("--cluster-signing-cert-file=" + pki.signingCertificate(),
                "--cluster-signing-key-file=" + pki.key(Pki.Authority.CLUSTER));
    }

    private static String kubeconfig(Cluster cluster, Pki.Identity identity) {
        return "--kubeconfig=" + cluster.directory().pki().kubeconfig(identity);
    }

    /**
     * Returns the {@code --servers} flag, rotated per replica, so that replicas spread over the API servers and do not
     * all fail over at once.
     */
    private static String servers(Cluster cluster, Component component) {
        List<String> urls = cluster.apiServerUrls();
        int first = (component.number() - 1) % urls.size();
        return "--servers=" + String.join(",", urls.subList(first, urls.size()))
                + (first == 0 ? "" : "," + String.join(",", urls.subList(0, first)));
    }

    /**
     * Returns the leader election flags. A single replica needs no election, and so does not wait for its own lease to
     * expire after a crash. With several, a standby must take over within 15 s of the leader's death; see
     * docs/performance/failover.md.
     */
    private static List<String> leaderElection(Component component) {
        return component.count() == 1
                ? List.of("--leader-elect=false")
                : List.of("--leader-elect=true", "--leader-elect-lease-duration=12s",
                        "--leader-elect-renew-deadline=8s");
    }
}
