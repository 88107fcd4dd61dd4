package io.myriad.hollow.shell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;

/** Programs that read and write files. */
final class FilePrograms {
    private static final String MISSING = ": No such file or directory";

    private FilePrograms() {}

    /** Returns the arguments that are not options. */
    private static List<String> paths(Invocation invocation) {
        return invocation.arguments().stream().filter(word -> !word.startsWith("-") || word.equals("-")).toList();
    }

    /** Consumes the content of a file. */
    private interface ContentConsumer {
        void of(String path, InputStream content) throws IOException;
    }

    /** Reads the given files, or stdin if there are none. */
    private static int read(Invocation invocation, List<String> paths, ContentConsumer use) throws IOException {
        int code = 0;
        for (String path : paths.isEmpty() ? List.of("-") : paths) {
            if (path.equals("-")) {
                use.of("", invocation.in());
                continue;
            }
            byte[] content = invocation.sandbox().load(invocation.absolute(path));
            if (content == null || path.endsWith("/")) {
                code = invocation.fail(1, path + (invocation.sandbox().isDirectory(invocation.absolute(path))
                        ? ": Is a directory"
                        : MISSING));
            } else {
                use.of(path, new ByteArrayInputStream(content));
            }
        }
        return code;
    }

    static int cat(Invocation invocation) throws IOException {
        return read(invocation, paths(invocation), (path, content) -> content.transferTo(invocation.out()));
    }

    static int list(Invocation invocation) throws IOException {
        Sandbox sandbox = invocation.sandbox();
        List<String> paths = paths(invocation);
        int code = 0;
        for (String path : paths.isEmpty() ? List.of(".") : paths) {
            String absolute = invocation.absolute(path);
            if (sandbox.read(absolute) != null && !path.endsWith("/")) {
                invocation.print(path + "\n");
            } else if (!sandbox.isDirectory(absolute)) {
                code = invocation.fail(1, path + MISSING);
            } else {
                for (String entry : sandbox.entries(absolute)) {
                    invocation.print(entry + "\n");
                }
            }
        }
        return code;
    }

    static int touch(Invocation invocation) throws IOException {
        int code = 0;
        for (String path : paths(invocation)) {
            String absolute = invocation.absolute(path);
            if (invocation.sandbox().files().containsKey(absolute) || invocation.sandbox().isDirectory(absolute)) {
                continue;
            }
            try {
                invocation.sandbox().write(absolute, new byte[0]);
            } catch (IOException e) {
                code = invocation.fail(1, path + MISSING);
            }
        }
        return code;
    }

    static int makeDirectories(Invocation invocation) throws IOException {
        boolean parents = invocation.arguments().contains("-p");
        int code = 0;
        for (String path : paths(invocation)) {
            String absolute = invocation.absolute(path);
            if (invocation.sandbox().exists(absolute) && !parents) {
                code = invocation.fail(1, "can't create directory '" + path + "': File exists");
            } else if (!parents && !invocation.sandbox()
                    .isDirectory(absolute.substring(0, absolute.lastIndexOf('/') + 1))) {
                code = invocation.fail(1, "can't create directory '" + path + "'" + MISSING);
            } else {
                invocation.sandbox().makeDirectory(absolute);
            }
        }
        return code;
    }

    static int remove(Invocation invocation) throws IOException {
        List<String> options = invocation.arguments().stream().filter(word -> word.startsWith("-")).toList();
        boolean recursive = options.stream().anyMatch(option -> option.contains("r") || option.contains("R"));
        boolean force = options.stream().anyMatch(option -> option.contains("f"));
        int code = 0;
        for (String path : paths(invocation)) {
            String absolute = invocation.absolute(path);
            if (invocation.sandbox().isDirectory(absolute) && !recursive) {
                code = invocation.fail(1, "'" + path + "' is a directory");
            } else if (invocation.sandbox().exists(absolute)) {
                invocation.sandbox().remove(absolute);
            } else if (!force) {
                code = invocation.fail(1, "can't remove '" + path + "'" + MISSING);
            }
        }
        return code;
    }

    /** Implements {@code head}: prints the first ten lines, or the number given by {@code -n}. */
    static int head(Invocation invocation) throws IOException {
        List<String> words = invocation.arguments();
        int count = 10;
        if (!words.isEmpty() && words.getFirst().matches("-n?[0-9]{1,9}")) {
            count = Integer.parseInt(words.getFirst().replaceAll("[^0-9]", ""));
            words = words.subList(1, words.size());
        } else if (words.size() > 1 && words.getFirst().equals("-n") && words.get(1).matches("[0-9]{1,9}")) {
            count = Integer.parseInt(words.get(1));
            words = words.subList(2, words.size());
        } else if (!words.isEmpty() && words.getFirst().startsWith("-")) {
            return invocation.unknown(words.getFirst());
        }
        int lines = count;
        return read(invocation, words, (path, content) -> {
            int left = lines;
            for (int next = left > 0 ? content.read() : -1; next >= 0; next = left > 0 ? content.read() : -1) {
                invocation.budget().spend(1);
                invocation.out().write(next);
                left -= next == '\n' ? 1 : 0;
            }
        });
    }

    /** Implements {@code wc}, with only {@code -l} and {@code -c}. */
    static int count(Invocation invocation) throws IOException {
        List<String> words = invocation.arguments();
        boolean lines = words.contains("-l");
        if (!lines && !words.contains("-c")) {
            return invocation.unknown("wc " + String.join(" ", words));
        }
        return read(invocation, paths(invocation), (path, content) -> {
            long count = 0;
            for (int next = content.read(); next >= 0; next = content.read()) {
                invocation.budget().spend(1);
                count += !lines || next == '\n' ? 1 : 0;
            }
            invocation.print(count + (path.isEmpty() ? "" : " " + path) + "\n");
        });
    }

    /** Implements {@code tar cf -}, which {@code kubectl cp} runs to read files. */
    static int tar(Invocation invocation) throws IOException {
        List<String> arguments = invocation.arguments();
        if (arguments.size() < 3 || !arguments.getFirst().matches("-?cf") || !arguments.get(1).equals("-")) {
            invocation.sandbox().markUnsupported();
            return invocation.fail(Invocation.USAGE_ERROR, "simulated containers can only be read from: tar cf - PATH");
        }
        TarWriter archive = new TarWriter(invocation.out(), invocation.sandbox().time.instant());
        int code = 0;
        for (String path : arguments.subList(2, arguments.size())) {
            String wanted = invocation.absolute(path);
            byte[] single = invocation.sandbox().files().get(wanted);
            Map<String, byte[]> files = single == null
                    ? invocation.sandbox().below(wanted.equals("/") ? "/" : wanted + "/")
                    : Map.of(wanted, single);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                invocation.budget().spend(2L * TarWriter.BLOCK_BYTES + file.getValue().length);
                archive.add(file.getKey().substring(1), file.getValue());
            }
            if (files.isEmpty()) {
                code = invocation.fail(Invocation.USAGE_ERROR, path + ": Cannot stat" + MISSING);
            }
        }
        invocation.budget().spend(TarWriter.BLOCK_BYTES);
        archive.end();
        return code;
    }
}
