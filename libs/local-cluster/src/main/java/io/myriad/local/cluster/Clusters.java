package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.files.TextFile;
import io.myriad.local.kubeconfig.UserKubeconfig;
import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.ClusterSize;
import io.myriad.terminal.UserError;

/**
 * The clusters on this machine: the directories under {@code ~/.myriad/clusters}, or {@code $MYRIAD_HOME/clusters}.
 */
public final class Clusters {
    /** The free disk space that a new cluster needs. Below 48 MiB the store rejects new data. */
    public static final long NEEDED_BYTES = 64L << 20;

    private final Path directory;

    private Clusters(Path directory) {
        this.directory = directory;
    }

    /** Returns the current user's clusters. */
    public static Clusters of(Map<String, String> environment) {
        String home = environment.get("MYRIAD_HOME");
        Path root = home == null || home.isEmpty()
                ? Path.of(System.getProperty("user.home"), ".myriad")
                : Path.of(home).toAbsolutePath();
        return new Clusters(root.resolve("clusters"));
    }

    /** Returns the value of {@code MYRIAD_HOME} that selects these clusters. */
    public Path home() {
        return Objects.requireNonNull(directory.getParent());
    }

    /** Returns the directory for the dashboards of other clusters. */
    public Path dashboards() {
        return directory.resolveSibling("dashboards");
    }

    /** Returns the sorted names of all clusters. */
    public List<String> names() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> Files.exists(new ClusterDirectory(entry).state()))
                    .map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    /** Returns the sorted names of all clusters, including partially created or deleted ones. */
    public List<String> namesWithRemnants() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> Files.isDirectory(entry) && !isAlias(entry))
                    .map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    /** Whether an entry of the directory is a symbolic link to another entry. */
    private boolean isAlias(Path entry) {
        try {
            return Files.isSymbolicLink(entry) && directory.toRealPath().equals(entry.toRealPath().getParent());
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a cluster with this name exists. */
    public boolean exists(String name) {
        return Files.exists(directory(name).root());
    }

    /**
     * Checks that a cluster with this name can be created.
     *
     * @throws UserError if it already exists
     */
    public void requireFree(String name) {
        if (exists(name) && !directory(name).isRemnant()) {
            throw new UserError("cluster '" + name
                    + "' already exists. Choose another name with --name NAME, or delete it: myriad delete cluster --name "
                    + name);
        }
    }

    /**
     * Checks that there is disk space for a new cluster. Without it the store would start, but reject every write.
     *
     * @throws UserError if the disk is nearly full
     */
    public void requireSpace() throws IOException {
        // The parent directory holds the locks, so it exists.
        Path existing = Files.exists(directory) ? directory : directory.resolveSibling("");
        // Files.getFileStore fails in a chroot whose root is not a mount point.
        requireSpace(existing.toFile().getUsableSpace());
    }

    void requireSpace(long usableBytes) {
        if (usableBytes < NEEDED_BYTES) {
            throw new UserError(directory + ": a new cluster needs " + (NEEDED_BYTES >> 20) + " MiB of disk space, but "
                    + (usableBytes >> 20) + " MiB are available. Free some, or set MYRIAD_HOME to a directory on"
                    + " another disk");
        }
    }

    /** Returns a cluster's directory, which need not exist. */
    public ClusterDirectory directory(String name) {
        return new ClusterDirectory(directory.resolve(name));
    }

    /**
     * Loads a cluster's state.
     *
     * @throws UserError if it does not exist
     */
    public ClusterState load(String name) throws IOException {
        if (!Files.exists(directory(name).state())) {
            throw new UserError(
                    notFound(name) + (names().isEmpty() ? ". Create" : ". Choose one with --name, or create")
                            + " it with: myriad create cluster --name " + name);
        }
        return ClusterState.read(directory(name));
    }

    /** Says that a cluster does not exist, and which ones do. */
    public String notFound(String name) throws IOException {
        List<String> names = names();
        return "cluster '" + name + "' not found"
                + (names.isEmpty() ? "" : "; existing clusters: " + String.join(", ", names));
    }

    /** Whether any process of a cluster is running. */
    public boolean isRunning(String name) throws IOException {
        return directory(name).supervisor().isAnythingAlive();
    }

    /** Returns the cluster of kubectl's current context, if it is one of these and not the named one. */
    public Optional<String> currentInsteadOf(String name, List<Path> kubeconfigs) {
        try {
            List<String> others = names().stream().filter(other -> !other.equals(name)).toList();
            // Most users have one cluster, and need not wait for the kubeconfig parser to load.
            String context = others.isEmpty() ? "" : UserKubeconfig.context(kubeconfigs, "").name();
            return others.stream().filter(other -> Cluster.contextName(other).equals(context)).findFirst();
        } catch (IOException | RuntimeException e) {
            // Commands for local clusters work with any content of the user's kubeconfig.
            return Optional.empty();
        }
    }

    /**
     * Loads the state of a cluster that must be running.
     *
     * @throws UserError if it does not exist or is stopped
     */
    public ClusterState loadRunning(String name) throws IOException {
        ClusterState state = load(name);
        if (state.cluster().directory().supervisor().supervisor().isEmpty()) {
            List<String> running = new ArrayList<>();
            for (String other : names()) {
                if (!other.equals(name) && isRunning(other)) {
                    running.add(other);
                }
            }
            throw new UserError("cluster '" + name + "' is not running; start it with: myriad start --name " + name
                    + (running.isEmpty()
                            ? ""
                            : "; or choose a running one with --name: " + String.join(", ", running)));
        }
        return state;
    }

    /**
     * Creates the directory of a new cluster and writes its state.
     *
     * @param kubeconfig the file that its context will be merged into
     * @param random used to choose ports
     * @throws UserError if the name is taken, in which case nothing is changed
     */
    public ClusterState create(ClusterSettings settings, Path kubeconfig, RandomGenerator random) throws IOException {
        ClusterDirectory cluster = directory(settings.name());
        // The global lock keeps concurrently created clusters from choosing the same ports.
        requireFree(settings.name());
        String behavior = settings.behavior().isEmpty() ? "" : TextFile.read(Path.of(settings.behavior()));
        String scheduling = settings.scheduling().isEmpty() ? "" : TextFile.read(Path.of(settings.scheduling()));
        try (Lock allPorts = lock("")) {
            if (cluster.isRemnant()) {
                discard(settings.name());
            }
            boolean created = false;
            try {
                ClusterState state = create(cluster, settings, kubeconfig, random, behavior, scheduling);
                created = true;
                return state;
            } finally {
                if (!created) {
                    delete(settings.name());
                }
            }
        }
    }

    private ClusterState create(ClusterDirectory cluster, ClusterSettings settings, Path kubeconfig,
            RandomGenerator random, String behavior, String scheduling) throws IOException {
        cluster.create();
        Cluster withoutPorts = new Cluster(settings.name(), settings.version().orElse(KubernetesVersion.LATEST),
                settings.size(), settings.listen(), settings.taint(), FlagFiles.copy(settings.extraFlags(), cluster),
                Ports.none(), cluster);
        ClusterState state = new ClusterState(withLoadBalancer(withPorts(withoutPorts, random), random), kubeconfig, 1,
                Map.of());
        if (!settings.behavior().isEmpty()) {
            TextFile.replace(cluster.behavior(), behavior);
        }
        if (!settings.scheduling().isEmpty()) {
            TextFile.replace(cluster.scheduling(), scheduling);
        }
        state.write();
        return state;
    }

    /** Returns the cluster with another size, and with ports for its new instances. */
    public Cluster resized(Cluster cluster, ClusterSize size, RandomGenerator random) throws IOException {
        try (Lock allPorts = lock("")) {
            return withPorts(cluster.with(size, cluster.ports()), random);
        }
    }

    private Cluster withPorts(Cluster cluster, RandomGenerator random) throws IOException {
        return cluster.with(cluster.size(),
                cluster.ports().withPortsFor(cluster.components(), cluster.listen(), takenPorts(), random));
    }

    /** Returns the cluster with a load balancer at its address, if it has several API servers. */
    public Cluster balanced(Cluster cluster, RandomGenerator random) throws IOException {
        try (Lock allPorts = lock("")) {
            return withLoadBalancer(cluster, random);
        }
    }

    private Cluster withLoadBalancer(Cluster cluster, RandomGenerator random) throws IOException {
        if (cluster.size().apiservers() == 1 || cluster.ports().loadBalancer().isPresent()) {
            return cluster;
        }
        Component first = cluster.components(ServiceKind.APISERVER).findFirst().orElseThrow();
        return withPorts(cluster.with(cluster.size(), cluster.ports().givenToLoadBalancer(first)), random);
    }

    /**
     * Turns a copied or renamed directory into an independent cluster. It gets new ports if another cluster uses its
     * ports.
     *
     * @throws UserError if it needs new ports but has several store members, whose data contains the peer ports
     */
    public ClusterState adopt(ClusterState copy, RandomGenerator random) throws IOException {
        Cluster cluster = copy.cluster();
        try (Lock allPorts = lock("")) {
            Optional<String> owner = states().stream().filter(other -> !other.isCopy()).map(ClusterState::cluster)
                    .filter(other -> other.ports().overlap(cluster.ports())).map(Cluster::name).findFirst();
            if (owner.isPresent() && cluster.size().stores() > 1) {
                throw new UserError("cluster '" + cluster.name()
                        + "' is a copy whose store members would connect to those of '"
                        + owner.get() + "'. It can start once that one is deleted: myriad delete cluster --name "
                        + owner.get());
            }
            ClusterState adopted = copy.with(owner.isEmpty()
                    ? cluster
                    : cluster.with(cluster.size(),
                            cluster.ports().chosenAgain(cluster.listen(), takenPorts(), random)));
            // First, so that an interrupted command leaves a copy rather than a cluster with the original's address.
            cluster.directory().pki().deleteKubeconfigs();
            adopted.write();
            return adopted;
        }
    }

    /** Stops all processes of a cluster's directory and deletes it, without reading its state. */
    public void discard(String name) throws IOException {
        directory(name).supervisor().stop(List.of(), Duration.ZERO);
        delete(name);
    }

    /** Deletes a cluster's directory. Its processes must already be stopped. */
    public void delete(String name) throws IOException {
        directory(name).delete();
    }

    private Set<Integer> takenPorts() throws IOException {
        Set<Integer> taken = new TreeSet<>();
        states().forEach(state -> taken.addAll(state.cluster().ports().numbers().values()));
        return taken;
    }

    private List<ClusterState> states() throws IOException {
        List<ClusterState> states = new ArrayList<>();
        for (String name : names()) {
            try {
                states.add(ClusterState.read(directory(name)));
            } catch (UserError e) {
                // Another cluster's corrupt state must not block this one; ports in use are detected anyway.
            }
        }
        return states;
    }

    /**
     * Acquires the lock that guards changes to a cluster.
     *
     * @param name the cluster's name, or empty for the global lock
     * @throws UserError if another process holds it, or the name is a link to another cluster
     */
    public Lock lock(String name) throws IOException {
        Path root = directory(name).root();
        if (!name.isEmpty() && isAlias(root)) {
            throw new UserError(
                    root + " is a link to cluster '" + root.toRealPath().getFileName() + "'; use that name");
        }
        Files.createDirectories(directory.resolveSibling("locks"));
        FileChannel channel = FileChannel.open(lockFile(name),
                StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = name.isEmpty() ? channel.lock() : channel.tryLock();
        if (lock == null) {
            channel.close();
            throw new UserError("another myriad command is working on cluster '" + name + "'");
        }
        return new Lock(channel);
    }

    /** Deletes the lock file of a cluster whose name is never used again. */
    public void deleteLockFile(String name) throws IOException {
        Files.deleteIfExists(lockFile(name));
    }

    private Path lockFile(String name) {
        return directory.resolveSibling("locks").resolve((name.isEmpty() ? "ports" : "cluster-" + name) + ".lock");
    }

    /** A file lock, held until it is closed or the process exits. */
    public static final class Lock implements AutoCloseable {
        private final FileChannel channel;

        private Lock(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
