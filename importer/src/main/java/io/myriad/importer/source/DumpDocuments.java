package io.myriad.importer.source;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.cli.error.UserError;
import io.myriad.importer.copy.Notes;

/** Finds the objects in the documents of one file. */
final class DumpDocuments implements DocumentVisitor {
    private static final String LIST = "List";

    private final String file;
    private final ObjectSink sink;
    private final Notes notes;
    /** The items of a list such as a PodList have no kind, and that of the list may follow them. */
    private final Deque<Map.Entry<Integer, byte[]>> untyped = new ArrayDeque<>();
    private int lastItemLine;

    DumpDocuments(String file, ObjectSink sink, Notes notes) {
        this.file = file;
        this.sink = sink;
        this.notes = notes;
    }

    @Override
    public void item(JsonNode item, int line) {
        lastItemLine = line;
        if (item.isObject() && !item.has("kind")) {
            untyped.add(Map.entry(line, JsonWriter.write(item)));
        } else {
            accept(item, line);
        }
    }

    @Override
    public void document(JsonNode document, int line) {
        if (document.has("items") && !isList(document)) {
            // Truncated YAML is often valid. kubectl writes the kind after the items.
            throw new UserError(file + ":" + Math.max(line, lastItemLine)
                    + ": the list ends without its kind, so the file is truncated; create the dump again");
        }
        if (kind(document).equals("Config") && document.has("contexts")) {
            throw new UserError(file + " is a kubeconfig; set KUBECONFIG to it, and pass the name of a context");
        }
        while (!untyped.isEmpty()) {
            Map.Entry<Integer, byte[]> item = untyped.remove();
            accept(typed(JsonReader.read(item.getValue(), null).object(), document), item.getKey());
        }
        accept(document, line);
    }

    private void accept(JsonNode value, int line) {
        if (value.isArray()) {
            value.forEach(item -> accept(item, line));
        } else if (isList(value)) {
            value.path("items").forEach(item -> accept(typed(item, value), line));
        } else if (value instanceof ObjectNode object) {
            sink.accept(object, file + ":" + line);
        } else {
            notes.leftOut(Notes.NOT_OBJECTS, file + ":" + line);
        }
    }

    private static JsonNode typed(JsonNode item, JsonNode list) {
        if (item instanceof ObjectNode object && !item.has("kind")) {
            object.put("kind", kind(list).substring(0, kind(list).length() - LIST.length()))
                    .put("apiVersion", list.path("apiVersion").stringValue(""));
        }
        return item;
    }

    private static boolean isList(JsonNode value) {
        return value.has("items") && kind(value).endsWith(LIST);
    }

    private static String kind(JsonNode value) {
        return value.path("kind").stringValue("");
    }
}
