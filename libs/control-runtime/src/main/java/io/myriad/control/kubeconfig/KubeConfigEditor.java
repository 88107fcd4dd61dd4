package io.myriad.control.kubeconfig;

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
import java.util.function.Consumer;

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

import io.myriad.files.TextFile;

/**
 * Edits a kubeconfig file as a tree of YAML nodes, so that everything else is preserved: unknown keys, scalar styles and
 * comments. A change holds the same lock as kubectl and kind ({@code FILE.lock}), and replaces the file atomically,
 * with mode 600. A symbolic link is preserved.
 */
public final class KubeConfigEditor {
    private static final Duration LOCK_LIMIT = Duration.ofSeconds(5);
    private static final Duration LOCK_POLL = Duration.ofMillis(50);
    /** The lock is held for milliseconds, so one that is older than this is stale. */
    private static final Duration STALE_LOCK = Duration.ofMinutes(1);
    private static final int SIZE_LIMIT_CODE_POINTS = 64 << 20;

    /** The file is locked or is not a kubeconfig. The message is complete. */
    public static final class NotEditableException extends IOException {
        private static final long serialVersionUID = 1;

        NotEditableException(String message) {
            super(message);
        }
    }

    private final Path file;

    /** @param file an absolute path, which need not exist yet */
    public KubeConfigEditor(Path file) {
        this.file = file;
    }

    /** Checks that the file can be updated, without changing it. */
    public void check() throws IOException {
        locked((target, directory) -> {
            read(target);
            Files.delete(temporary(directory));
        });
    }

    private interface Work {
        void run(Path target, Path directory) throws IOException;
    }

    public void change(Consumer<MappingNode> change) throws IOException {
        locked((target, directory) -> {
            MappingNode root = read(target);
            change.accept(root);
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
            throw new NotEditableException(file + " is not a file");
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
                    throw new NotEditableException(lock
                            + " exists: another program is updating the kubeconfig. If none is, remove the file");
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

    public static MappingNode parse(String text, String source) throws IOException {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(SIZE_LIMIT_CODE_POINTS);
        options.setProcessComments(true);
        try {
            Node root = new Yaml(options).compose(new StringReader(text));
            if (root instanceof MappingNode mapping) {
                return mapping;
            }
            if (root == null || (root instanceof ScalarNode scalar && scalar.getValue().isEmpty())) {
                return new MappingNode(Tag.MAP, new ArrayList<>(), DumperOptions.FlowStyle.BLOCK);
            }
        } catch (YAMLException e) {
            // Reported below without the parser's message, which may quote secrets from the file.
        }
        throw new NotEditableException(source + " is not a kubeconfig file; it was not changed");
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

    public static @Nullable Node value(MappingNode mapping, String key) {
        for (NodeTuple entry : mapping.getValue()) {
            if (entry.getKeyNode() instanceof ScalarNode scalar && scalar.getValue().equals(key)) {
                return entry.getValueNode();
            }
        }
        return null;
    }

    public static void set(MappingNode mapping, String key, Node value) {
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
    public static SequenceNode list(MappingNode mapping, String key) {
        if (value(mapping, key) instanceof SequenceNode sequence && !sequence.getValue().isEmpty()) {
            return sequence;
        }
        SequenceNode created = new SequenceNode(Tag.SEQ, new ArrayList<>(), DumperOptions.FlowStyle.BLOCK);
        set(mapping, key, created);
        return created;
    }

    public static SequenceNode emptyList() {
        return new SequenceNode(Tag.SEQ, new ArrayList<>(), DumperOptions.FlowStyle.FLOW);
    }

    public static String nameOf(Node entry) {
        return entry instanceof MappingNode mapping && value(mapping, "name") instanceof ScalarNode name
                ? name.getValue()
                : "";
    }

    public static ScalarNode quoted(String text) {
        return new ScalarNode(Tag.STR, text, null, null, DumperOptions.ScalarStyle.DOUBLE_QUOTED);
    }
}
