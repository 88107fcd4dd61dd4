package io.myriad.check.run;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.terminal.UserError;
import io.myriad.throwaway.Invocation;

/**
 * Runs a command in a mount namespace that has the host's files and further mounts. The directories above a mount point
 * are rebuilt in memory from their entries, so no mount point is created on the host. The user, the network, the process
 * IDs and the process group stay the same.
 */
public final class Bubblewrap {
    private static final String PROGRAM = "bwrap";
    private static final Path ROOT = Path.of("/");
    /** Each entry costs a mount at each start. Of a larger directory, only those that the command names are kept. */
    private static final int ENTRIES_MAX = 500;
    private static final Pattern BETWEEN_PATHS = Pattern.compile("[=:,]");

    /** A file or directory of the host, and the path at which the command finds it. */
    record Bind(Path source, Path target, boolean writable) {}

    private final Map<Path, Bind> binds = new HashMap<>();
    /** The paths in the command and its variables. A mount must not hide them, as one at /tmp could. */
    private final Set<Path> needed;
    private final List<String> words = new ArrayList<>(List.of(PROGRAM));

    private Bubblewrap(Launch launch, List<Bind> all) {
        all.forEach(bind -> binds.put(withoutLinks(bind.target), bind));
        needed = Stream.of(List.of("."), launch.command(), launch.environment().values())
                .flatMap(texts -> texts.stream().flatMap(BETWEEN_PATHS::splitAsStream))
                .flatMap(text -> paths(launch.directory(), text)).collect(Collectors.toSet());
    }

    /** Throws an error with the cause unless this user can run bubblewrap. */
    public static void requireUsable(Path scratch) throws IOException, InterruptedException {
        if (!"Linux".equals(System.getProperty("os.name"))) {
            throw new UserError("--in-cluster needs bubblewrap, which exists only for Linux; run the check there");
        }
        try (Invocation trial = new Invocation(
                new ProcessBuilder(PROGRAM, "--dev-bind", "/", "/", "/bin/sh", "-c", ":"), scratch,
                "--in-cluster needs the package bubblewrap")) {
            if (!trial.succeeds()) {
                throw new UserError("--in-cluster: bubblewrap cannot run here (" + trial.cause()
                        + "); allow it to create user namespaces, which a sysctl, AppArmor or the seccomp profile of a"
                        + " container may forbid");
            }
        }
    }

    static Launch wrap(Launch launch, List<Bind> binds) throws IOException {
        Bubblewrap wrapper = new Bubblewrap(launch, binds);
        wrapper.addEntries(ROOT, wrapper.entries(ROOT));
        wrapper.add("--chdir", launch.directory(), "--");
        wrapper.words.addAll(launch.command());
        return new Launch(wrapper.words, launch.directory(), launch.environment());
    }

    private void addEntries(Path directory, Stream<Path> ofHost) throws IOException {
        for (Path entry : Stream.concat(ofHost, leadingTo(binds.keySet(), directory))
                .collect(Collectors.toCollection(TreeSet::new))) {
            Bind bind = binds.get(entry);
            if (bind != null) {
                add("--bind", bind.source, entry);
                addEntries(entry, leadingTo(needed, entry)
                        .filter(path -> Files.notExists(bind.source.resolve(entry.relativize(path)))));
                if (!bind.writable) {
                    add("--remount-ro", entry);
                }
            } else if (leadingTo(binds.keySet(), entry).findAny().isPresent()) {
                add("--dir", entry);
                addEntries(entry, entries(entry));
            } else if (Files.isSymbolicLink(entry)) {
                add("--symlink", Files.readSymbolicLink(entry), entry);
            } else if (Files.exists(entry)) {
                add("--dev-bind-try", entry, entry);
            }
        }
    }

    private void add(Object... option) {
        Stream.of(option).map(Object::toString).forEach(words::add);
    }

    private Stream<Path> entries(Path directory) {
        File[] all = directory.toFile().listFiles();
        return all == null || all.length > ENTRIES_MAX
                ? leadingTo(needed, directory)
                : Stream.of(all).filter(File::exists).map(File::toPath);
    }

    /** Returns the entries of a directory that are, or contain, one of some paths. */
    private static Stream<Path> leadingTo(Set<Path> paths, Path directory) {
        return paths.stream().filter(path -> path.startsWith(directory) && !path.equals(directory))
                .map(path -> directory.resolve(path.getName(directory.getNameCount())));
    }

    /** Returns the file that a text may name, as it is written and without links. */
    private static Stream<Path> paths(Path directory, String text) {
        try {
            Path path = directory.resolve(text.replaceFirst("/\\*$", "")).normalize();
            return Files.exists(path) ? Stream.of(path, withoutLinks(path)) : Stream.empty();
        } catch (InvalidPathException e) {
            return Stream.empty();
        }
    }

    /** Resolves the links in the part of a path that exists, such as /var/run. */
    private static Path withoutLinks(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            Path parent = path.getParent();
            return parent == null ? path : withoutLinks(parent).resolve(parent.relativize(path));
        }
    }
}
