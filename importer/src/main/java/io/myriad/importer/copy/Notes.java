package io.myriad.importer.copy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.myriad.cli.imports.ImportReport;

/** Collects the remarks for the report. Each call counts one object. */
public final class Notes {
    public static final String NOT_OBJECTS = "documents without apiVersion, kind or a valid name";
    /** The limit on the objects that one remark names. */
    private static final int EXAMPLES_MAX = 1_000;

    private final Section changed = new Section();
    private final Section leftOut = new Section();
    private final Section forbidden = new Section();
    private final Coverage coverage = new Coverage();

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

    /** Notes an object that the copy should have had. The parts of the key are empty as far as they are unknown. */
    public void lost(String message, String example, Key object) {
        leftOut.add(message, example);
        coverage.add(new Gaps.Gap(Gaps.Cause.LEFT_OUT, object.kind(), object.namespace(), object.name(),
                message + " (" + example + ")"));
    }

    void changed(String message, Key object) {
        changed.add(message, object.toString());
    }

    public void leftOut(String message, String example) {
        leftOut.add(message, example);
    }

    public void forbidden(String message, String example) {
        forbidden.add(message, example);
    }

    ImportReport report(SortedMap<String, Integer> taken) {
        return new ImportReport(taken, changed.notes(), leftOut.notes(), forbidden.notes());
    }
}
