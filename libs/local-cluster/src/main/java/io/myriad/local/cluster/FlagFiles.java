package io.myriad.local.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

import io.myriad.files.FileErrors;
import io.myriad.files.TextFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.ExtraFlags.Flag;
import io.myriad.local.settings.YamlNodes;
import io.myriad.terminal.UserError;

/**
 * Copies the files that flags name into a new cluster's directory, as {@code files/SERVICE/FLAG/NAME}. The cluster then
 * starts without the originals, and a backup of its directory has its encryption keys.
 */
public final class FlagFiles {
    /**
     * The keys in admission configurations and kubeconfigs whose values are paths, relative to the file that contains
     * them.
     */
    private static final Set<String> REFERENCES = Set.of("path", "kubeConfigFile", "certificate-authority",
            "client-certificate", "client-key", "tokenFile");

    private FlagFiles() {}

    /**
     * Returns the flags with the copies' paths, relative to the cluster's directory.
     *
     * @throws UserError if a file cannot be copied
     */
    public static ExtraFlags copy(ExtraFlags flags, ClusterDirectory cluster) {
        return flags.map((String service, Flag flag) -> {
            try {
                return flag.namesInput() ? flag.with(cluster.root().relativize(copy(service, flag, cluster))) : flag;
            } catch (IOException e) {
                throw new UserError(service + ": --" + flag.name() + ": " + FileErrors.describe(e), e);
            }
        });
    }

    private static Path copy(String service, Flag flag, ClusterDirectory cluster) throws IOException {
        Path source = Path.of(flag.value());
        if (Files.isDirectory(source)) {
            throw new IOException(source + ": is a directory");
        }
        Path directory = cluster.files().resolve(service).resolve(flag.name());
        for (int number = 2; Files.exists(directory); number++) {
            directory = directory.resolveSibling(flag.name() + "-" + number);
        }
        Path copy = directory.resolve(String.valueOf(source.getFileName()));
        copyWithReferences(source, copy, directory);
        return copy;
    }

    private static void copyWithReferences(Path source, Path copy, Path directory) throws IOException {
        Files.createDirectories(copy.resolveSibling(""));
        Files.createFile(copy, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        // Copy as a stream, since the source may be a pipe.
        try (InputStream in = Files.newInputStream(source); OutputStream out = Files.newOutputStream(copy)) {
            in.transferTo(out);
        }
        for (Path reference : references(copy)) {
            Path target = copy.resolveSibling(reference).normalize();
            if (reference.isAbsolute() || !Files.isRegularFile(source.resolveSibling(reference))
                    || Files.exists(target)) {
                continue;
            }
            if (!target.startsWith(directory)) {
                throw new IOException(source + ": " + reference + " is outside of its directory; use an absolute path");
            }
            copyWithReferences(source.resolveSibling(reference), target, directory);
        }
    }

    private static List<Path> references(Path file) {
        List<Path> paths = new ArrayList<>();
        try {
            Set<Node> visited = Collections.newSetFromMap(new IdentityHashMap<>());
            YamlNodes.documents(file, TextFile.read(file)).forEach(document -> collect(document, visited, paths));
        } catch (IOException | UserError | InvalidPathException e) {
            // Keys and snapshots reference no files, and validating a file is left to its service.
        }
        return paths;
    }

    private static void collect(Node node, Set<Node> visited, List<Path> paths) {
        if (node instanceof SequenceNode list && visited.add(node)) {
            list.getValue().forEach(item -> collect(item, visited, paths));
        } else if (node instanceof MappingNode mapping && visited.add(node)) {
            for (NodeTuple entry : mapping.getValue()) {
                if (entry.getKeyNode() instanceof ScalarNode key && REFERENCES.contains(key.getValue())
                        && entry.getValueNode() instanceof ScalarNode value) {
                    paths.add(Path.of(value.getValue()));
                }
                collect(entry.getValueNode(), visited, paths);
            }
        }
    }
}
