package io.myriad.throwaway.findings;

import java.util.List;
import java.util.stream.Stream;

/**
 * An entry of the file of accepted findings. A field that it lacks is empty. In a pattern, {@code *} stands for any text.
 *
 * @param place the file, and the number of the entry
 * @param object one object, with or without its namespace
 * @param name a pattern of names, or of {@code NAMESPACE/NAME}
 * @param cause a pattern for the whole cause, so that a further cause in the same message is not accepted with it
 */
public record Acceptance(String place, String code, String object, String kind, String name, String cause,
        String reason) {
    /**
     * The properties of a finding that an entry is compared with.
     *
     * @param object the kind and the name, as in {@code Deployment shop/web}; empty if it concerns no single object
     */
    public record Subject(String code, String object, String cause) {}

    /** Whether all fields match. An entry that has only a code covers the findings without an object. */
    public boolean covers(Subject finding) {
        String[] words = finding.object.split(" ", 2);
        String qualifiedName = words.length > 1 ? words[1] : "";
        String plainName = qualifiedName.replaceFirst("^[^ /]*/", "");
        return code.equals(finding.code) && (!hasOnlyCode() || finding.object.isEmpty())
                && (object.isEmpty() || object.equals(finding.object) || object.equals(words[0] + " " + plainName))
                && (kind.isEmpty() || kind.equals(words[0]))
                && (name.isEmpty() || matches(name, name.contains("/") ? qualifiedName : plainName))
                && (cause.isEmpty() || matches(cause.strip(), finding.cause.strip()));
    }

    private boolean hasOnlyCode() {
        return Stream.of(object, kind, name, cause).allMatch(String::isEmpty);
    }

    /** Matches without a regular expression, whose time would grow exponentially with the number of wildcards. */
    private static boolean matches(String pattern, String text) {
        String[] parts = pattern.split("\\*", -1);
        if (parts.length == 1 || !text.startsWith(parts[0])) {
            return pattern.equals(text);
        }
        int position = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int found = text.indexOf(parts[i], position);
            if (found < 0) {
                return false;
            }
            position = found + parts[i].length();
        }
        return text.substring(position).endsWith(parts[parts.length - 1]);
    }

    /** Describes each entry that covers none of the findings. */
    public static List<String> unused(List<Acceptance> entries, List<Subject> findings) {
        return entries.stream().filter(entry -> findings.stream().noneMatch(entry::covers))
                .map(entry -> entry.place + " (" + entry.code + ") matches nothing" + entry.advice(findings)).toList();
    }

    private String advice(List<Subject> findings) {
        if (object.contains("*") || (!object.isEmpty() && !object.contains(" "))) {
            return "; object names one object, so use kind and name for several";
        }
        if (hasOnlyCode() && findings.stream().anyMatch(finding -> finding.code.equals(code))) {
            return "; add a kind, or name: \"*\" for all objects";
        }
        Acceptance anyCause = new Acceptance(place, code, object, kind, name, "*", reason);
        return findings.stream().anyMatch(anyCause::covers)
                ? "; cause must match the whole text, and * stands for any part of it"
                : "";
    }
}
