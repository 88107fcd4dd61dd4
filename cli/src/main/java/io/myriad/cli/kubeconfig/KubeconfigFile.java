package io.myriad.cli.kubeconfig;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

import io.myriad.cli.error.UserError;
import io.myriad.files.TextFile;

/**
 * A user's kubeconfig file, which may hold unrelated entries.
 *
 * <p>It is edited as a tree of YAML nodes, so that everything else is preserved: unknown keys, scalar styles and
 * comments. A change holds the same lock as kubectl and kind ({@code FILE.lock}), and replaces the file atomically,
 * with mode 600. A symbolic link is preserved.
 */
public final class KubeconfigFile {
    private static final List<String> LISTS = List.of("clusters", "contexts", "users");
    private static final String CURRENT_CONTEXT = "current-context";
    private static final Duration LOCK_LIMIT = Duration.ofSeconds(5);
    private static final Duration LOCK_POLL = Duration.ofMillis(50);
    /** The lock is held for milliseconds, so one that is older than this is stale. */
    private static final Duration STALE_LOCK = Duration.ofMinutes(1);
    private static final int SIZE_LIMIT_CODE_POINTS = 64 << 20;

    private final Path file;

    /** Creates a handle for a file, which need not exist yet. */
    public KubeconfigFile(Path file) {
        this.file = file;
    }

    /**
     * Returns the file that kubectl would write to: the flag's value, else the first existing or else the last file in
     * {@code KUBECONFIG}, else {@code ~/.kube/config}.
     *
     * @param flag the value of {@code --kubeconfig}
     * @param environment the environment variables
     */
    public static Path choose(Optional<Path> flag, Map<String, String> environment) {
        List<Path> named = named(environment);
        return flag.or(() -> named.stream().filter(Files::exists).findFirst())
                .or(() -> named.stream().reduce((first, second) -> second))
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".kube", "config"))
                .toAbsolutePath();
    }

    /**
     * Returns the files that kubectl would read and merge: the flag's value, else the existing files in
     * {@code KUBECONFIG}, else the result of {@link #choose}.
     */
    public static List<Path> sources(Optional<Path> flag, Map<String, String> environment) {
        List<Path> existing = named(environment).stream().filter(Files::exists).map(Path::toAbsolutePath).toList();
        return flag.isPresent() || existing.isEmpty() ? List.of(choose(flag, environment)) : existing;
    }

    private static List<Path> named(Map<String, String> environment) {
        return Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator))
                .filter(name -> !name.isEmpty()).map(Path::of).toList();
    }

    /**
     * Checks that the file can be updated, without changing it.
     *
     * @throws UserError if it is not a kubeconfig, or is locked
     * @throws IOException if it cannot be read, or its directory is not writable
     */
    public void check() throws IOException {
        locked((target, directory) -> {
            read(target);
            Files.delete(temporary(directory));
        });
    }

    /**
     * Merges the entries of another kubeconfig, replacing those of the same name, and switches to its current context.
     *
     * @param text the other kubeconfig
     */
    public void merge(String text) throws IOException {
        MappingNode source = parse(text, "the cluster's kubeconfig");
        change(target -> {
            for (String list : List.of("apiVersion", "kind")) {
                if (value(target, list) == null) {
                    set(target, list, required(source, list));
                }
            }
            for (String list : LISTS) {
                SequenceNode entries = list(target, list);
                for (Node entry : list(source, list).getValue()) {
                    int position = position(entries, nameOf(entry));
                    if (position < 0) {
                        entries.getValue().add(entry);
                    } else {
                        entries.getValue().set(position, entry);
                    }
                }
            }
            set(target, CURRENT_CONTEXT, required(source, CURRENT_CONTEXT));
        });
    }

    /** Removes the cluster, user and context with this name, and unsets the current context if it was this one. */
    public void remove(String name) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        change(target -> {
            for (String list : LISTS) {
                if (value(target, list) instanceof SequenceNode entries) {
                    entries.getValue().removeIf(entry -> nameOf(entry).equals(name));
                    if (entries.getValue().isEmpty()) {
                        set(target, list, emptyList());
                    }
                }
            }
            if (value(target, CURRENT_CONTEXT) instanceof ScalarNode current && current.getValue().equals(name)) {
                set(target, CURRENT_CONTEXT,
                        new ScalarNode(Tag.STR, "", null, null, DumperOptions.ScalarStyle.DOUBLE_QUOTED));
            }
        });
    }

    private interface Change {
        void apply(MappingNode root);
    }

    private interface Work {
        void run(Path target, Path directory) throws IOException;
    }

    private void change(Change change) throws IOException {
        locked((target, directory) -> {
            MappingNode root = read(target);
            change.apply(root);
            TextFile.replace(target, render(root));
        });
    }

    private static MappingNode read(Path target) throws IOException {
        return parse(Files.exists(target) ? TextFile.read(target) : "", target.toString());
    }

    private void locked(Work work) throws IOException {
        Path target = Files.exists(file) ? file.toRealPath() : file;
        Path directory = target.getParent();
        if (directory == null) {
            throw new UserError(file + " is not a file");
        }
        Files.createDirectories(directory);
        Path lock = target.resolveSibling(target.getFileName() + ".lock");
        acquire(lock);
        try {
            work.run(target, directory);
        } finally {
            Files.deleteIfExists(lock);
        }
    }

    private static void acquire(Path lock) throws IOException {
        long deadlineNanos = System.nanoTime() + LOCK_LIMIT.toNanos();
        while (true) {
            try {
                Files.createFile(lock);
                return;
            } catch (FileAlreadyExistsException e) {
                if (isStale(lock)) {
                    Files.deleteIfExists(lock);
                    continue;
                }
                if (System.nanoTime() > deadlineNanos) {
                    throw new UserError(lock
                            + " exists: another program is updating the kubeconfig. If none is, remove the file",
                            e);
                }
            }
            try {
                Thread.sleep(LOCK_POLL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while waiting for " + lock, e);
            }
        }
    }

    private static boolean isStale(Path lock) throws IOException {
        try {
            // A lock with a future timestamp was left before the clock was set back.
            return Duration.between(Files.getLastModifiedTime(lock).toInstant(), Instant.now()).abs()
                    .compareTo(STALE_LOCK) > 0;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private static Path temporary(Path directory) throws IOException {
        return Files.createTempFile(directory, ".config", ".tmp",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static MappingNode parse(String text, String source) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(SIZE_LIMIT_CODE_POINTS);
        options.setProcessComments(true);
        try {
            Node root = new Yaml(options).compose(new StringReader(text));
            if (root instanceof MappingNode mapping) {
                return mapping;
            }
            if (root == null || root instanceof ScalarNode scalar && scalar.getValue().isEmpty()) {
                return new MappingNode(Tag.MAP, new ArrayList<>(), DumperOptions.FlowStyle.BLOCK);
            }
        } catch (YAMLException e) {
            // Reported below without the parser's message, which may quote secrets from the file.
        }
        throw new UserError(source + " is not a kubeconfig file; it was not changed");
    }

    private static String render(MappingNode root) {
        DumperOptions options = new DumperOptions();
        options.setProcessComments(true);
        options.setSplitLines(false);
        Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()), new Representer(options), options);
        StringWriter text = new StringWriter();
        yaml.serialize(root, text);
        return text.toString();
    }

    private static @Nullable Node value(MappingNode mapping, String key) {
        for (NodeTuple entry : mapping.getValue()) {
            if (entry.getKeyNode() instanceof ScalarNode scalar && scalar.getValue().equals(key)) {
                return entry.getValueNode();
            }
        }
        return null;
    }

    private static Node required(MappingNode mapping, String key) {
        Node value = value(mapping, key);
        if (value == null) {
            throw new IllegalStateException("the cluster's kubeconfig has no " + key);
        }
        return value;
    }

    private static void set(MappingNode mapping, String key, Node value) {
        List<NodeTuple> entries = mapping.getValue();
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).getKeyNode() instanceof ScalarNode scalar && scalar.getValue().equals(key)) {
                entries.set(i, new NodeTuple(scalar, value));
                return;
            }
        }
        entries.add(new NodeTuple(new ScalarNode(Tag.STR, key, null, null, DumperOptions.ScalarStyle.PLAIN), value));
    }

    /**
     * Returns the list under a key. A {@code null}, which kubectl writes for an empty list, is replaced by a new list.
     */
    private static SequenceNode list(MappingNode mapping, String key) {
        if (value(mapping, key) instanceof SequenceNode sequence && !sequence.getValue().isEmpty()) {
            return sequence;
        }
        SequenceNode created = new SequenceNode(Tag.SEQ, new ArrayList<>(), DumperOptions.FlowStyle.BLOCK);
        set(mapping, key, created);
        return created;
    }

    private static SequenceNode emptyList() {
        return new SequenceNode(Tag.SEQ, new ArrayList<>(), DumperOptions.FlowStyle.FLOW);
    }

    private static String nameOf(Node entry) {
        return entry instanceof MappingNode mapping && value(mapping, "name") instanceof ScalarNode name
                ? name.getValue()
                : "";
    }

    private static int position(SequenceNode entries, String name) {
        for (int i = 0; i < entries.getValue().size(); i++) {
            if (nameOf(entries.getValue().get(i)).equals(name)) {
                return i;
            }
        }
        return -1;
    }
}
