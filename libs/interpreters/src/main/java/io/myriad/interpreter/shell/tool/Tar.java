package io.myriad.interpreter.shell.tool;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.process.FileAccess;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.ShellException;

/** The program {@code tar}, with the options that {@code kubectl cp} and the client libraries use. */
final class Tar {
    /** Options without effect, since files have no owners. */
    private static final Set<String> IGNORED = Set.of("--no-same-permissions", "--no-same-owner");
    private static final int GZIP_BUFFER_BYTES = 8 << 10;
    /** The memory of zlib's compressor. */
    private static final int GZIP_STATE_BYTES = 256 << 10;

    private final Invocation invocation;
    private final Options options;
    private final FileAccess files;
    private final String directory;
    private int code;

    private Tar(Invocation invocation, Options options) {
        this.invocation = invocation;
        this.options = options;
        this.files = invocation.files();
        this.directory = invocation.absolute(options.get('C', "."));
    }

    static int run(Invocation invocation) throws IOException {
        List<String> words = new ArrayList<>(invocation.arguments());
        words.removeAll(IGNORED);
        if (words.equals(List.of("--version"))) {
            return invocation.print("tar (simulated)\n");
        }
        if (!words.isEmpty() && !words.getFirst().startsWith("-")) {
            words.set(0, "-" + words.getFirst());
        }
        Options options = Options.parse(invocation, words, "cxzmopf:C:");
        if (options.has('c') == options.has('x')) {
            return invocation.fail(1, "specify either -c or -x");
        }
        if (options.has('x') && !options.operands().isEmpty()) {
            throw invocation.unknown("extracting single files");
        }
        return new Tar(invocation, options).run();
    }

    private int run() throws IOException {
        if (!files.isDirectory(directory)) {
            return invocation.fail(1,
                    "can't change directory to '" + options.get('C', "") + "': " + FileException.MISSING);
        }
        if (options.has('z')) {
            invocation.budget().spend(GZIP_BUFFER_BYTES);
            invocation.budget().occupy(GZIP_STATE_BYTES);
        }
        String archive = options.get('f', "-");
        if (options.has('x')) {
            return TextPrograms.examine(invocation, List.of(archive), (path, content) -> extract(content)) | code;
        }
        try {
            create(archive.equals("-")
                    ? invocation.out()
                    : files.create(invocation.absolute(archive), false, FileEntry.FILE_MODE));
        } catch (FileException e) {
            return invocation.fail(1, archive + ": " + e.reason());
        }
        return code;
    }

    private void create(OutputStream target) throws IOException {
        OutputStream open = new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
            }

            @Override
            public void close() {} // the shell owns the stream
        };
        try (OutputStream out = options.has('z') ? new GZIPOutputStream(open, GZIP_BUFFER_BYTES) : open) {
            TarWriter writer = new TarWriter(out);
            for (String path : options.operands()) {
                add(writer, path);
            }
            invocation.budget().spend(TarWriter.BLOCK_BYTES);
            writer.end();
        }
    }

    private void add(TarWriter writer, String path) throws IOException {
        String root = FilePaths.absolute(directory, path);
        if (files.find(root) == null) {
            code = invocation.fail(1, path + ": " + FileException.MISSING);
            return;
        }
        if (files.isDirectory(root)) {
            invocation.sandbox().require(files.unknownAt(root + "/*"));
        }
        String given = path.startsWith("/") || path.contains("..") ? root.substring(1) : withoutTrailingSlashes(path);
        for (String member : files.walk(root)) {
            long mark = invocation.budget().mark();
            FileEntry entry = files.peek(member);
            String name = given + member.substring(root.length());
            if (entry != null && !name.isEmpty()) {
                invocation.budget().spend(2L * TarWriter.BLOCK_BYTES + entry.size());
                invocation.budget().occupy(entry.size());
                writer.add(name, entry);
            }
            invocation.budget().release(mark);
        }
    }

    private static String withoutTrailingSlashes(String path) {
        int end = path.length();
        while (end > 0 && path.charAt(end - 1) == '/') {
            end--;
        }
        return path.substring(0, end);
    }

    private void extract(InputStream source) throws IOException {
        InputStream open = new FilterInputStream(source) {
            @Override
            public void close() {} // the shell owns the stream
        };
        try (InputStream in = options.has('z') ? new GZIPInputStream(open, GZIP_BUFFER_BYTES) : open) {
            TarReader reader = new TarReader(in, invocation.budget());
            for (TarReader.Member member = reader.next(); member != null; member = reader.next()) {
                extract(reader, member);
            }
        } catch (ZipException | EOFException e) {
            throw new ShellException("corrupted data");
        }
    }

    private void extract(TarReader reader, TarReader.Member member) throws IOException {
        // A name cannot lead out of the target directory.
        String path = FilePaths.absolute(directory, "." + FilePaths.absolute("/", member.name()));
        boolean isDirectory = member.type() == '5' || member.name().endsWith("/");
        boolean isFile = !isDirectory && member.type() == '0';
        if (!isDirectory && !isFile) {
            code = invocation.fail(1,
                    member.name() + ": links and special files are not known to simulated containers");
        }
        try {
            files.makeDirectories(isDirectory ? path : FilePaths.absolute(path, ".."));
            reader.copy(member, isFile ? files.create(path, false, member.mode()) : OutputStream.nullOutputStream());
        } catch (FileException e) {
            throw new ShellException(member.name() + ": " + e.reason());
        }
    }
}
