package io.myriad.interpreter.shell.process;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.file.FileSystem;
import io.myriad.interpreter.shell.file.Mount;
import io.myriad.interpreter.shell.syntax.Pattern;

/**
 * The file operations of programs, on absolute paths. In a prediction, an operation whose result depends on an unknown
 * file abandons the program. Not thread-safe.
 */
public final class FileAccess {
    static final String NULL_DEVICE = "/dev/null";
    private static final FileEntry EMPTY = FileEntry.file("", 0);

    private final Sandbox sandbox;
    private final Function<Sandbox, FileSystem> factory;
    private @Nullable FileSystem files;

    FileAccess(Sandbox sandbox, Function<Sandbox, FileSystem> factory) {
        this.sandbox = sandbox;
        this.factory = factory;
    }

    public FileSystem system() {
        FileSystem known = files;
        if (known == null) {
            known = factory.apply(sandbox);
            files = known;
        }
        return known;
    }

    long activity() {
        return files == null ? 0 : files.activity();
    }

    public long untilChange() {
        return files == null ? Long.MAX_VALUE : files.untilChange();
    }

    public boolean hasWritten() {
        return files != null && files.hasWritten();
    }

    public boolean hasReadShared() {
        return files != null && files.hasReadShared();
    }

    public boolean hasWrittenShared() {
        return files != null && files.hasWrittenShared();
    }

    // ---- reading

    /** Returns a file or directory, or null if it does not exist. */
    public @Nullable FileEntry find(String path) {
        FileEntry entry = peek(path);
        if (entry == null && sandbox.predicts()) {
            String unknown = unknownAt(path);
            if (!unknown.isEmpty()) {
                sandbox.assume("file \"" + path + "\"");
                sandbox.require(unknown);
            }
        }
        return entry;
    }

    /** Like {@link #find}, but treats an unknown file as missing. */
    public @Nullable FileEntry peek(String path) {
        FileEntry entry = path.equals(NULL_DEVICE) ? EMPTY : system().get(path);
        return entry == null || sandbox.predicts() || !system().isPredicted(path) ? entry : withoutPlaceholders(entry);
    }

    /** Hides from a session that a prediction does not know all of a file. */
    private FileEntry withoutPlaceholders(FileEntry file) {
        sandbox.budget.spend(file.size() / 8);
        String bytes = new String(file.content(), StandardCharsets.ISO_8859_1);
        String known = bytes.replace(new String(Sandbox.bytes(Placeholder.UNKNOWN), StandardCharsets.ISO_8859_1), "");
        return known.length() == bytes.length()
                ? file
                : FileEntry.file(known.getBytes(StandardCharsets.ISO_8859_1), file.mode(), file.modified());
    }

    /** Returns the placeholder for what a real container might have at a missing path, or empty. */
    public String unknownAt(String path) {
        if (!sandbox.predicts()) {
            return "";
        }
        return switch (system().absence(path)) {
            case CERTAIN -> "";
            case UNCERTAIN -> Placeholder.UNKNOWN;
            case HIDDEN -> Placeholder.PER_POD;
        };
    }

    public boolean isDirectory(String path) {
        FileEntry entry = find(path);
        return entry != null && entry.isDirectory();
    }

    /** Returns a regular file, and charges for processing and retaining its content. */
    public FileEntry load(String path) throws FileException {
        FileEntry file = find(path);
        if (file == null || file.isDirectory()) {
            throw new FileException(file == null ? FileException.MISSING : "Is a directory");
        }
        sandbox.budget.spend(file.size());
        sandbox.budget.occupy(file.size());
        return file;
    }

    /** Returns the text of a script. */
    public String script(String path) throws FileException {
        if (sandbox.container.hasUnknownImage() && peek(path) == null && system().kind(path) == Mount.Kind.IMAGE) {
            sandbox.unsupported("file \"" + path + "\""); // also in /tmp, which is otherwise taken to be empty
        }
        FileEntry file = load(path);
        sandbox.budget.occupy(Budget.bytes(file.size()));
        String text = new String(file.content(), StandardCharsets.UTF_8);
        if (text.contains(Placeholder.UNKNOWN)) {
            sandbox.unsupported("file \"" + path + "\"");
        }
        return text;
    }

    public NavigableSet<String> names(String directory) {
        return system().names(directory);
    }

    /** Returns the sorted paths that match a pattern. */
    public List<String> match(String directory, String pattern) {
        List<String> found = List.of(pattern.startsWith("/") ? "/" : "");
        String unknown = "";
        for (String part : pattern.split("/+", -1)) {
            if (!part.isEmpty()) {
                List<String> next = new ArrayList<>();
                for (String parent : found) {
                    String prefix = parent.isEmpty() || parent.endsWith("/") ? parent : parent + "/";
                    String absolute = FilePaths.absolute(directory, parent);
                    for (String entry : matches(absolute, part)) {
                        sandbox.budget.allocate(prefix.length() + (long) entry.length());
                        next.add(prefix + entry);
                    }
                    if (unknown.isEmpty() && pattern.contains("*") && (next.isEmpty() || Pattern.isSpecial(part))) {
                        unknown = unknownAt(FilePaths.absolute(absolute, part));
                    }
                }
                found = next;
            }
        }
        if (unknown.isEmpty()) {
            return found;
        }
        List<String> uncertain = new ArrayList<>(found.isEmpty() ? List.of(Pattern.unquote(pattern)) : found);
        uncertain.add(uncertain.removeLast() + unknown);
        return uncertain;
    }

    /** Returns the matching entries of one directory. A hidden file matches only if the pattern starts with a dot. */
    private List<String> matches(String directory, String pattern) {
        sandbox.budget.spend(directory.length() + (long) pattern.length());
        List<String> matches = new ArrayList<>();
        for (String entry : Pattern.isSpecial(pattern) ? names(directory) : Set.of(Pattern.unquote(pattern))) {
            if ((!entry.startsWith(".") || pattern.startsWith(".")) && Pattern.matches(pattern, entry, sandbox.budget)
                    && peek(FilePaths.absolute(directory, entry)) != null) {
                matches.add(entry);
            }
        }
        return matches;
    }

    // ---- writing

    /** Opens a file for writing, and creates it if necessary. Every write is visible at once. */
    public OutputStream create(String path, boolean appends, int mode) throws FileException {
        if (path.equals(NULL_DEVICE)) {
            return OutputStream.nullOutputStream();
        }
        FileEntry before = peek(path);
        if (before != null && before.isDirectory()) {
            throw new FileException("Is a directory");
        }
        if (path.lastIndexOf('/') > 0) {
            requireKnownMount(path);
        }
        if (before == null) {
            requireParent(path);
        }
        if (before == null || !appends || (system().isPredicted(path) && !sandbox.predicts())) {
            byte[] content = !appends
                    ? new byte[0]
                    : before == null ? Sandbox.bytes(unknownAt(path)) : before.content();
            system().put(path, FileEntry.file(content, before == null ? mode : before.mode(), sandbox.millis()));
        }
        return new OutputStream() {
            @Override
            public void write(int b) throws FileException {
                write(new byte[]{(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws FileException {
                system().append(path, bytes, offset, length);
            }
        };
    }

    /** Abandons a write to a read-only root where the image may have a volume of its own, or a link to one. */
    private void requireKnownMount(String path) {
        if (sandbox.container.hasUnknownImage() && sandbox.container.hasReadOnlyRoot()
                && system().kind(path) == Mount.Kind.IMAGE && peek(path) == null
                && Stream.of("/tmp/", "/etc/", "/dev/").noneMatch(path::startsWith)) {
            sandbox.unsupported("file \"" + path + "\"");
        }
    }

    /** Checks that a path's directory exists. A prediction assumes that it does if that is unknown. */
    public void requireParent(String path) throws FileException {
        String parent = FilePaths.absolute(path, "..");
        FileEntry entry = peek(parent);
        if (entry == null && !unknownAt(parent).isEmpty()) {
            sandbox.assume("directory \"" + parent + "\"");
            makeDirectories(parent);
        } else if (entry == null || !entry.isDirectory()) {
            throw new FileException(entry == null ? FileException.MISSING : "Not a directory");
        }
    }

    /** Creates a directory and its missing parents. */
    public void makeDirectories(String path) throws FileException {
        requireKnownMount(path);
        int end = 0;
        while (end < path.length()) {
            int slash = path.indexOf('/', end + 1);
            end = slash < 0 ? path.length() : slash;
            FileEntry entry = peek(path.substring(0, end));
            if (entry == null) {
                system().put(path.substring(0, end), FileEntry.directory(sandbox.millis()));
            } else if (!entry.isDirectory()) {
                throw new FileException(slash < 0 ? "File exists" : "Not a directory");
            }
        }
    }

    /** Returns a path and all paths below it, each directory before its entries. */
    public List<String> walk(String path) {
        List<String> paths = new ArrayList<>(List.of(path));
        for (int i = 0; i < paths.size(); i++) {
            String directory = paths.get(i);
            if (system().isDirectory(directory)) {
                for (String name : names(directory)) {
                    sandbox.budget.allocate(directory.length() + (long) name.length());
                    paths.add((directory.equals("/") ? "/" : directory + "/") + name);
                }
            }
        }
        return paths;
    }

    /** Removes a file, or a directory recursively. */
    public void remove(String path) throws FileException {
        for (String one : walk(path).reversed()) {
            system().delete(one);
        }
    }

    // ---- what is not simulated

    /** Records that something that is not simulated may have created files. */
    public void markUnknownWrites() throws FileException {
        system().markUnknownWrites();
    }

    /** Records that an unknown program may have changed a file, if it exists. */
    public void markUnknownContent(String path) {
        FileEntry file = system().get(path);
        if (file == null || file.isDirectory()) {
            return;
        }
        sandbox.budget.spend(file.size());
        if (!new String(file.content(), StandardCharsets.UTF_8).endsWith(Placeholder.UNKNOWN)) {
            byte[] placeholder = Sandbox.bytes(Placeholder.UNKNOWN);
            try {
                system().append(path, placeholder, 0, placeholder.length);
            } catch (FileException readOnly) {
                // The program cannot have changed it either.
            }
        }
    }

    /** See {@link FileSystem#undoLaterWrites}. */
    public void undoLaterWrites(@Nullable Object job) {
        if (files != null) {
            files.undoLaterWrites(job);
        }
    }
}
