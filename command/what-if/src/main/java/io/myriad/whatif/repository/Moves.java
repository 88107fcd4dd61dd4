package io.myriad.whatif.repository;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.input.Content;

/**
 * Finds the old revision of what a change has moved. A cluster knows objects and releases by their names, not by their
 * files, so those are compared.
 */
final class Moves {
    private Moves() {}

    private record Candidate(Rendition old, Rendition current, long shared, long equal, long path) {}

    /**
     * Pairs each new unit with the vanished one that is most like it.
     *
     * @param vanished loses the units that are paired
     */
    static List<Pair> ofUnits(List<Rendition> vanished, List<Rendition> appeared) {
        IdentityHashMap<Rendition, Set<Object>> names = new IdentityHashMap<>();
        Function<Rendition, Set<Object>> namesOf = one -> names.computeIfAbsent(one, Moves::names);
        IdentityHashMap<Rendition, Rendition> olds = new IdentityHashMap<>();
        vanished.stream()
                .flatMap(old -> appeared.stream()
                        .filter(current -> !Collections.disjoint(namesOf.apply(old), namesOf.apply(current)))
                        .map(current -> new Candidate(old, current,
                                namesOf.apply(old).stream().filter(namesOf.apply(current)::contains).count(),
                                equalObjects(old, current), commonEnd(old.unit().id(), current.unit().id()))))
                .sorted(Comparator.comparingLong(Candidate::shared).thenComparingLong(Candidate::equal)
                        .thenComparingLong(Candidate::path).reversed())
                .toList().forEach(best -> {
                    if (!olds.containsKey(best.current) && vanished.remove(best.old)) {
                        olds.put(best.current, best.old);
                    }
                });
        return appeared.stream().map(current -> new Pair(olds.get(current), current)).toList();
    }

    private static Set<Object> names(Rendition rendition) {
        Unit unit = rendition.unit();
        Set<Object> names = new HashSet<>();
        if (rendition.content() instanceof Content.Plain) {
            rendition.objects().stream().map(rendition::key).filter(key -> !key.kind().equals("Namespace"))
                    .forEach(names::add);
        } else if (rendition.content() != null) {
            names.add(List.of(unit.namespace(), rendition.release(), unit.values()));
        }
        if (unit.link() != null) {
            names.add(unit.name());
        }
        return names;
    }

    private static long equalObjects(Rendition old, Rendition current) {
        Set<ObjectNode> objects = old.objects().stream().map(Manifest::object).collect(Collectors.toSet());
        return current.objects().stream().map(Manifest::object).filter(objects::contains).count();
    }

    private static long commonEnd(String one, String other) {
        return IntStream.rangeClosed(1, Math.min(one.length(), other.length()))
                .takeWhile(back -> one.charAt(one.length() - back) == other.charAt(other.length() - back)).count();
    }

    /**
     * Gives each object that has left one unit for another to the old revision of the latter.
     *
     * @param vanished further units that objects may have left
     */
    static List<Pair> ofObjects(List<Pair> pairs, List<Rendition> vanished) {
        Map<Key, Manifest> left = new HashMap<>();
        vanished.forEach(old -> plain(old).forEach(object -> left.put(old.key(object), object)));
        pairs.stream().filter(Moves::isPlain).forEach(pair -> only(pair.old(), pair.current()).forEach(left::put));
        Set<Manifest> moved = Collections.newSetFromMap(new IdentityHashMap<>());
        List<List<Manifest>> arrivals = pairs.stream().map(pair -> !isPlain(pair)
                ? List.<Manifest>of()
                : only(pair.current(), pair.old()).keySet().stream().flatMap(key -> Stream.ofNullable(left.get(key)))
                        .filter(object -> !object.kind().equals("Namespace")).toList())
                .toList();
        arrivals.forEach(moved::addAll);
        return IntStream.range(0, pairs.size()).mapToObj(index -> {
            Pair pair = pairs.get(index);
            List<Manifest> before = Stream.concat(plain(pair.old()).stream().filter(object -> !moved.contains(object)),
                    arrivals.get(index).stream()).toList();
            return before.equals(plain(pair.old()))
                    ? pair
                    : new Pair(Objects.requireNonNullElse(pair.old(), pair.current()).with(before), pair.current());
        }).toList();
    }

    private static boolean isPlain(Pair pair) {
        Rendition old = pair.old();
        return pair.current().content() instanceof Content.Plain
                && (old == null || old.content() instanceof Content.Plain);
    }

    private static List<Manifest> plain(@Nullable Rendition rendition) {
        return rendition != null && rendition.content() instanceof Content.Plain ? rendition.objects() : List.of();
    }

    /** Returns the objects that one revision has and the other lacks. */
    private static Map<Key, Manifest> only(@Nullable Rendition one, @Nullable Rendition other) {
        Map<Key, Manifest> objects = new LinkedHashMap<>();
        if (one != null) {
            one.objects().forEach(object -> objects.put(one.key(object), object));
        }
        if (other != null) {
            other.objects().forEach(object -> objects.remove(other.key(object)));
        }
        return objects;
    }
}
