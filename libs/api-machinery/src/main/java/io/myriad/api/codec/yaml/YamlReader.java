package io.myriad.api.codec.yaml;

import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.CodecLimits;
import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.tree.JsonNodes;

/**
 * Reads YAML into a tree by the rules of sigs.k8s.io/yaml, which converts YAML 1.1 to JSON: {@code yes}, {@code on} and
 * {@code y} are booleans, {@code 0644} is octal, timestamps stay strings, keys become strings, and {@code <<} merges.
 * Only parser events are used, so tags never instantiate objects. Aliases are expanded up to a limit.
 */
public final class YamlReader {
    /** Maximum number of values that alias expansion and merge keys may add to a document. */
    private static final int MAX_ALIASED_VALUES = 100_000;
    /** Maximum number of characters that alias expansion may add to a document; equal to the request size limit. */
    private static final int MAX_ALIASED_CHARACTERS = 3 << 20;
    private static final String STR_TAG = "tag:yaml.org,2002:str";
    private static final String BINARY_TAG = "tag:yaml.org,2002:binary";

    private static final JsonNodeFactory NODES = JsonNodes.FACTORY;

    private final ParserImpl parser;
    private final Map<String, JsonNode> anchors = new HashMap<>();
    private final List<String> problems = new ArrayList<>();
    private int aliasedValues;
    private int mergedEntries;
    private long aliasedCharacters;

    /** Receives the elements of top-level lists, which are then not retained; null to retain them. */
    private @Nullable DocumentVisitor visitor;
    private int documentLine;

    private YamlReader(StreamReader input) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        parser = new ParserImpl(input, options);
    }

    /**
     * Reads the first document.
     *
     * @throws StatusException 400 if the text is invalid YAML, is not a mapping, or has a duplicate key
     */
    public static ObjectNode read(byte[] yaml) {
        return guarded(yaml, reader -> {
            JsonNode document = reader.nextDocument();
            reader.refuseProblems();
            return object(document);
        });
    }

    /**
     * Reads all non-empty documents, of any type.
     *
     * @throws StatusException 400 if the text is invalid YAML or has a duplicate key
     */
    public static List<JsonNode> readAll(byte[] yaml) {
        return guarded(yaml, reader -> {
            List<JsonNode> documents = new ArrayList<>();
            for (JsonNode next = reader.nextDocument(); next != null; next = reader.nextDocument()) {
                if (!next.isNull()) {
                    documents.add(next);
                }
            }
            reader.refuseProblems();
            return documents;
        });
    }

    /**
     * Reads the first document as {@link JsonReader#read} reads JSON; duplicate keys are reported as strict decoding
     * errors. An empty document is an empty object.
     *
     * @throws StatusException 400 if the text is invalid YAML or not a mapping, or a value has the wrong type
     */
    public static JsonReader.Parsed read(byte[] yaml, @Nullable ObjectType type) {
        // Clients send the configurations of server-side apply as JSON.
        if (JsonReader.readPlain(yaml, type) instanceof ObjectNode json) {
            return new JsonReader.Parsed(json, List.of());
        }
        return guarded(yaml, reader -> {
            JsonNode first = reader.nextDocument();
            ObjectNode document = first == null || first.isNull() ? NODES.objectNode() : object(first);
            if (type == null) {
                return new JsonReader.Parsed(document, reader.problems);
            }
            JsonReader.Parsed parsed = JsonReader.read(JsonWriter.write(document), type);
            List<String> problems = new ArrayList<>(reader.problems);
            problems.addAll(parsed.problems());
            return new JsonReader.Parsed(parsed.object(), problems);
        });
    }

    /**
     * Reads all non-empty documents of a stream of any length.
     *
     * @throws StatusException 400 if the text is invalid YAML or has a duplicate key
     */
    public static void stream(Reader yaml, DocumentVisitor visitor) {
        guarded(() -> new StreamReader(yaml), reader -> {
            reader.visitor = visitor;
            for (JsonNode next = reader.nextDocument(); next != null; next = reader.nextDocument()) {
                reader.endStreamedValue();
                if (!next.isNull()) {
                    visitor.document(next, reader.documentLine);
                }
            }
            return reader;
        });
    }

    /** In a stream, the limits on aliases apply to each object. */
    private void endStreamedValue() {
        if (visitor == null || visitor.refusesDuplicateKeys()) {
            refuseProblems();
        }
        aliasedValues = 0;
        mergedEntries = 0;
        aliasedCharacters = 0;
    }

    private ArrayNode streamItems(DocumentVisitor items) {
        for (Event event = parser.getEvent(); !event.is(Event.ID.SequenceEnd); event = parser.getEvent()) {
            JsonNode item = node(event, 2);
            endStreamedValue();
            // The visitor may modify the item, and later items may refer to its anchors.
            items.item(anchors.isEmpty() ? item : item.deepCopy(), event.getStartMark().getLine() + 1);
        }
        return NODES.arrayNode();
    }

    private interface Reading<T> {
        T from(YamlReader reader);
    }

    private static <T> T guarded(byte[] yaml, Reading<T> reading) {
        return guarded(() -> new YamlInput(yaml), reading);
    }

    private static <T> T guarded(Supplier<StreamReader> input, Reading<T> reading) {
        try {
            return reading.from(new YamlReader(input.get()));
        } catch (MarkedYAMLException e) {
            throw failure(e.getProblemMark(), String.valueOf(e.getProblem()));
        } catch (YAMLException e) {
            if (e.getCause() instanceof CharacterCodingException) {
                throw failure(null, "the text is not UTF-8");
            }
            throw failure(null, String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        } catch (NumberFormatException e) {
            // SnakeYAML throws this for an escape sequence without its digits.
            throw failure(null, "found unexpected characters in an escape sequence");
        }
    }

    private static ObjectNode object(@Nullable JsonNode document) {
        if (document instanceof ObjectNode object) {
            return object;
        }
        throw failure(null, "the document is no mapping");
    }

    private void refuseProblems() {
        if (!problems.isEmpty()) {
            throw new StatusException(Status.badRequest("yaml: unmarshal errors: " + String.join(", ", problems)));
        }
    }

    private static StatusException failure(@Nullable Mark at, String problem) {
        return new StatusException(
                Status.badRequest("yaml: " + (at == null ? "" : "line " + (at.getLine() + 1) + ": ") + problem));
    }

    /** Returns the next document, or null at the end of the stream. */
    private @Nullable JsonNode nextDocument() {
        while (true) {
            Event event = parser.getEvent();
            if (event.is(Event.ID.StreamEnd)) {
                return null;
            }
            if (event.is(Event.ID.DocumentStart)) {
                anchors.clear();
                documentLine = parser.peekEvent().getStartMark().getLine() + 1;
                return node(parser.getEvent(), 0);
            }
        }
    }

    private JsonNode node(Event event, int depth) {
        if (depth > CodecLimits.MAX_DEPTH) {
            throw failure(event.getStartMark(), "exceeded max depth of " + CodecLimits.MAX_DEPTH);
        }
        JsonNode node = switch (event) {
            case ScalarEvent scalar -> scalar(scalar);
            case SequenceStartEvent sequence -> sequence(depth);
            case MappingStartEvent mapping -> mapping(depth);
            case AliasEvent alias -> alias(alias, depth);
            default -> throw failure(event.getStartMark(), "unexpected " + event.getEventId());
        };
        if (event instanceof NodeEvent anchored && anchored.getAnchor() != null && !(event instanceof AliasEvent)) {
            anchors.put(anchored.getAnchor(), node);
        }
        return node;
    }

    private ArrayNode sequence(int depth) {
        ArrayNode array = NODES.arrayNode();
        for (Event event = parser.getEvent(); !event.is(Event.ID.SequenceEnd); event = parser.getEvent()) {
            array.add(node(event, depth + 1));
        }
        return array;
    }

    private ObjectNode mapping(int depth) {
        ObjectNode object = NODES.objectNode();
        Map<String, JsonNode> merged = new LinkedHashMap<>();
        for (Event event = parser.getEvent(); !event.is(Event.ID.MappingEnd); event = parser.getEvent()) {
            if (event instanceof ScalarEvent scalar && scalar.isPlain() && scalar.getValue().equals("<<")
                    && scalar.getTag() == null) {
                merge(merged, node(parser.getEvent(), depth + 1), event.getStartMark());
                continue;
            }
            String key = key(event, node(event, depth + 1));
            Event start = parser.getEvent();
            JsonNode value = visitor != null && depth == 0 && key.equals("items") && start.is(Event.ID.SequenceStart)
                    ? streamItems(visitor)
                    : node(start, depth + 1);
            if (object.has(key) && problems.size() < CodecLimits.MAX_STRICT_PROBLEMS) {
                problems.add("line " + (event.getStartMark().getLine() + 1) + ": key \"" + key
                        + "\" already set in map");
            }
            object.set(key, value);
        }
        merged.forEach((key, value) -> {
            if (!object.has(key)) {
                object.set(key, value);
            }
        });
        return object;
    }

    private void merge(Map<String, JsonNode> into, JsonNode source, Mark at) {
        if (source instanceof ObjectNode object) {
            mergedEntries += object.size();
            if (mergedEntries > MAX_ALIASED_VALUES) {
                throw failure(at, "document contains excessive aliasing");
            }
            object.forEachEntry(into::putIfAbsent);
        } else if (source instanceof ArrayNode array) {
            for (JsonNode element : array) {
                if (!element.isObject()) {
                    throw failure(at, "map merge requires map or sequence of maps as the value");
                }
                merge(into, element, at);
            }
        } else {
            throw failure(at, "map merge requires map or sequence of maps as the value");
        }
    }

    private static String key(Event event, JsonNode node) {
        if (node.isNumber() && event instanceof ScalarEvent scalar) {
            String key = YamlScalars.numberKey(scalar.getValue());
            if (key != null) {
                return key;
            }
        }
        return switch (node.getNodeType()) {
            case STRING -> node.stringValue();
            case BOOLEAN -> Boolean.toString(node.booleanValue());
            case NUMBER, OBJECT, ARRAY, NULL, MISSING, BINARY, POJO ->
                throw failure(event.getStartMark(), "unsupported map key of type: " + node.getNodeType());
        };
    }

    private JsonNode alias(AliasEvent event, int depth) {
        JsonNode target = anchors.get(event.getAnchor());
        if (target == null) {
            throw failure(event.getStartMark(), "unknown anchor '" + event.getAnchor() + "' referenced");
        }
        return copy(target, event.getStartMark(), depth);
    }

    private JsonNode copy(JsonNode node, Mark at, int depth) {
        aliasedValues++;
        aliasedCharacters += node.isString() ? node.stringValue().length() : 0;
        if (aliasedValues > MAX_ALIASED_VALUES || aliasedCharacters > MAX_ALIASED_CHARACTERS) {
            throw failure(at, "document contains excessive aliasing");
        }
        if (depth > CodecLimits.MAX_DEPTH) {
            throw failure(at, "exceeded max depth of " + CodecLimits.MAX_DEPTH);
        }
        if (node instanceof ObjectNode object) {
            ObjectNode copy = NODES.objectNode();
            object.forEachEntry((key, value) -> {
                aliasedCharacters += key.length();
                copy.set(key, copy(value, at, depth + 1));
            });
            return copy;
        }
        if (node instanceof ArrayNode array) {
            ArrayNode copy = NODES.arrayNode(array.size());
            for (JsonNode element : array) {
                copy.add(copy(element, at, depth + 1));
            }
            return copy;
        }
        return node;
    }

    /** Decodes a base64 {@code !!binary} scalar, which Python programs write for byte strings, to a string. */
    private static String binary(String value) {
        try {
            return new String(Base64.getDecoder().decode(value.replaceAll("[\r\n]", "")), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw failure(null, "!!binary value contains invalid base64 data");
        }
    }

    private static JsonNode scalar(ScalarEvent event) {
        String value = event.getValue();
        String tag = event.getTag();
        if (tag == null || tag.equals("!")) {
            return event.isPlain() && tag == null ? YamlScalars.resolve(value) : NODES.stringNode(value);
        }
        if (tag.equals(STR_TAG)) {
            return NODES.stringNode(value);
        }
        if (tag.equals(BINARY_TAG)) {
            return NODES.stringNode(binary(value));
        }
        JsonNode tagged = YamlScalars.resolve(tag, value);
        if (tagged == null) {
            throw failure(event.getStartMark(), "cannot decode `" + value + "` as a " + tag);
        }
        return tagged;
    }
}
