package io.myriad.whatif.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.terminal.UserError;
import io.myriad.throwaway.Invocation;

/**
 * The files of a commit in a temporary directory. The user's work tree and index are only read.
 *
 * @param top the root of the work tree
 * @param files the root of the commit's files
 * @param ignored the files and directories of the work tree that Git ignores
 * @param remotes the URLs of the repository's remotes
 * @param changedSubmodules the submodules that differ from the commit, whose files it does not have
 */
record GitRevision(Path top, Path files, Set<Path> ignored, List<String> remotes, List<Path> changedSubmodules) {
    /** An entry of {@code git diff-index --raw -z} that is a submodule on either side. */
    private static final Pattern SUBMODULE = Pattern.compile(":(?:160000 \\d{6}|\\d{6} 160000) [^\0]*\0([^\0]*)");

    /**
     * Extracts a revision of the repository that has a path.
     *
     * @throws UserError if there is no such repository or revision
     */
    static GitRevision extract(String revision, Path path, Path scratch) throws IOException, InterruptedException {
        Path inside = Stream.iterate(Tree.real(path), Tree::parent).filter(Files::isDirectory).findFirst()
                .orElseThrow();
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
        Map<String, String> ownIndex = Map.of("GIT_INDEX_FILE", scratch.toAbsolutePath().resolve("index").toString());
        git(top, scratch, ownIndex, failure, "read-tree", commit);
        git(top, scratch, ownIndex, failure, "checkout-index", "--all", "--prefix=" + files + "/");
        String ignored = git(top, scratch, "git failed", "ls-files", "-z", "--others", "--ignored",
                "--exclude-standard", "--directory");
        return new GitRevision(top, files,
                Stream.of(ignored.split("\0", -1)).filter(one -> !one.isEmpty()).map(top::resolve)
                        .collect(Collectors.toSet()),
                git(top, scratch, "git failed", "remote", "--verbose").lines()
                        .map(line -> line.replaceFirst("\\S+\\s+(\\S+).*", "$1")).distinct().toList(),
                SUBMODULE.matcher(git(top, scratch, "git failed", "diff-index", "--raw", "-z", commit)).results()
                        .map(entry -> top.resolve(entry.group(1))).toList());
    }

    private static String git(Path directory, Path scratch, String failure, String... arguments)
            throws IOException, InterruptedException {
        return git(directory, scratch, Map.of(), failure, arguments);
    }

    private static String git(Path directory, Path scratch, Map<String, String> variables, String failure,
            String... arguments) throws IOException, InterruptedException {
        ProcessBuilder program = new ProcessBuilder(Stream.concat(Stream.of("git", "-c", "core.splitIndex=false", "-c",
                "core.fsmonitor=false", "-c", "core.hooksPath=/dev/null"), Stream.of(arguments)).toList())
                .directory(directory.toFile());
        // A Git hook has variables with paths that are relative to another directory.
        program.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
        program.environment().putAll(variables);
        program.environment().put("GIT_LFS_SKIP_SMUDGE", "1");
        try (Invocation git = new Invocation(program, scratch, "--since names a revision")) {
            return git.result(failure).strip();
        }
    }
}
