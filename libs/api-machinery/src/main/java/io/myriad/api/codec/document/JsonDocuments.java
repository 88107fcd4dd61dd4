package io.myriad.api.codec.document;

import java.io.Reader;
import java.util.regex.Pattern;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.tree.JsonNodes;

/** Parses a sequence of JSON documents, and passes on the items of lists one at a time. */
public final class JsonDocuments {
    /** Unlike a flow mapping of YAML, a JSON object begins with a quoted name. */
    private static final Pattern START = Pattern.compile("[\\s\\[]*+\\{\\s*+\"");
    /** Reads one value of a stream at a time. */
    private static final ObjectReader JSON = JsonMapper.builder().nodeFactory(JsonNodes.FACTORY)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build().readerFor(JsonNode.class);

    private JsonDocuments() {}

    /** Whether a text that begins like this is JSON rather than YAML. */
    public static boolean isJson(String start) {
        return START.matcher(start).lookingAt();
    }

    /**
     * Parses all documents.
     *
     * @throws tools.jackson.core.JacksonException if the text is truncated or invalid
     */
    public static void read(Reader text, DocumentVisitor visitor) {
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
