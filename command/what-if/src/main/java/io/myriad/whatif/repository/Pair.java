package io.myriad.whatif.repository;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.throwaway.Manifest;
import io.myriad.whatif.input.Content;

/**
 * The two revisions of a unit.
 *
 * @param old null if the unit is new
 */
record Pair(@Nullable Rendition old, Rendition current) {
    /** Whether applying the new revision would change no object. */
    boolean isUnchanged() {
        return old != null && old.content() instanceof Content.Plain && current.content() instanceof Content.Plain
                && old.unit().namespace().equals(current.unit().namespace()) && objects(old).equals(objects(current));
    }

    private static List<ObjectNode> objects(Rendition rendition) {
        return rendition.objects().stream().map(Manifest::object).toList();
    }

    /** Returns the files of both revisions. */
    Set<Path> files() {
        return Stream.concat(Stream.ofNullable(old), Stream.of(current)).flatMap(one -> one.files().stream())
                .collect(Collectors.toSet());
    }
}
