package io.myriad.controller.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.controller.model.CachedObject;
import io.myriad.controller.pods.PodTemplates;

/**
 * The revisions of a workload, oldest first.
 *
 * @param all all revisions
 * @param same those equal to the workload's current template, of which the last one is used
 */
public record Revisions(List<Revision> all, List<Revision> same) {
    private static final Comparator<Revision> ORDER = Comparator.comparingLong(Revision::number)
            .thenComparing(revision -> revision.object().meta().created()).thenComparing(Revision::name);

    static Revisions of(List<CachedObject> objects, JsonNode template) {
        List<Revision> all = objects.stream().map(Revision::of).sorted(ORDER).toList();
        return new Revisions(all,
                all.stream().filter(one -> PodTemplates.equal(one.template(), template)).toList());
    }

    /** Returns the revision of the current template, or null if there is none yet. */
    @Nullable
    Revision found() {
        return same.isEmpty() ? null : same.getLast();
    }

    /** Returns the revision of the current template. */
    public Revision newest() {
        return same.getLast();
    }

    /** Returns the named revision, or the newest if it no longer exists. */
    public Revision named(String name) {
        for (Revision one : all) {
            if (one.name().equals(name)) {
                return one;
            }
        }
        return newest();
    }

    /** Returns the next revision number. */
    long next() {
        return all.isEmpty() ? 1 : all.getLast().number() + 1;
    }

    /**
     * Returns the oldest unused revisions beyond the history limit.
     *
     * @param kept the number of unused revisions to retain
     */
    public List<Revision> surplus(Predicate<Revision> used, int kept) {
        List<Revision> unused = new ArrayList<>(all);
        unused.removeIf(used);
        return unused.subList(0, Math.max(0, unused.size() - Math.max(0, kept)));
    }
}
