package io.myriad.importer.copy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.importer.launch.ImportReport;
import io.myriad.importer.launch.SourceVersion;

/** Collects the remarks for the report. Each call counts one object. It is thread-safe. */
public final class Notes {
    public static final String NOT_OBJECTS = "documents without apiVersion, kind or a valid name";
    /** The limit on the objects that one remark names. */
    private static final int EXAMPLES_MAX = 1_000;

    /** Sets, so that an object counts once although it is a duplicate, and not at all if it is removed later. */
    private final Map<String, Set<Key>> changed = new TreeMap<>();
    private final Section leftOut = new Section();
    private final Section forbidden = new Section();
    private final Coverage coverage = new Coverage();
    private SourceVersion version = SourceVersion.UNKNOWN;

    private static final class Section {
        private final Map<String, Integer> counts = new TreeMap<>();
        private final Map<String, List<String>> examples = new HashMap<>();

        void add(String message, String example) {
            if (counts.merge(message, 1, Integer::sum) <= EXAMPLES_MAX && !example.isEmpty()) {
                examples.computeIfAbsent(message, first -> new ArrayList<>()).add(example);
            }
        }

        List<ImportReport.Note> notes() {
            return counts.entrySet().stream().map(note -> new ImportReport.Note(note.getKey(), note.getValue(),
                    examples.getOrDefault(note.getKey(), List.of()))).toList();
        }
    }

    public Coverage coverage() {
        return coverage;
    }

    /** Notes the version that the source's API server or one of its nodes reports. */
    public synchronized void version(SourceVersion seen) {
        boolean better = version.gitVersion().isEmpty()
                || (version.ofNodes() && (!seen.ofNodes() || seen.nearest().minor() > version.nearest().minor()));
        if (better && KubernetesVersion.nearest(seen.gitVersion()).isPresent()) {
            version = seen;
        }
    }

    /** Notes an object that the copy should have had. The parts of the key are empty as far as they are unknown. */
    synchronized void lost(String message, String example, Key object) {
        leftOut.add(message, example);
        coverage.add(new Gaps.Gap(Gaps.Cause.LEFT_OUT, object.kind(), object.namespace(), object.name(),
                message + " (" + example + ")"));
    }

    /** Notes an object that had been taken, and withdraws the remarks about its changes. */
    synchronized void removed(String message, Key object) {
        changed.values().forEach(objects -> objects.remove(object));
        lost(message, object.toString(), object);
    }

    synchronized void changed(String message, Key object) {
        changed.computeIfAbsent(message, first -> new LinkedHashSet<>()).add(object);
    }

    public synchronized void leftOut(String message, String example) {
        leftOut.add(message, example);
    }

    public synchronized void forbidden(String message, String example) {
        forbidden.add(message, example);
    }

    synchronized ImportReport report(SortedMap<String, Integer> taken) {
        List<ImportReport.Note> changes = changed.entrySet().stream().filter(note -> !note.getValue().isEmpty())
                .map(note -> new ImportReport.Note(note.getKey(), note.getValue().size(),
                        note.getValue().stream().limit(EXAMPLES_MAX).map(Key::toString).toList()))
                .toList();
        return new ImportReport(taken, changes, leftOut.notes(), forbidden.notes(), version);
    }
}
