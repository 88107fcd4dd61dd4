package io.myriad.interpreter.shell.tool;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.process.Buffer;
import io.myriad.interpreter.shell.process.IdleDetector;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.NotSimulatedException;
import io.myriad.interpreter.shell.process.ProgramTime;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.ShellException;

/** Programs that read files or stdin. */
final class TextPrograms {
    private static final int CHUNK_BYTES = 8 << 10;
    /** The input for one line of Base64. */
    private static final int BASE64_LINE_BYTES = 57;
    private static final int BASE64_LINE_LENGTH = 76;
    private static final int BASE64_LINES_PER_WRITE = 256;
    private static final Duration FOLLOW_INTERVAL = Duration.ofSeconds(1);

    private TextPrograms() {}

    /** Consumes the content of a file. */
    interface ContentConsumer {
        /** Handles one input. The path is empty for stdin. */
        void of(String path, InputStream content) throws IOException;
    }

    /** Reads the given files, or stdin if there are none. Returns 1 if one cannot be read, otherwise 0. */
    static int read(Invocation invocation, List<String> paths, ContentConsumer use) throws IOException {
        int code = 0;
        for (String path : paths.isEmpty() ? List.of("-") : paths) {
            if (path.equals("-")) {
                invocation.sandbox().changed();
                use.of("", invocation.in());
                continue;
            }
            long mark = invocation.budget().mark();
            FileEntry file;
            try {
                file = invocation.files().load(invocation.absolute(path));
            } catch (FileException e) {
                boolean quotes = e.reason().equals(FileException.MISSING) && invocation.name().matches(".*(cat|tail)");
                code = invocation.fail(1, (quotes ? "can't open '" + path + "'" : path) + ": " + e.reason());
                continue;
            }
            use.of(path, file.open());
            invocation.budget().release(mark);
        }
        return code;
    }

    /** Like {@link #read}, for a program that cannot be predicted if the content is not known. */
    static int examine(Invocation invocation, List<String> paths, ContentConsumer use) throws IOException {
        return read(invocation, paths, (path, content) -> {
            if (!invocation.sandbox().predicts()) {
                use.of(path, content);
                return;
            }
            byte[] bytes = readAll(invocation, content);
            invocation.sandbox().require(new String(bytes, StandardCharsets.UTF_8));
            use.of(path, new ByteArrayInputStream(bytes));
        });
    }

    private static byte[] readAll(Invocation invocation, InputStream content) throws IOException {
        try (Buffer buffer = new Buffer(invocation.budget())) {
            content.transferTo(buffer);
            return buffer.content();
        }
    }

    static int cat(Invocation invocation) throws IOException {
        return read(invocation, Options.parse(invocation, "").operands(),
                (path, content) -> content.transferTo(invocation.out()));
    }

    /** Parses the options of {@code head} and {@code tail}, where {@code -5} is short for {@code -n 5}. */
    private static Options lineOptions(Invocation invocation, String letters) throws ShellException {
        List<String> words = new ArrayList<>(invocation.arguments());
        if (!words.isEmpty() && words.getFirst().matches("-[0-9]+")) {
            words.set(0, "-n" + words.getFirst().substring(1));
        }
        return Options.parse(invocation, words, letters);
    }

    private static long count(Invocation invocation, Options options) throws ShellException {
        String count = options.get('c', options.get('n', "10"));
        if (!count.matches("\\+?[0-9]{1,18}")) {
            throw invocation.unknown(count);
        }
        return Long.parseLong(count);
    }

    /** Implements {@code head}, with {@code -n} and {@code -c}. */
    static int head(Invocation invocation) throws IOException {
        Options options = lineOptions(invocation, "n:c:");
        long count = count(invocation, options);
        return examine(invocation, options.operands(), (path, content) -> {
            try (Buffer line = new Buffer(invocation.budget())) {
                for (long left = count; left > 0;) {
                    int next = content.read();
                    if (next < 0) {
                        break;
                    }
                    line.write(next);
                    left -= next == '\n' || options.has('c') ? 1 : 0;
                    if (next == '\n' || line.size() == CHUNK_BYTES) {
                        line.drainTo(invocation.out());
                    }
                }
                line.drainTo(invocation.out());
            }
        });
    }

    /** Implements {@code tail}, with {@code -n}, {@code -c}, {@code -f} and {@code -F}. */
    static int tail(Invocation invocation) throws IOException, InterruptedException {
        Options options = lineOptions(invocation, "n:c:fFq");
        if (!(options.has('f') || options.has('F')) || options.operands().isEmpty()) {
            invocation.arguments().forEach(invocation.sandbox()::require);
            return examine(invocation, options.operands(), (path, content) -> printEnd(invocation, options, content));
        }
        try {
            return follow(invocation, options);
        } catch (NotSimulatedException e) {
            invocation.sandbox().sleep(ProgramTime.FOREVER); // an unknown file is assumed to exist
            return 0;
        }
    }

    private static void printEnd(Invocation invocation, Options options, InputStream content) throws IOException {
        byte[] bytes = readAll(invocation, content);
        long count = count(invocation, options);
        boolean fromStart = options.get('c', options.get('n', "")).startsWith("+");
        int start = fromStart ? 0 : bytes.length;
        for (long left = fromStart ? count - 1 : count; left > 0 && (fromStart ? start < bytes.length : start > 0);) {
            start += fromStart ? 1 : -1;
            left -= options.has('c') || start == 0 || bytes[start - 1] == '\n' ? 1 : 0;
        }
        invocation.out().write(bytes, start, bytes.length - start);
    }

    private static int follow(Invocation invocation, Options options) throws IOException, InterruptedException {
        Sandbox sandbox = invocation.sandbox();
        List<String> paths = options.operands();
        int[] sizes = new int[paths.size()];
        boolean opened = options.has('F');
        for (int i = 0; i < sizes.length; i++) {
            sandbox.isUndecided(paths.get(i));
            opened |= read(invocation, List.of(paths.get(i)), (path, in) -> printEnd(invocation, options, in)) == 0;
            FileEntry file = sandbox.files.peek(invocation.absolute(paths.get(i)));
            sizes[i] = file == null ? 0 : file.size();
        }
        if (!opened) {
            return invocation.fail(1, "no files");
        }
        if (sandbox.job() == null) {
            sandbox.signals.blocks(sandbox.time().instant(), ProgramTime.FOREVER, false);
        }
        IdleDetector detector = new IdleDetector(sandbox);
        while (true) {
            detector.iterate();
            sandbox.pass(FOLLOW_INTERVAL);
            for (int i = 0; i < sizes.length; i++) {
                FileEntry file = sandbox.files.peek(invocation.absolute(paths.get(i)));
                if (file != null && file.size() != sizes[i]) {
                    printGrowth(invocation, file, file.size() < sizes[i] ? 0 : sizes[i]);
                    sizes[i] = file.size();
                }
            }
        }
    }

    private static void printGrowth(Invocation invocation, FileEntry file, int from) throws IOException {
        long mark = invocation.budget().mark();
        invocation.budget().occupy(file.size());
        invocation.budget().spend(file.size() - (long) from);
        InputStream content = file.open();
        content.skipNBytes(from);
        content.transferTo(invocation.out());
        invocation.budget().release(mark);
    }

    /** Implements {@code wc}, with either {@code -l} or {@code -c}. */
    static int count(Invocation invocation) throws IOException {
        Options options = Options.parse(invocation, "lc");
        if (options.values().size() != 1) {
            throw invocation.unknown("counting without -l or -c");
        }
        boolean lines = options.has('l');
        return examine(invocation, options.operands(), (path, content) -> {
            long count = 0;
            byte[] chunk = new byte[CHUNK_BYTES];
            for (int length = content.read(chunk); length >= 0; length = content.read(chunk)) {
                invocation.budget().spend(1 + length / 8);
                for (int i = 0; i < length; i++) {
                    count += !lines || chunk[i] == '\n' ? 1 : 0;
                }
            }
            invocation.print(count + (path.isEmpty() ? "" : " " + path) + "\n");
        });
    }

    /** Implements {@code base64}, with {@code -d} and {@code -w 0}. */
    static int base64(Invocation invocation) throws IOException {
        Options options = Options.parse(invocation,
                invocation.arguments().stream().map(word -> word.equals("--decode") ? "-d" : word).toList(), "dw:");
        if (!options.get('w', "0").equals("0")) {
            throw invocation.unknown("-w " + options.get('w', ""));
        }
        Base64.Encoder encoder = options.has('w')
                ? Base64.getEncoder()
                : Base64.getMimeEncoder(BASE64_LINE_LENGTH, new byte[]{'\n'});
        return examine(invocation, options.operands(), (path, content) -> {
            if (options.has('d')) {
                decode(invocation, readAll(invocation, content));
                return;
            }
            int size = BASE64_LINE_BYTES * BASE64_LINES_PER_WRITE;
            for (byte[] chunk = content.readNBytes(size); chunk.length > 0; chunk = content.readNBytes(size)) {
                invocation.print(encoder.encodeToString(chunk) + (options.has('w') ? "" : "\n"));
            }
        });
    }

    private static void decode(Invocation invocation, byte[] text) throws IOException {
        invocation.budget().occupy(Budget.bytes(text.length / 2));
        try {
            invocation.out().write(Base64.getMimeDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw new ShellException("truncated input");
        }
    }
}
