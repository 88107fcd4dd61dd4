package io.myriad.cli.cluster;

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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import io.myriad.cli.error.UserError;
import io.myriad.cli.settings.ClusterSettings;
import io.myriad.cli.settings.ClusterSize;
import io.myriad.files.TextFile;

/**
 * The clusters on this machine: the directories under {@code ~/.myriad/clusters}, or {@code $MYRIAD_HOME/clusters}.
 */
public final class Clusters {
    /** Below 48 MiB the store takes nothing new. */
    private static final long NEEDED_BYTES = 64L << 20;

    private final Path directory;

    private Clusters(Path directory) {
        this.directory = directory;
    }

    /** The clusters of a user. */
    public static Clusters of(Map<String, String> environment) {
        String home = environment.get("MYRIAD_HOME");
        Path root = home == null || home.isEmpty()
                ? Path.of(System.getProperty("user.home"), ".myriad")
                : Path.of(home).toAbsolutePath();
        return new Clusters(root.resolve("clusters"));
    }

    /** The names of all clusters, sorted. */
    public List<String> names() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> Files.exists(new ClusterDirectory(entry).state()))
                    .map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    /** The names of all clusters and of what is left of others, sorted. */
    public List<String> namesWithRemnants() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> Files.isDirectory(entry) && !isAlias(entry))
                    .map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    /** Whether an entry of the directory is a symbolic link to another one. */
    private boolean isAlias(Path entry) {
        try {
            return Files.isSymbolicLink(entry) && directory.toRealPath().equals(entry.toRealPath().getParent());
        } catch (IOException dangling) {
            return false;
        }
    }

    /** The key of the user in all their clusters. */
    public UserKey userKey() {
        return new UserKey(directory.resolveSibling("user.key"));
    }

    /** Whether there is a cluster of this name. */
    public boolean exists(String name) {
        return Files.exists(directory(name).root());
    }

    /**
     * Makes sure that a cluster of this name can be created.
     *
     * @throws UserError
     *             if there is one already
     */
    public void requireFree(String name) {
        if (exists(name) && !directory(name).isRemnant()) {
            throw new UserError("cluster '" + name
                    + "' already exists. Choose another name with --name NAME, or delete it: myriad delete cluster --name "
                    + name);
        }
    }

    /**
     * Makes sure that there is room for a new cluster: its store would start all the same, and then refuse every object.
     *
     * @throws UserError
     *             if the disk is as good as full
     */
    public void requireSpace() throws IOException {
        // The directory above has the locks, so it exists.
        Path existing = Files.exists(directory) ? directory : directory.resolveSibling("");
        requireSpace(Files.getFileStore(existing).getUsableSpace());
    }

    void requireSpace(long usableBytes) {
        if (usableBytes < NEEDED_BYTES) {
            throw new UserError(directory + ": a new cluster needs " + (NEEDED_BYTES >> 20) + " MiB of disk space, but "
                    + (usableBytes >> 20) + " MiB are available. Free some, or set MYRIAD_HOME to a directory on"
                    + " another disk");
        }
    }

    /** The directory of a cluster, which need not be there. */
    public ClusterDirectory directory(String name) {
        return new ClusterDirectory(directory.resolve(name));
    }

    /**
     * Reads a cluster.
     *
     * @throws UserError
     *             if there is none of this name
     */
    public ClusterState load(String name) throws IOException {
        if (!Files.exists(directory(name).state())) {
            List<String> names = names();
            throw new UserError("cluster '" + name + "' not found"
                    + (names.isEmpty() ? "" : "; existing clusters: " + String.join(", ", names)));
        }
        return ClusterState.read(directory(name));
    }

    /**
     * Reads a cluster that has to be running.
     *
     * @throws UserError
     *             if there is none of this name, or it is stopped
     */
    public ClusterState loadRunning(String name) throws IOException {
        ClusterState state = load(name);
        if (state.cluster().directory().supervisor().supervisor().isEmpty()) {
            throw new UserError("cluster '" + name + "' is not running; start it with: myriad start --name " + name);
        }
        return state;
    }

    /**
     * Makes the directory of a new cluster and writes its state.
     *
     * @param kubeconfig
     *            the file that its context will be merged into
     * @param random
     *            where the choice of ports comes from
     * @throws UserError
     *             if the name is taken; nothing has been changed then
     */
    public ClusterState create(ClusterSettings settings, Path kubeconfig, RandomGenerator random) throws IOException {
        ClusterDirectory cluster = directory(settings.name());
        // Two clusters that are created at the same moment must not choose the same ports.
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
        Ports ports = Ports.none().withPortsFor(Cluster.components(settings.size()), settings.listen(),
                takenPorts(), random);
        ClusterState state = new ClusterState(
                new Cluster(settings.name(), settings.size(), settings.listen(), settings.taint(),
                        FlagFiles.copy(settings.extraFlags(), cluster), ports, cluster),
                kubeconfig, 1, Map.of());
        if (!settings.behavior().isEmpty()) {
            TextFile.replace(cluster.behavior(), behavior);
        }
        if (!settings.scheduling().isEmpty()) {
            TextFile.replace(cluster.scheduling(), scheduling);
        }
        state.write();
        return state;
    }

    /** The same cluster with another number of nodes, and with ports for what it did not have before. */
    public Cluster resized(Cluster cluster, ClusterSize size, RandomGenerator random) throws IOException {
        try (Lock allPorts = lock("")) {
            Ports ports = cluster.ports().withPortsFor(Cluster.components(size), cluster.listen(), takenPorts(),
                    random);
            return cluster.with(size, ports);
        }
    }

    /**
     * Makes a copied or renamed directory a cluster of its own. It gets new ports if another cluster has its ports.
     *
     * @throws UserError
     *             if it needs new ports and has several store members, whose data contain each other's ports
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
                            Ports.none().withPortsFor(cluster.components(), cluster.listen(), takenPorts(), random)));
            // First, so that an interrupted command leaves a copy and not a cluster with the original's address.
            cluster.directory().pki().deleteKubeconfigs();
            adopted.write();
            return adopted;
        }
    }

    /** Ends whatever runs in a cluster's directory and removes it, without having to understand what is in it. */
    public void discard(String name) throws IOException {
        directory(name).supervisor().stop(List.of(), Duration.ZERO);
        delete(name);
    }

    /** Removes a cluster's directory; its processes have been stopped before. */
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
            } catch (UserError unreadable) {
                // Another cluster's damage is no reason not to create this one; ports in use are noticed anyway.
            }
        }
        return states;
    }

    /**
     * Takes the lock under which a cluster is changed.
     *
     * @param name
     *            the cluster; empty: the lock over all of them
     * @throws UserError
     *             if another process has it, or the name is a link to another cluster
     */
    public Lock lock(String name) throws IOException {
        Path root = directory(name).root();
        if (!name.isEmpty() && isAlias(root)) {
            throw new UserError(
                    root + " is a link to cluster '" + root.toRealPath().getFileName() + "'; use that name");
        }
        Path locks = Files.createDirectories(directory.resolveSibling("locks"));
        FileChannel channel = FileChannel.open(locks.resolve((name.isEmpty() ? "ports" : "cluster-" + name) + ".lock"),
                StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = name.isEmpty() ? channel.lock() : channel.tryLock();
        if (lock == null) {
            channel.close();
            throw new UserError("another myriad command is working on cluster '" + name + "'");
        }
        return new Lock(channel);
    }

    /** A lock that is held until it is closed, or until the process ends. */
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
