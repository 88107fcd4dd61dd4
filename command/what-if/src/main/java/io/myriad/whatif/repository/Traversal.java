package io.myriad.whatif.repository;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Place;
import io.myriad.whatif.input.Content;

/**
 * Reads the units that a change may affect, in both revisions, and follows what their objects install. All others are not
 * read.
 */
final class Traversal {
    /** The longest chain of objects that install each other. */
    private static final int DEPTH_MAX = 10;
    /** The most units that are read. A chart that installs itself under new names would otherwise have no end. */
    private static final int UNITS_MAX = 5_000;

    private final Revisions revisions;
    private final Renderer renderer;
    private final List<Pair> pairs = new ArrayList<>();
    private final List<Rendition> appeared = new ArrayList<>();
    private final List<Rendition> vanished = new ArrayList<>();
    /** The files that are read for an object of Flux or Argo CD, and so need not be read without its settings. */
    private final Set<Path> installed = new HashSet<>();
    private final Set<Place> usedSources = new HashSet<>();
    private int count;

    /** A unit, and the units that lead to it, the nearest first. */
    private record Node(Unit unit, Inputs inputs, List<Rendition> parents) {}

    Traversal(Revisions revisions, Renderer renderer) {
        this.revisions = revisions;
        this.renderer = renderer;
    }

    /** Returns the units of both revisions whose objects may differ. */
    List<Pair> pairs() {
        return pairs;
    }

    /** Returns the units that only the new revision has. */
    List<Rendition> appeared() {
        return appeared;
    }

    /** Returns the units that only the old revision has. */
    List<Rendition> vanished() {
        return vanished;
    }

    /** Whether a source of Flux has been looked up for an object that uses it. */
    boolean isUsed(Manifest source) {
        return usedSources.contains(source.place());
    }

    void run(List<Unit> oldUnits, Inputs oldInputs, List<Unit> units, Inputs inputs) throws InterruptedException {
        Map<String, Node> olds = byId(oldUnits.stream().map(unit -> new Node(unit, oldInputs, List.of())));
        Map<String, Node> news = byId(units.stream().map(unit -> new Node(unit, inputs, List.of())));
        // A unit that installs another one reaches more files, and so comes before it.
        Map<String, Integer> sizes = new TreeMap<>();
        Stream.concat(olds.values().stream(), news.values().stream()).forEach(node -> {
            Set<Path> reach = node.inputs.reach(node.unit.recipe());
            sizes.merge(node.unit.id(),
                    reach.stream().anyMatch(node.inputs::isInstallerTemplate) ? Integer.MAX_VALUE : reach.size(),
                    Math::max);
        });
        for (Map.Entry<String, Integer> root : sizes.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed()).toList()) {
            visit(unlessInstalled(olds.get(root.getKey())), unlessInstalled(news.get(root.getKey())));
        }
    }

    private static Map<String, Node> byId(Stream<Node> nodes) {
        return nodes.collect(Collectors.toMap(node -> node.unit.id(), node -> node, (_, last) -> last,
                LinkedHashMap::new));
    }

    private @Nullable Node unlessInstalled(@Nullable Node root) {
        return root == null || (!root.unit.named() && installed.containsAll(root.inputs.of(root.unit.recipe())))
                ? null
                : root;
    }

    private void visit(@Nullable Node old, @Nullable Node current) throws InterruptedException {
        List<Node> nodes = Stream.of(old, current).filter(Objects::nonNull).toList();
        nodes.forEach(this::register);
        boolean reconfigured = isReconfigured(old, current);
        if (!reconfigured && nodes.stream().noneMatch(this::mayBeAffected)) {
            return;
        }
        Rendition before = old == null ? null : render(old);
        Rendition after = current == null ? null : render(current);
        if (before != null && after != null) {
            Pair pair = new Pair(before, after);
            if (reconfigured || nodes.stream().anyMatch(this::hasChangedFiles) || (before.failure() == null
                    && !(after.content() instanceof Content.Release) && !pair.isUnchanged())) {
                pairs.add(pair);
            }
        } else if (after != null) {
            appeared.add(after);
        } else if (before != null) {
            vanished.add(before);
        }
        // What a unit that cannot be read installs is unknown, not gone.
        if (after == null || after.failure() == null) {
            Map<String, Node> olds = children(old, before);
            Map<String, Node> news = children(current, after);
            for (String id : Stream.concat(news.keySet().stream(), olds.keySet().stream()).distinct().toList()) {
                visit(olds.get(id), news.get(id));
            }
        }
    }

    /** A unit that has vanished is always read, since it may have moved. */
    private static boolean isReconfigured(@Nullable Node old, @Nullable Node current) {
        if (current == null) {
            return old != null;
        }
        return old == null ? !current.parents.isEmpty() : !settings(old).equals(settings(current));
    }

    private void register(Node node) {
        Link link = node.unit.link();
        if (link != null) {
            link.lookup().found().forEach(source -> usedSources.add(source.place()));
            if (!(link.recipe() instanceof Recipe.Opaque)) {
                installed.addAll(node.inputs.of(link.recipe()));
            }
        }
    }

    /** Returns what decides the objects of a unit besides its files, in a form that is equal in both revisions. */
    private static String settings(Node node) {
        return Optional.ofNullable(node.unit.link())
                .map(link -> List.of(link.recipe(), link.namespace(), link.origin(), link.serverSide()).toString()
                        .replace(node.inputs.tree().root().toString(), ""))
                .orElse("");
    }

    private boolean mayBeAffected(Node node) {
        return node.inputs.reach(node.unit.recipe()).stream().anyMatch(
                file -> revisions.isChanged(node.inputs.tree(), file) || node.inputs.isInstallerTemplate(file));
    }

    private boolean hasChangedFiles(Node node) {
        return node.inputs.of(node.unit.recipe()).stream()
                .anyMatch(file -> revisions.isChanged(node.inputs.tree(), file));
    }

    private Rendition render(Node node) throws InterruptedException {
        if (++count > UNITS_MAX || node.parents.size() > DEPTH_MAX) {
            throw new UserError(
                    node.unit.name() + ": more than " + UNITS_MAX + " charts, kustomizations and directories"
                            + " are affected, or more than " + DEPTH_MAX + " install each other; name a subdirectory");
        }
        Link link = node.unit.link();
        return renderer.render(node.unit, node.inputs,
                link != null && node.parents.getFirst().guessed().test(link.installer().place()));
    }

    private static Map<String, Node> children(@Nullable Node node, @Nullable Rendition rendition) {
        if (node == null || rendition == null) {
            return Map.of();
        }
        List<Rendition> parents = Stream.concat(Stream.of(rendition), node.parents.stream()).toList();
        List<Manifest> context = parents.stream().flatMap(parent -> parent.objects().stream()).toList();
        List<Manifest> objects = rendition.objects().stream().map(object -> {
            Manifest scoped = object.namespace().isEmpty() ? object.copy() : object;
            scoped.metadata().put("namespace", rendition.key(object).namespace());
            return scoped;
        }).toList();
        // The object that Flux or Argo CD was bootstrapped with installs itself.
        return byId(node.inputs.linksOf(objects, context).stream()
                .filter(link -> parents.stream()
                        .noneMatch(parent -> parent.unit().link() != null && parent.unit().name().equals(link.name())))
                .map(link -> new Node(node.unit.child(link), node.inputs, parents)));
    }
}
