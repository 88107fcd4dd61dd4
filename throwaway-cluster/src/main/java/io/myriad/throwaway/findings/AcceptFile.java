package io.myriad.throwaway.findings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Reads one command's entries from the file of accepted findings. The codes of {@code check operator} begin with
 * {@link #OPERATOR}, and all others belong to {@code check manifests}.
 *
 * @param codes all codes of the command
 * @param unacceptable those that mean that the check did not finish
 */
public record AcceptFile(List<String> codes, Set<String> unacceptable) {
    public static final String OPERATOR = "operator/";
    private static final String API_VERSION = "config.myriad.io/v1alpha1";
    private static final String KIND = "AcceptedFindings";
    private static final List<String> FIELDS = List.of("code", "object", "kind", "name", "cause", "reason");

    /**
     * Returns the command's entries; none if the name of the file is empty.
     *
     * @throws UserError with the number of an invalid entry
     */
    public List<Acceptance> read(String file) throws IOException {
        return file.isEmpty() ? List.of() : parse(file, TextFile.read(Path.of(file)));
    }

    List<Acceptance> parse(String file, String text) {
        if (text.lines().map(String::strip)
                .allMatch(line -> line.isEmpty() || line.startsWith("#") || line.equals("---"))) {
            return List.of();
        }
        JsonNode document;
        try {
            document = YamlReader.read(text.getBytes(UTF_8));
        } catch (StatusException e) {
            throw new UserError(file + ": " + e.status().message(), e);
        }
        JsonNode entries = document.path("findings");
        if (!document.path("apiVersion").stringValue("").equals(API_VERSION)
                || !document.path("kind").stringValue("").equals(KIND)
                || !document.has("findings") || !(entries.isArray() || entries.isNull())) {
            throw new UserError(
                    file + " must have apiVersion: " + API_VERSION + ", kind: " + KIND + " and a list of findings");
        }
        return IntStream.range(0, entries.size())
                .mapToObj(index -> entry(file + ": finding " + (index + 1), entries.path(index))).filter(this::isOwn)
                .toList();
    }

    private static Acceptance entry(String place, JsonNode entry) {
        if (!entry.isObject() || !FIELDS.containsAll(entry.propertyNames())
                || !entry.valueStream().allMatch(JsonNode::isString)) {
            throw new UserError(place + " may have only the texts " + String.join(", ", FIELDS));
        }
        return new Acceptance(place, text(entry, "code"), text(entry, "object"), text(entry, "kind"),
                text(entry, "name"), text(entry, "cause"), text(entry, "reason"));
    }

    private static String text(JsonNode entry, String field) {
        return entry.path(field).stringValue("");
    }

    /** Whether an entry is meant for this command, in which case its code must be valid. */
    private boolean isOwn(Acceptance entry) {
        String code = entry.code();
        if (unacceptable.contains(code)) {
            throw new UserError(
                    entry.place() + ": " + code + " cannot be accepted, since it means that the check did not finish");
        }
        boolean own = code.isEmpty() || code.startsWith(OPERATOR) == codes.getFirst().startsWith(OPERATOR)
                || codes.contains(OPERATOR + code);
        if (own && !codes.contains(code)) {
            throw new UserError(entry.place() + ": the code '" + code + "' must be one of "
                    + String.join(", ", codes.stream().filter(each -> !unacceptable.contains(each)).toList()));
        }
        return own;
    }
}
