package io.myriad.whatif.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.myriad.terminal.UserError;
import io.myriad.throwaway.Invocation;

/**
 * The files of a commit in a temporary directory. The user's work tree and index are only read.
 *
 * @param top the root of the work tree
 * @param files the root of the commit's files
 */
record GitRevision(Path top, Path files) {
    /**
     * Extracts a revision of the repository that has a path.
     *
     * @throws UserError if there is no such repository or revision
     */
    static GitRevision extract(String revision, Path path, Path scratch) throws IOException, InterruptedException {
        Path real = path.toRealPath();
        Path inside = Files.isDirectory(real) ? real : Objects.requireNonNull(real.getParent());
        Path top = Path
                .of(git(inside, scratch, "--since: " + path + " is not in a Git repository; use --old", "rev-parse",
                        "--show-toplevel"))
                .toRealPath();
        String commit;
        try {
            commit = git(top, scratch, "", "rev-parse", "--verify", "--quiet", "--end-of-options",
                    revision + "^{commit}");
        } catch (UserError e) {
            throw new UserError(git(top, scratch, "git failed", "rev-parse", "--is-shallow-repository").equals("true")
                    ? "--since: this shallow clone lacks the revision '" + revision
                            + "'; run 'git fetch --unshallow', or check out with fetch-depth: 0"
                    : "--since: the repository " + top + " has no revision '" + revision
                            + "'; check its name, or fetch it",
                    e);
        }
        Path files = Files.createDirectories(scratch.resolve("old")).toRealPath();
        String failure = "--since: the files of '" + revision + "' cannot be read";
        git(top, scratch, failure, "read-tree", commit);
        git(top, scratch, failure, "checkout-index", "--all", "--prefix=" + files + "/");
        return new GitRevision(top, files);
    }

    private static String git(Path directory, Path scratch, String failure, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder program = new ProcessBuilder(Stream.concat(Stream.of("git", "-c", "core.splitIndex=false", "-c",
                "core.fsmonitor=false", "-c", "core.hooksPath=/dev/null"), Stream.of(arguments)).toList())
                .directory(directory.toFile());
        // A Git hook has variables that name the user's index, and directories relative to another one.
        program.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE"));
        program.environment().put("GIT_INDEX_FILE", scratch.toAbsolutePath().resolve("index").toString());
        program.environment().put("GIT_LFS_SKIP_SMUDGE", "1");
        try (Invocation git = new Invocation(program, scratch, "--since names a revision")) {
            return git.result(failure).strip();
        }
    }

    /** Returns a path of the work tree as the revision has it; empty if it has none. */
    Optional<Path> counterpart(Path path) throws IOException {
        Path real = path.toRealPath();
        return Optional.of(real).filter(one -> one.startsWith(top)).map(one -> files.resolve(top.relativize(one)))
                .filter(Files::exists);
    }
}
