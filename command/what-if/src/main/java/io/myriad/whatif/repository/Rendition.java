package io.myriad.whatif.repository;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Kustomization;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Place;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.input.Content;

/**
 * One revision of a unit, after its files have been read.
 *
 * @param content null if it cannot be read
 * @param objects those that are known without a cluster; of a chart only if it may install further manifests
 * @param failure why it cannot be read; null if it can
 * @param assumed the values that only the real cluster has
 * @param guessed whether the object at a place has a placeholder for one of them
 */
record Rendition(Unit unit, Inputs inputs, @Nullable Content content, List<Manifest> objects,
        @Nullable Failure failure, Set<String> assumed, Predicate<Place> guessed) {
    /**
     * Why a unit cannot be read.
     *
     * @param certain whether the files are at fault, rather than what is missing here
     */
    record Failure(Code code, String cause, boolean certain) {}

    Set<Path> files() {
        return inputs.of(unit.recipe());
    }

    /** Returns where the unit is defined. */
    Place place() {
        Link link = unit.link();
        if (link != null) {
            return link.installer().place();
        }
        return unit.named() && !unit.name().contains(", ")
                ? Place.of(unit.name())
                : Place.of(inputs.tree().shown(files().stream()
                        .filter(file -> file.endsWith(Chart.DESCRIPTION) || Kustomization.isFile(file)).findFirst()
                        .orElse(files().iterator().next())).toString());
    }

    /** Returns the name of the release; empty if it has none. */
    String release() {
        return content instanceof Content.Release release && unit.recipe() instanceof Recipe.Release recipe
                ? (recipe.release().isEmpty() ? release.chart().name() : recipe.release())
                : "";
    }

    Key key(Manifest object) {
        return key(object, unit.namespace());
    }

    /** Identifies an object. One that names no namespace counts as being in the given one. */
    static Key key(Manifest object, String namespace) {
        return new Key(Key.kindName(object.type()), object.namespace().isEmpty() ? namespace : object.namespace(),
                object.name());
    }

    /** Returns this revision with other objects. */
    Rendition with(List<Manifest> others) {
        return new Rendition(unit, inputs,
                new Content.Plain(others, content instanceof Content.Plain plain && plain.serverSide()), others, null,
                assumed, guessed);
    }
}
