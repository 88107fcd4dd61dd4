package io.myriad.whatif.input;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.YamlReader;
import io.myriad.terminal.UserError;
import io.myriad.whatif.check.Acceptance;
import io.myriad.whatif.check.Code;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads the file of accepted findings. */
public final class AcceptFile {
    private static final String API_VERSION = "config.myriad.io/v1alpha1";
    private static final String KIND = "AcceptedFindings";
    /** Accepting these would hide everything that was not checked because of them. */
    private static final Set<Code> NEVER = Set.of(Code.UNSETTLED, Code.INCOMPLETE);

    private AcceptFile() {}

    /**
     * Returns the entries of a file.
     *
     * @throws UserError with the number of an invalid entry
     */
    public static List<Acceptance> parse(String file, String text) {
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
                .mapToObj(index -> entry(file + ": finding " + (index + 1), entries.path(index))).toList();
    }

    private static Acceptance entry(String place, JsonNode entry) {
        if (!entry.isObject() || !Set.of("code", "object", "reason").containsAll(entry.propertyNames())
                || !entry.valueStream().allMatch(JsonNode::isString)) {
            throw new UserError(place + " may have only the texts code, object and reason");
        }
        String text = entry.path("code").stringValue("");
        Code code = Code.find(text).orElseThrow(() -> new UserError(place + ": the code '" + text + "' must be one of "
                + Stream.of(Code.values()).filter(one -> !NEVER.contains(one)).map(Code::text)
                        .collect(Collectors.joining(", "))));
        if (NEVER.contains(code)) {
            throw new UserError(
                    place + ": " + text + " cannot be accepted, since it means that the check did not finish");
        }
        return new Acceptance(code, entry.path("object").stringValue(""), entry.path("reason").stringValue(""));
    }
}
