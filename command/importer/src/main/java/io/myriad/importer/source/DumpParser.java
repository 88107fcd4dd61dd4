package io.myriad.importer.source;

import java.io.Reader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.codec.YamlReader;
import io.myriad.api.tree.JsonNodes;

/** Parses the text of a file into documents, and passes on the items of lists one at a time. */
final class DumpParser {
    private static final Pattern YAML_LINE = Pattern.compile("line (\\d+): ");
    /** Reads one value of a stream at a time. */
    private static final ObjectReader JSON = JsonMapper.builder().nodeFactory(JsonNodes.FACTORY)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build().readerFor(JsonNode.class);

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
                readJson(text, visitor);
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

    private static void readJson(Reader text, DocumentVisitor visitor) {
        try (JsonParser parser = JSON.createParser(text)) {
            while (parser.nextToken() != null) {
                int line = parser.currentTokenLocation().getLineNr();
                visitor.document(
                        parser.isExpectedStartObjectToken() ? readObject(parser, visitor) : JSON.readTree(parser),
                        line);
            }
        }
    }

    private static ObjectNode readObject(JsonParser parser, DocumentVisitor visitor) {
        ObjectNode document = JsonNodes.FACTORY.objectNode();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            if (parser.nextToken() == JsonToken.START_ARRAY && name.equals("items")) {
                document.putArray(name);
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    int line = parser.currentTokenLocation().getLineNr();
                    visitor.item(JSON.readTree(parser), line);
                }
            } else {
                document.set(name, JSON.readTree(parser));
            }
        }
        return document;
    }
}
