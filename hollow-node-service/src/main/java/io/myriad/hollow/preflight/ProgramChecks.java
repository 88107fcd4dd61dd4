package io.myriad.hollow.preflight;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.file.FilePaths;

/** The programs that runc does not find, or that the kernel does not execute. */
record ProgramChecks(ContainerFiles files, ContainerValues values) {
    private static final Set<String> SHELL_WORDS = Set.of("", "exit", "export", "source", "exec", "eval", "set", "trap",
            "if", "for", "while", "until");
    /**
     * What only a shell understands. A directory or a capitalized name may contain spaces, as in
     * {@code /opt/my app/Run Server}, so in a path they count only where an argument follows.
     */
    private static final Pattern SHELL_SYNTAX = Pattern.compile("""
            ^[-~$] | \\$[({]                 # an option, or something to expand
            | ^[^/\\s=]*+[\\s=]              # a name with arguments, or an assignment
            | \\n | \\s[-/.'"&|;<>$]         # a further line, an option, a path or an operator
            | (/s?bin/[^/\\s]++|\\.sh)\\s    # a program or script with arguments
            | \\s[a-z0-9][^/\\s]*+$          # a subcommand or a number
            """, Pattern.COMMENTS);
    private static final Pattern INTERPRETER = Pattern.compile("#![ \\t]*([^ \\t\\n]+)");
    private static final String NO_FILE = "no such file or directory";

    /** Whether no image has a program of this name, because it is a part of a command line. */
    private static boolean isShellSyntax(String program) {
        return SHELL_WORDS.contains(program) || SHELL_SYNTAX
                .matcher(program.substring(0, Math.min(program.length(), ContainerFiles.PATH_LENGTH_MAX))).find();
    }

    /**
     * Returns why a program cannot be executed, or null if it may be.
     *
     * @param context what precedes an error of runc
     * @param mayBeInstalled whether the container may have created the program since its start
     */
    @Nullable
    Refusal check(String program, String context, boolean mayBeInstalled) {
        FileInfo file = isShellSyntax(program) ? FileInfo.ABSENT : find(program, mayBeInstalled);
        String problem = switch (file.type()) {
            case UNKNOWN -> "";
            case ABSENT ->
                program.contains("/") ? "stat " + program + ": " + NO_FILE : "executable file not found in $PATH";
            case DIRECTORY -> "is a directory";
            case FILE -> file.executable() ? "" : "permission denied";
        };
        if (!problem.isEmpty()) {
            return new Refusal(Refusal.Stage.RUNTIME, context + "exec: " + Refusal.quote(program) + ": " + problem);
        }
        String text = file.text();
        return text == null ? null : checkScript(program, text);
    }

    private FileInfo find(String program, boolean mayBeInstalled) {
        if (!program.contains("/")) {
            return files.isBusybox && !mayBeInstalled && !isOnPath(program) ? FileInfo.ABSENT : FileInfo.UNKNOWN;
        }
        if (!program.startsWith("/") && !files.isBusybox && !files.container.has("workingDir")) {
            return FileInfo.UNKNOWN;
        }
        String path = absolute(program);
        ContainerFiles.Mount mount = files.mountOf(path);
        return mayBeInstalled && (mount == null || !mount.isProjected()) ? FileInfo.UNKNOWN : files.find(path);
    }

    private String absolute(String path) {
        return FilePaths.absolute(files.container.path("workingDir").asString(""), path);
    }

    private boolean isOnPath(String program) {
        boolean declared = files.container.path("env").valueStream()
                .anyMatch(variable -> variable.path("name").asString("").equals("PATH"));
        String path = declared || (files.container.has("envFrom") && !Busybox.has(program))
                ? values.expand("$(PATH)")
                : Image.PATH;
        return path == null || path.length() + program.length() > ContainerFiles.PATH_LENGTH_MAX
                || Stream.of((path.equals("$(PATH)") && !declared ? Image.PATH : path).split(":", -1))
                        .anyMatch(directory -> !files.find(FilePaths.absolute("/", directory + "/" + program))
                                .isAbsent());
    }

    private @Nullable Refusal checkScript(String program, String text) {
        Matcher line = INTERPRETER.matcher(text);
        if (!line.lookingAt()) {
            return text.indexOf(0) < 0 ? ofKernel(program, "exec format error") : null;
        }
        String interpreter = line.group(1);
        return interpreter.endsWith("\r") || files.find(absolute(interpreter)).isAbsent()
                ? ofKernel(program, NO_FILE)
                : null;
    }

    static Refusal ofKernel(String program, String error) {
        return new Refusal(Refusal.Stage.KERNEL, "exec " + program + ": " + error);
    }
}
