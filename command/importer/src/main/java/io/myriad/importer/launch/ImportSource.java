package io.myriad.importer.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.local.kubeconfig.UserKubeconfig;
import io.myriad.terminal.UserError;

/** The cluster that is copied. */
public sealed interface ImportSource {
    /** A dump or an etcd snapshot. */
    record Stored(Path path) implements ImportSource {}

    /** A running cluster, named by a context of these kubeconfig files. */
    record Live(String context, List<Path> kubeconfigs) implements ImportSource {}

    /** Interprets the value of a flag such as {@code --from}: an existing path, or else a context. */
    static ImportSource of(String flag, String from, List<Path> kubeconfigs) throws IOException {
        if (!from.isEmpty() && Files.exists(Path.of(from))) {
            if (!Files.isDirectory(Path.of(from)) && !Files.isRegularFile(Path.of(from))) {
                throw new UserError(flag + ": " + from + " is not a regular file; save its content to one first");
            }
            return new Stored(Path.of(from));
        }
        List<String> contexts = UserKubeconfig.contexts(kubeconfigs.stream().filter(Files::exists).toList());
        if (!contexts.contains(from)) {
            throw new UserError(flag + ": '" + from + "' is not a file, a directory or a kubeconfig context"
                    + (contexts.isEmpty() ? "" : "; contexts: " + String.join(", ", contexts)));
        }
        return new Live(from, kubeconfigs);
    }

    /** The inverse of {@link #arguments}. */
    static ImportSource ofArguments(List<String> arguments) {
        return arguments.size() == 1
                ? new Stored(Path.of(arguments.getFirst()))
                : new Live(arguments.getFirst(), arguments.stream().skip(1).map(Path::of).toList());
    }

    /** Returns the source as arguments of the importer. The first one is its name. */
    default List<String> arguments() {
        return switch (this) {
            case Stored stored -> List.of(stored.path.toString());
            case Live live -> Stream.concat(Stream.of(live.context), live.kubeconfigs.stream().map(Path::toString))
                    .toList();
        };
    }
}
