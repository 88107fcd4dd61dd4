package io.myriad.hollow.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.program.Budget;

/**
 * The state shared by the programs of one run: a private copy of the container's files, the clock and the budget.
 * Writes are not visible outside the run. Not thread-safe.
 */
final class Sandbox {
    /** The only directory that is assumed to exist and be empty in every image. */
    private static final String TEMPORARY = "/tmp/";
    private static final byte[] EMPTY = {};
    /** Linux's PATH_MAX. */
    private static final int PATH_LENGTH_MAX = 4_096;
    /** Maximum nesting depth of commands and expansions, across functions, {@code eval} and nested shells. */
    private static final int DEPTH_MAX = 300;

    final ContainerContent container;
    final ProgramTime time;
    final boolean terminal;
    final Budget budget;
    private final Budget.Holding fileMemory;
    private @Nullable SortedMap<String, byte[]> files;
    private int depth;
    private boolean unsupported;

    /** @param terminal whether stdin is a TTY */
    Sandbox(ContainerContent container, ProgramTime time, Budget budget, boolean terminal) {
        this.container = container;
        this.time = time;
        this.budget = budget;
        this.fileMemory = budget.hold();
        this.terminal = terminal;
    }

    /** Increases the nesting depth until {@link #leave} is called. */
    void enter(int levels) throws ShellException {
        if (depth + levels > DEPTH_MAX) {
            throw new ShellException("commands are nested too deeply");
        }
        depth += levels;
    }

    void leave(int levels) {
        depth -= levels;
    }

    /** Marks the run as depending on something that is not simulated, so its outcome is unknown. */
    void markUnsupported() {
        unsupported = true;
    }

    boolean isUnsupported() { return unsupported; }

    /**
     * Returns the files by absolute path. Directory paths end with a slash, and may be omitted if the directory has
     * files.
     */
    SortedMap<String, byte[]> files() {
        SortedMap<String, byte[]> known = files;
        if (known == null) {
            known = new TreeMap<>(container.files());
            known.forEach((path, content) -> fileMemory.add(bytes(path, content)));
            known.putIfAbsent(TEMPORARY, EMPTY);
            files = known;
        }
        return known;
    }

    private static long bytes(String path, byte @Nullable [] content) {
        return content == null ? 0 : Budget.bytes(path.length()) + content.length;
    }

    private void put(String path, byte[] content) {
        fileMemory.add(bytes(path, content) - bytes(path, files().get(path)));
        files().put(path, content);
    }

    /** Like {@link #read}, but charges for the whole content, for callers that process or retain it. */
    byte @Nullable [] load(String path) {
        byte[] content = read(path);
        budget.allocate(content == null ? 0 : content.length);
        return content;
    }

    /** Returns the content of a file, or null if it does not exist. */
    byte @Nullable [] read(String path) {
        budget.spend(path.length());
        byte[] content = path.endsWith("/") ? null : files().get(path);
        if (content == null && !isDirectory(path)) {
            miss(path);
        }
        return content;
    }

    /**
     * Handles a missing path. Outside the temporary directory it might exist in a real container, so the outcome is
     * unknown.
     */
    private void miss(String path) {
        unsupported |= !path.startsWith(TEMPORARY) || isMounted(path);
    }

    private boolean isMounted(String path) {
        String directory = path + "/";
        for (String mount : container.mounts()) {
            budget.spend(mount.length() + 1L);
            if (directory.startsWith(ContainerContent.withoutTrailingSlashes(mount) + "/")) {
                return true;
            }
        }
        return false;
    }

    boolean isDirectory(String path) {
        budget.spend(path.length());
        String directory = path.endsWith("/") ? path : path + "/";
        String first = files().tailMap(directory).isEmpty() ? "" : files().tailMap(directory).firstKey();
        return directory.equals("/") || first.startsWith(directory);
    }

    /** Whether a file or directory exists. */
    boolean exists(String path) {
        return read(path) != null || isDirectory(path);
    }

    /** @throws IOException if the path is a directory or its parent directory does not exist */
    void write(String path, byte[] content) throws IOException {
        checkLength(path);
        if (path.endsWith("/") || isDirectory(path)) {
            throw new ShellException("Is a directory");
        }
        if (!isDirectory(path.substring(0, path.lastIndexOf('/') + 1))) {
            miss(path);
            throw new ShellException("Directory nonexistent");
        }
        unsupported |= isMounted(path); // other containers might read it
        budget.spend(content.length);
        put(path, content);
    }

    private static void checkLength(String path) throws IOException {
        if (path.length() > PATH_LENGTH_MAX) {
            throw new ShellException("File name too long");
        }
    }

    void makeDirectory(String path) throws IOException {
        checkLength(path);
        unsupported |= isMounted(path);
        put(path + "/", EMPTY);
    }

    /** Removes a file, or a directory recursively. */
    void remove(String path) {
        int slash = path.lastIndexOf('/');
        SortedMap<String, byte[]> inside = below(path + "/");
        inside.forEach((file, content) -> fileMemory.add(-bytes(file, content)));
        inside.clear();
        fileMemory.add(-bytes(path, files().remove(path)));
        if (slash > 0) {
            put(path.substring(0, slash + 1), EMPTY); // keep the parent directory
        }
    }

    /** Returns all files below a directory, whose path must end with a slash. */
    SortedMap<String, byte[]> below(String directory) {
        return files().subMap(directory, directory.substring(0, directory.length() - 1) + (char) ('/' + 1));
    }

    /** Returns the names of a directory's entries. */
    TreeSet<String> entries(String path) {
        String directory = path.endsWith("/") ? path : path + "/";
        TreeSet<String> entries = new TreeSet<>();
        for (String file : below(directory).keySet()) {
            budget.allocate(file.length());
            entries.add(file.substring(directory.length()).split("/", 2)[0]);
        }
        entries.remove("");
        return entries;
    }

    /** Returns the sorted paths that match a pattern. */
    List<String> match(String directory, String pattern) {
        List<String> found = List.of(pattern.startsWith("/") ? "/" : "");
        for (String part : pattern.split("/+")) {
            if (!part.isEmpty()) {
                List<String> next = new ArrayList<>();
                for (String parent : found) {
                    String prefix = parent.isEmpty() || parent.endsWith("/") ? parent : parent + "/";
                    for (String entry : matches(Invocation.absolute(directory, parent), part)) {
                        budget.allocate(prefix.length() + entry.length());
                        next.add(prefix + entry);
                    }
                }
                found = next;
            }
        }
        return found;
    }

    /** Returns the matching entries of one directory. A hidden file matches only if the pattern starts with a dot. */
    private List<String> matches(String directory, String pattern) {
        budget.spend(directory.length() + pattern.length());
        List<String> matches = new ArrayList<>();
        for (String entry : Pattern.isSpecial(pattern) ? entries(directory) : Set.of(Pattern.unquote(pattern))) {
            budget.spend(directory.length() + entry.length());
            if ((!entry.startsWith(".") || pattern.startsWith(".")) && Pattern.matches(pattern, entry, budget)
                    && exists(Invocation.absolute(directory, entry))) {
                matches.add(entry);
            }
        }
        return matches;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
