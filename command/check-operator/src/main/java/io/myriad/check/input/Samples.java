package io.myriad.check.input;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;

/**
 * The objects that the operator is to reconcile.
 *
 * @param revisions what is applied in each step; the first creates the samples
 */
public record Samples(List<List<Manifest>> revisions) {
    /** Returns whether an object belongs to the installation, since deleting it would delete the evidence with it. */
    public static boolean isPrerequisite(Manifest manifest) {
        return manifest.kind().equals("Namespace") || manifest.kind().equals(Manifest.DEFINITION);
    }

    /** Groups documents into steps. A step ends before a document for an object that is already in it. */
    public static Samples of(List<Manifest> documents) {
        List<List<Manifest>> revisions = new ArrayList<>();
        Set<String> inStep = new HashSet<>();
        for (Manifest document : documents.stream().filter(each -> !isPrerequisite(each)).toList()) {
            if (revisions.isEmpty() || inStep.contains(identity(document))) {
                revisions.add(new ArrayList<>());
                inStep.clear();
            }
            inStep.add(identity(document));
            revisions.getLast().add(document);
        }
        if (revisions.isEmpty()) {
            throw new UserError(
                    "the samples have no object for the operator; name a file with one of its custom resources");
        }
        return new Samples(revisions);
    }

    private static String identity(Manifest manifest) {
        return String.join("/", manifest.type().group(), manifest.kind(), manifest.namespace(), manifest.name());
    }

    /** Returns each object once, in the order of creation. */
    public List<Manifest> objects() {
        Set<String> seen = new HashSet<>();
        return revisions.stream().flatMap(List::stream).filter(manifest -> seen.add(identity(manifest))).toList();
    }

    /** Returns the last revision of each object, in the order of creation. */
    public List<Manifest> latest() {
        Map<String, Manifest> latest = new LinkedHashMap<>();
        revisions.stream().flatMap(List::stream).forEach(manifest -> latest.put(identity(manifest), manifest));
        return List.copyOf(latest.values());
    }

    /** Returns the objects of the first step, with the last one this many times under different names. */
    public List<Manifest> withCopies(int count) {
        List<Manifest> objects = new ArrayList<>(revisions.getFirst());
        Manifest original = objects.getLast();
        for (int i = 2; i <= count; i++) {
            Manifest copy = original.copy();
            copy.metadata().put("name", original.name() + "-" + i);
            objects.add(copy);
        }
        return objects;
    }
}
