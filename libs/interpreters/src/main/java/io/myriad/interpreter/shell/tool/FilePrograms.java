package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.process.FileAccess;
import io.myriad.interpreter.shell.process.Invocation;

/** Programs that list, create, copy and remove files. */
final class FilePrograms {
    private static final DateTimeFormatter MODIFIED = DateTimeFormatter.ofPattern("MMM ppd HH:mm", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final int BLOCK_BYTES = 4_096;
    private static final int EXECUTABLE = 0111;
    /** The work charged for formatting a line of {@code ls -l}. */
    private static final int LINE_WORK = 100;

    private FilePrograms() {}

    /** An operation on one operand. */
    private interface Operation {
        void on(String path, String absolute) throws IOException;
    }

    /** @param failure the start of an error message, with {@code %s} for the operand */
    private static int each(Invocation invocation, List<String> paths, String failure, Operation operation)
            throws IOException {
        int code = 0;
        for (String path : paths) {
            try {
                operation.on(path, invocation.absolute(path));
            } catch (FileException e) {
                code = invocation.fail(1, failure.replace("%s", path) + ": " + e.reason());
            }
        }
        return code;
    }

    private static FileEntry existing(Invocation invocation, String absolute) throws FileException {
        FileEntry entry = invocation.files().find(absolute);
        if (entry == null) {
            throw new FileException(FileException.MISSING);
        }
        return entry;
    }

    static int list(Invocation invocation) throws IOException {
        Options options = Options.parse(invocation, "laAdFh1");
        List<String> paths = options.operands().isEmpty() ? List.of(".") : options.operands();
        return each(invocation, paths, "%s", (path, absolute) -> {
            FileEntry entry = existing(invocation, absolute);
            if (!entry.isDirectory() || options.has('d')) {
                invocation.print(line(invocation, options, path, entry));
                return;
            }
            if (paths.size() > 1) {
                invocation.print((path.equals(paths.getFirst()) ? "" : "\n") + path + ":\n");
            }
            listDirectory(invocation, options, absolute);
        });
    }

    private static void listDirectory(Invocation invocation, Options options, String directory) throws IOException {
        List<String> names = new ArrayList<>(options.has('a') ? List.of(".", "..") : List.of());
        names.addAll(invocation.files().names(directory));
        StringBuilder lines = new StringBuilder();
        long blocks = 0;
        for (String name : names) {
            FileEntry entry = invocation.files().peek(FilePaths.absolute(directory, name));
            if (entry != null && (!name.startsWith(".") || options.has('a') || options.has('A'))) {
                blocks += entry.isDirectory() ? 1 : Math.ceilDiv(entry.size(), BLOCK_BYTES);
                lines.append(line(invocation, options, name, entry));
            }
        }
        invocation.print(
                (options.has('l') ? "total " + blocks * (BLOCK_BYTES >> 10) + (options.has('h') ? "K\n" : "\n") : "")
                        + lines + invocation.files().unknownAt(FilePaths.absolute(directory, "*")));
    }

    private static String line(Invocation invocation, Options options, String name, FileEntry entry) {
        invocation.budget().allocate(name.length() + (options.has('l') ? LINE_WORK : 0L));
        String marked = !options.has('F')
                ? name
                : name + (entry.isDirectory() ? "/" : (entry.mode() & EXECUTABLE) == 0 ? "" : "*");
        if (!options.has('l')) {
            return marked + "\n";
        }
        StringBuilder mode = new StringBuilder(entry.isDirectory() ? "d" : "-");
        for (int bit = 8; bit >= 0; bit--) {
            mode.append((entry.mode() >> bit & 1) == 0 ? '-' : "xwr".charAt(bit % 3));
        }
        int size = entry.isDirectory() ? BLOCK_BYTES : entry.size();
        return String.format(Locale.ROOT, "%s %4d root     root     %9s %s %s\n", mode, entry.isDirectory() ? 2 : 1,
                options.has('h') ? readable(size) : size, MODIFIED.format(Instant.ofEpochMilli(entry.modified())),
                marked);
    }

    private static String readable(int size) {
        if (size < 1 << 10) {
            return Integer.toString(size);
        }
        return size < 1 << 20
                ? String.format(Locale.ROOT, "%.1fK", size / (double) (1 << 10))
                : String.format(Locale.ROOT, "%.1fM", size / (double) (1 << 20));
    }

    static int touch(Invocation invocation) throws IOException {
        return each(invocation, Options.parse(invocation, "").operands(), "%s", (path, absolute) -> {
            if (invocation.files().peek(absolute) == null) {
                invocation.files().create(absolute, false, FileEntry.FILE_MODE).close();
            }
        });
    }

    static int makeDirectories(Invocation invocation) throws IOException {
        Options options = Options.parse(invocation, "p");
        return each(invocation, options.operands(), "can't create directory '%s'", (path, absolute) -> {
            if (!options.has('p')) {
                if (invocation.files().peek(absolute) != null) {
                    throw new FileException("File exists");
                }
                invocation.files().requireParent(absolute);
            }
            invocation.files().makeDirectories(absolute);
        });
    }

    static int remove(Invocation invocation) throws IOException {
        Options options = Options.parse(invocation, "rRf");
        return each(invocation, options.operands(), "can't remove '%s'", (path, absolute) -> {
            if (options.has('f') && invocation.files().peek(absolute) == null) {
                return;
            }
            if (existing(invocation, absolute).isDirectory() && !options.has('r') && !options.has('R')) {
                throw new FileException("Is a directory");
            }
            invocation.files().remove(absolute);
        });
    }

    static int copy(Invocation invocation) throws IOException {
        Options options = Options.parse(invocation, "rRafpL");
        return transfer(invocation, options, options.has('r') || options.has('R') || options.has('a'), false);
    }

    static int move(Invocation invocation) throws IOException {
        return transfer(invocation, Options.parse(invocation, "f"), true, true);
    }

    private static int transfer(Invocation invocation, Options options, boolean recursive, boolean removes)
            throws IOException {
        List<String> operands = options.operands();
        if (operands.size() < 2) {
            return invocation.fail(1, "missing operand");
        }
        FileAccess files = invocation.files();
        String destination = invocation.absolute(operands.getLast());
        boolean several = operands.size() > 2 || operands.getLast().endsWith("/");
        boolean into = several ? files.isDirectory(destination) : files.system().isDirectory(destination);
        if (operands.size() > 2 && !into) {
            return invocation.fail(1, "'" + operands.getLast() + "' is not a directory");
        }
        String failure = removes ? "can't rename '%s'" : "can't copy '%s'";
        return each(invocation, operands.subList(0, operands.size() - 1), failure, (path, source) -> {
            String target = into && !path.endsWith("/.")
                    ? FilePaths.absolute(destination, source.substring(source.lastIndexOf('/') + 1))
                    : destination;
            boolean directory = existing(invocation, source).isDirectory();
            if (directory && !recursive) {
                throw new FileException("Is a directory");
            }
            if (source.equals("/") || (target + "/").startsWith(source + "/")) {
                throw new FileException("Invalid argument");
            }
            if (directory) {
                invocation.sandbox().require(files.unknownAt(source + "/*"));
            }
            copyTree(invocation, source, target);
            if (removes) {
                files.remove(source);
            }
        });
    }

    private static void copyTree(Invocation invocation, String source, String target) throws IOException {
        FileAccess files = invocation.files();
        files.requireParent(target);
        for (String path : files.walk(source)) {
            String copy = FilePaths.absolute("/", target + path.substring(source.length()));
            if (files.isDirectory(path)) {
                files.makeDirectories(copy);
            } else {
                long mark = invocation.budget().mark();
                FileEntry file = files.load(path);
                file.open().transferTo(files.create(copy, false, file.mode()));
                invocation.budget().release(mark);
            }
        }
    }
}
