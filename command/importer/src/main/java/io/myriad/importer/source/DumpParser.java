package io.myriad.importer.source;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import tools.jackson.core.JacksonException;

import io.myriad.api.StatusException;
import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.codec.document.JsonDocuments;
import io.myriad.api.codec.yaml.YamlReader;

/** Parses the text of a file into documents, and passes on the items of lists one at a time. */
final class DumpParser {
    private static final Pattern YAML_LINE = Pattern.compile("line (\\d+): ");

    private DumpParser() {}

    /**
     * Parses all documents.
     *
     * @throws UnusableFile with the line, if the text is truncated or invalid
     */
    static void parse(String file, DumpText text, DocumentVisitor visitor) {
        // The parsers' own messages quote the input, which may be a Secret's value.
        try {
            if (text.isJson()) {
                JsonDocuments.read(text, visitor);
            } else {
                YamlReader.stream(text, visitor);
            }
        } catch (JacksonException e) {
            throw new UnusableFile(file + ":" + (e.getLocation() == null ? text.line() : e.getLocation().getLineNr()),
                    "truncated or invalid JSON");
        } catch (StatusException e) {
            Matcher line = YAML_LINE.matcher(e.status().message());
            throw new UnusableFile(file + ":" + (line.find() ? line.group(1) : text.line()),
                    "truncated or invalid YAML");
        }
    }
}
