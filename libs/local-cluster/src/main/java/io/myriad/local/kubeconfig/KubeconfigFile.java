package io.myriad.local.kubeconfig;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

import io.myriad.control.kubeconfig.KubeConfigEditor;

import static io.myriad.control.kubeconfig.KubeConfigEditor.emptyList;
import static io.myriad.control.kubeconfig.KubeConfigEditor.list;
import static io.myriad.control.kubeconfig.KubeConfigEditor.nameOf;
import static io.myriad.control.kubeconfig.KubeConfigEditor.parse;
import static io.myriad.control.kubeconfig.KubeConfigEditor.quoted;
import static io.myriad.control.kubeconfig.KubeConfigEditor.set;
import static io.myriad.control.kubeconfig.KubeConfigEditor.value;

/** Adds and removes the entries of a cluster in a user's kubeconfig file, which may hold unrelated ones. */
public final class KubeconfigFile {
    private static final String USERS = "users";
    private static final String AUTHORITIES = "certificate-authority-data";
    private static final List<String> LISTS = List.of("clusters", "contexts", USERS);
    private static final String CURRENT_CONTEXT = "current-context";

    private final Path file;

    /** Creates a handle for a file, which need not exist yet. */
    public KubeconfigFile(Path file) {
        this.file = file;
    }

    /**
     * Returns the file that kubectl would write to: the flag's value, else the first existing or else the last file in
     * {@code KUBECONFIG}, else {@code ~/.kube/config}.
     *
     * @param flag the value of {@code --kubeconfig}
     * @param environment the environment variables
     */
    public static Path choose(Optional<Path> flag, Map<String, String> environment) {
        List<Path> named = named(environment);
        return flag.or(() -> named.stream().filter(Files::exists).findFirst())
                .or(() -> named.stream().reduce((first, second) -> second))
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".kube", "config"))
                .toAbsolutePath();
    }

    /**
     * Returns the files that kubectl would read and merge: the flag's value, else the existing files in
     * {@code KUBECONFIG}, else the result of {@link #choose}.
     */
    public static List<Path> sources(Optional<Path> flag, Map<String, String> environment) {
        List<Path> existing = named(environment).stream().filter(Files::exists).map(Path::toAbsolutePath).toList();
        return flag.isPresent() || existing.isEmpty() ? List.of(choose(flag, environment)) : existing;
    }

    private static List<Path> named(Map<String, String> environment) {
        return Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator))
                .filter(name -> !name.isEmpty()).map(Path::of).toList();
    }

    /**
     * Checks that the file can be updated, without changing it.
     *
     * @throws IOException if it is unreadable, locked or not a kubeconfig, or its directory is not writable
     */
    public void check() throws IOException {
        new KubeConfigEditor(file).check();
    }

    /**
     * Merges the entries of another kubeconfig, replacing those of the same name, and switches to its current context.
     *
     * @param text the other kubeconfig
     */
    public void merge(String text) throws IOException {
        MappingNode source = parse(text, "the cluster's kubeconfig");
        new KubeConfigEditor(file).change(target -> {
            for (String list : List.of("apiVersion", "kind")) {
                if (value(target, list) == null) {
                    set(target, list, required(source, list));
                }
            }
            for (String list : LISTS) {
                SequenceNode entries = list(target, list);
                for (Node entry : list(source, list).getValue()) {
                    int position = position(entries, nameOf(entry));
                    if (position < 0) {
                        entries.getValue().add(entry);
                    } else {
                        entries.getValue().set(position, entry);
                    }
                }
            }
            set(target, CURRENT_CONTEXT, required(source, CURRENT_CONTEXT));
        });
    }

    /**
     * Replaces the users and the clusters' CAs that another kubeconfig has too. Contexts and servers stay as they are, and
     * no entry is added.
     *
     * @param text the other kubeconfig
     */
    public void updateCredentials(String text) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        MappingNode source = parse(text, "the cluster's kubeconfig");
        List<Node> renewed = list(source, USERS).getValue();
        new KubeConfigEditor(file).change(target -> {
            if (value(target, "clusters") instanceof SequenceNode clusters) {
                list(source, "clusters").getValue().forEach(cluster -> updateAuthorities(clusters, cluster));
            }
            if (value(target, USERS) instanceof SequenceNode users) {
                users.getValue().replaceAll(user -> renewed.stream()
                        .filter(candidate -> nameOf(candidate).equals(nameOf(user))).findFirst().orElse(user));
            }
        });
    }

    private static void updateAuthorities(SequenceNode clusters, Node renewed) {
        int position = position(clusters, nameOf(renewed));
        if (position >= 0 && clusters.getValue().get(position) instanceof MappingNode entry
                && value(entry, "cluster") instanceof MappingNode target && value(target, AUTHORITIES) != null
                && renewed instanceof MappingNode other && value(other, "cluster") instanceof MappingNode source) {
            set(target, AUTHORITIES, required(source, AUTHORITIES));
        }
    }

    /** Removes the cluster, user and context with this name, and unsets the current context if it was this one. */
    public void remove(String name) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        new KubeConfigEditor(file).change(target -> {
            for (String list : LISTS) {
                if (value(target, list) instanceof SequenceNode entries) {
                    entries.getValue().removeIf(entry -> nameOf(entry).equals(name));
                    if (entries.getValue().isEmpty()) {
                        set(target, list, emptyList());
                    }
                }
            }
            if (value(target, CURRENT_CONTEXT) instanceof ScalarNode current && current.getValue().equals(name)) {
                set(target, CURRENT_CONTEXT, quoted(""));
            }
        });
    }

    private static Node required(MappingNode mapping, String key) {
        Node value = value(mapping, key);
        if (value == null) {
            throw new IllegalStateException("the cluster's kubeconfig has no " + key);
        }
        return value;
    }

    private static int position(SequenceNode entries, String name) {
        for (int i = 0; i < entries.getValue().size(); i++) {
            if (nameOf(entries.getValue().get(i)).equals(name)) {
                return i;
            }
        }
        return -1;
    }
}
