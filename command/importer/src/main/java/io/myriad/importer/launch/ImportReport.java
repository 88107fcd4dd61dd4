package io.myriad.importer.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.files.ControlCharacters;
import io.myriad.files.TextFile;

/**
 * What an import took, changed and left out.
 *
 * @param taken the number of objects by kind, without placeholders
 * @param forbidden what the user had no permission to read
 */
public record ImportReport(SortedMap<String, Integer> taken, List<Note> changed, List<Note> leftOut,
        List<Note> forbidden, SourceVersion sourceVersion) {
    private static final int KINDS_SHOWN = 8;
    private static final int EXAMPLES_SHOWN = 2;
    private static final int CAUSES_SHOWN = 2;

    /**
     * A remark about a number of objects.
     *
     * @param examples the first of them, or their places in a dump
     */
    public record Note(String message, int count, List<String> examples) {}

    public static ImportReport read(Path file) throws IOException {
        return JsonMapper.shared().readValue(Files.readAllBytes(file), ImportReport.class);
    }

    public void write(Path file) throws IOException {
        TextFile.replace(file, JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n");
    }

    /** Returns a summary for people. */
    public String text() {
        StringBuilder text = new StringBuilder("Took ")
                .append(taken.values().stream().mapToInt(Integer::intValue).sum()).append(" objects: ")
                .append(taken.entrySet().stream().sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                        .limit(KINDS_SHOWN).map(kind -> kind.getValue() + " " + kind.getKey().split("\\.", 2)[0])
                        .collect(Collectors.joining(", ")))
                .append(taken.size() > KINDS_SHOWN ? ", and others" : "").append('\n');
        append(text, "Changed", changed, 0);
        append(text, "Left out", leftOut, EXAMPLES_SHOWN);
        append(text, "No permission to read", forbidden, Integer.MAX_VALUE);
        return ControlCharacters.escapeWithinLines(text.toString());
    }

    /** Returns the end of a sentence with the commonest reasons for which objects are missing; empty if none is. */
    public String commonestCauses() {
        String causes = Stream.concat(forbidden.stream(), leftOut.stream())
                .sorted(Comparator.comparingInt(Note::count).reversed()).limit(CAUSES_SHOWN)
                .map(note -> note.count + " " + note.message
                        + (note.examples.isEmpty() ? "" : " (" + note.examples.getFirst() + ")"))
                .collect(Collectors.joining("; "));
        return causes.isEmpty() ? "" : "; left out: " + ControlCharacters.escape(causes);
    }

    private static void append(StringBuilder text, String title, List<Note> notes, int examples) {
        text.append(notes.isEmpty() ? "" : title + ":\n");
        for (Note note : notes) {
            String shown = note.examples.stream().limit(examples).collect(Collectors.joining(", "));
            String more = note.count > examples ? ", ..." : "";
            text.append(String.format(Locale.ROOT, "%8d  %s\n", note.count,
                    ControlCharacters.escape(note.message + (shown.isEmpty() ? "" : " (" + shown + more + ")"))));
        }
    }
}
