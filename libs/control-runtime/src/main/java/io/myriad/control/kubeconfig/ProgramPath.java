package io.myriad.control.kubeconfig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs on the {@code PATH}. */
public final class ProgramPath {
    private ProgramPath() {}

    /**
     * Returns the first executable file of this name, or the name itself if it has a slash. The result is relative if its
     * entry of the {@code PATH} is relative or empty.
     *
     * @param path the value of the {@code PATH}
     */
    public static Optional<Path> find(String program, String path) {
        return program.contains("/")
                ? Optional.of(Path.of(program))
                : Stream.of(path.split(":", -1)).map(directory -> Path.of(directory, program))
                        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst();
    }
}
