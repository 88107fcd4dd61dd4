package io.myriad.control.kubeconfig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs on the {@code PATH}. */
final class ProgramPath {
    private ProgramPath() {}

    /**
     * Returns the first executable file of this name, or the name itself if it has a slash. The result is relative if its
     * entry of the {@code PATH} is relative or empty.
     */
    static Optional<Path> find(String program, Host host) {
        return program.contains("/")
                ? Optional.of(Path.of(program))
                : Stream.of(host.variable("PATH").split(":", -1)).map(directory -> Path.of(directory, program))
                        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst();
    }
}
