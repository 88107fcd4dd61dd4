package io.myriad.whatif.repository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;

import io.myriad.throwaway.Manifest;

/** Finds the objects and paths that one object of Flux or Argo CD refers to, and remembers what it has used. */
final class Lookup {
    private final Tree tree;
    private final List<String> remotes;
    private final List<Manifest> rendered;
    private final List<Manifest> found = new ArrayList<>();
    private final Set<String> missing = new TreeSet<>();

    /**
     * @param remotes the URLs of this repository; empty if they are unknown
     * @param rendered the objects that are deployed with it or before it, the nearest first
     */
    Lookup(Tree tree, List<String> remotes, List<Manifest> rendered) {
        this.tree = tree;
        this.remotes = remotes;
        this.rendered = rendered;
    }

    Tree tree() {
        return tree;
    }

    /** Returns the object of a reference with a kind, a name and perhaps a namespace. */
    Optional<Manifest> find(Manifest from, JsonNode reference) {
        String kind = reference.path("kind").stringValue("");
        String name = reference.path("name").stringValue("");
        String namespace = reference.path("namespace").stringValue(from.namespace());
        Predicate<Manifest> wanted = one -> one.kind().equals(kind) && one.name().equals(name)
                && (one.namespace().isEmpty() || namespace.isEmpty() || one.namespace().equals(namespace));
        Optional<Manifest> object = rendered.stream().filter(wanted).findFirst()
                .or(() -> tree.find(kind, wanted, Tree.fileOf(from.place())));
        object.ifPresent(found::add);
        return object;
    }

    /** Records values that only the real cluster has. */
    void miss(JsonNode reference) {
        missing.add("the values of " + reference.path("kind").stringValue("") + " "
                + reference.path("name").stringValue(""));
    }

    List<Manifest> found() {
        return found;
    }

    Set<String> missing() {
        return missing;
    }

    /** Whether a URL may be that of this repository. Owner and host are ignored, since forks and mirrors have others. */
    boolean isThisRepository(String url) {
        return remotes.isEmpty() || url.contains("${")
                || remotes.stream().anyMatch(remote -> repositoryName(remote).equals(repositoryName(url)));
    }

    private static String repositoryName(String url) {
        return url.toLowerCase(Locale.ROOT).replaceFirst("(\\.git)?/*$", "").replaceFirst(".*[/:]", "");
    }

    /** Resolves a path from a directory, or from the root if it begins with a slash. It cannot leave the repository. */
    Optional<Path> path(Path directory, String text) {
        return Tree.resolve(text.startsWith("/") ? tree.root() : directory, "./" + text)
                .filter(path -> path.startsWith(tree.root()));
    }

    /** Returns the directory that a path from the root names, if it exists. */
    Optional<Path> directory(String text) {
        return path(tree.root(), text).filter(Files::isDirectory);
    }
}
