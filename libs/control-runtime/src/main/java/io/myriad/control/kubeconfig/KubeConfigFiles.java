package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.node.MissingNode;

/**
 * Kubeconfig files, merged as by kubectl: the first file that defines an entry wins. Methods throw
 * {@link IllegalArgumentException} if the files are invalid; the message names the problem and shows no secret.
 */
public final class KubeConfigFiles {
    private final List<KubeConfigEntry> documents;

    private KubeConfigFiles(List<KubeConfigEntry> documents) {
        this.documents = documents;
    }

    public static KubeConfigFiles read(List<Path> files) throws IOException {
        List<KubeConfigEntry> documents = new ArrayList<>();
        for (Path file : files) {
            documents.add(KubeConfigEntry.read(file));
        }
        return new KubeConfigFiles(documents);
    }

    /** Returns the sorted names of the contexts. */
    public List<String> contexts() {
        return documents.stream().flatMap(document -> document.list("contexts").stream())
                .map(entry -> entry.text("name")).distinct().sorted().toList();
    }

    /** Returns the named context, or the current one if the name is empty. */
    public KubeContext context(String wanted) {
        String name = Stream.concat(Stream.of(wanted), documents.stream().map(one -> one.text("current-context")))
                .filter(candidate -> !candidate.isEmpty()).findFirst().orElse("");
        KubeConfigEntry context = find("context", name)
                .orElseThrow(() -> missing(name.isEmpty() ? "current-context" : "context", name));
        KubeConfigEntry cluster = find("cluster", context.text("cluster"))
                .orElseThrow(() -> missing("cluster", context.text("cluster")));
        String userName = context.text("user");
        Optional<KubeConfigEntry> user = find("user", userName);
        if (user.isEmpty() && !userName.isEmpty() && cluster.text("server").startsWith("https:")) {
            throw missing("user", userName);
        }
        return new KubeContext(name, context, new ClusterEntry(cluster),
                user.orElse(new KubeConfigEntry(context.file(), MissingNode.getInstance())));
    }

    private Optional<KubeConfigEntry> find(String part, String name) {
        return documents.stream().flatMap(document -> document.named(part, name).stream()).findFirst();
    }

    private IllegalArgumentException missing(String part, String name) {
        return new IllegalArgumentException(
                documents.stream().map(document -> document.file().toString()).collect(Collectors.joining(", "))
                        + ": no " + part + (name.isEmpty() ? "" : " named \"" + name + "\""));
    }
}
