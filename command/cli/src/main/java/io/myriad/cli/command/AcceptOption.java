package io.myriad.cli.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The flag that names the file of accepted findings, for {@code check manifests} and {@code check operator}. */
public final class AcceptOption {
    public static final String FLAG = "--accept";
    private static final String DEFAULT_FILE = ".myriad-accept.yaml";

    private AcceptOption() {}

    public static OptionSpec spec() {
        return CommandSpecs.text(FLAG, "FILE",
                "accepted findings (" + DEFAULT_FILE + " here or above, within the repository)");
    }

    /** Returns the named file, or the nearest between the working directory and the root of its repository, or empty. */
    public static String file(ParseResult arguments) {
        return arguments.matchedOptionValue(FLAG, nearest());
    }

    private static String nearest() {
        List<Path> directories = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .toList();
        int root = IntStream.range(0, directories.size())
                .filter(index -> Files.exists(directories.get(index).resolve(".git")))
                .findFirst().orElse(0);
        return directories.subList(0, root + 1).stream().map(directory -> directory.resolve(DEFAULT_FILE))
                .filter(Files::exists)
                .findFirst().map(Path::toString).orElse("");
    }
}
