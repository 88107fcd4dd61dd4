package io.myriad.importer.source;

import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.importer.copy.Notes;

/** Finds the objects in the documents of one file. */
final class DumpDocuments implements DocumentVisitor {
    private static final String LIST = "List";

    private final String file;
    private final PathHint hint;
    private final String hintedKind;
    private final ObjectSink sink;
    private final Notes notes;
    /** The items of a list such as a PodList have no kind, and that of the list may follow them. */
    private final Deque<Map.Entry<Integer, byte[]>> untyped = new ArrayDeque<>();
    /** The last item is held back until more follows, since truncated YAML is often valid. */
    private @Nullable JsonNode lastItem;
    private int lastItemLine;
    private boolean json;
    private boolean agreesWithPath = true;
    private boolean kubeconfig;

    DumpDocuments(String file, PathHint hint, ObjectSink sink, Notes notes) {
        this.file = file;
        this.hint = hint;
        this.hintedKind = hint.builtin() == null ? "" : hint.kind();
        this.sink = sink;
        this.notes = notes;
    }

    /**
     * Reads the file.
     *
     * @throws UnusableFile if it is truncated or invalid. Complete objects before the error may have been passed on
     */
    void read(InputStream in) {
        DumpText text = new DumpText(file, in);
        json = text.isJson();
        DumpParser.parse(file, text, this);
    }

    /** Whether no object so far contradicts the built-in kind that the path suggests. */
    boolean agreesWithPath() {
        return agreesWithPath;
    }

    boolean isKubeconfig() { return kubeconfig; }

    @Override
    public void item(JsonNode item, int line) {
        passLastItem();
        lastItem = item;
        lastItemLine = line;
    }

    private void passLastItem() {
        JsonNode item = lastItem;
        lastItem = null;
        if (item == null) {
            return;
        }
        if (item.isObject() && (!item.has("kind") || !item.has("apiVersion"))) {
            untyped.add(Map.entry(lastItemLine, JsonWriter.write(item)));
        } else {
            accept(item, lastItemLine);
        }
    }

    @Override
    public void document(JsonNode document, int line) {
        // kubectl writes the version before the items, and the kind and the metadata after them.
        if (!json && document.has("items") && document.has("apiVersion") && !kind(document).endsWith(LIST)
                && !document.has("metadata")) {
            throw new UnusableFile(file + ":" + Math.max(line, lastItemLine),
                    "the list ends without its kind, so the file is truncated");
        }
        kubeconfig |= kind(document).equals("Config") && document.has("contexts");
        boolean hadItems = lastItem != null;
        passLastItem();
        while (!untyped.isEmpty()) {
            Map.Entry<Integer, byte[]> item = untyped.remove();
            accept(typed(JsonReader.read(item.getValue(), null).object(), document), item.getKey());
        }
        boolean empty = document.isArray()
                ? document.isEmpty()
                : isList(document) && itemKind(document).isEmpty() && !hadItems && document.path("items").isEmpty();
        if (empty && !hintedKind.isEmpty()) {
            notes.coverage().read(hintedKind);
        }
        accept(document, line);
    }

    private void accept(JsonNode value, int line) {
        if (value.isArray()) {
            value.forEach(item -> accept(item, line));
        } else if (isList(value)) {
            if (!itemKind(value).isEmpty()) {
                notes.coverage().exported();
                notes.coverage().read(kindName(value, itemKind(value)));
            }
            value.path("items").forEach(item -> accept(typed(item, value), line));
        } else if (value instanceof ObjectNode object) {
            inferType(object);
            agreesWithPath &= hintedKind.isEmpty() || hintedKind.equals(kindName(object, kind(object)));
            sink.accept(object, file + ":" + line);
        } else {
            notes.leftOut(Notes.NOT_OBJECTS, file + ":" + line);
        }
    }

    private static JsonNode typed(JsonNode item, JsonNode list) {
        String kind = itemKind(list);
        if (item instanceof ObjectNode object && !kind.isEmpty() && (kind(item).isEmpty() || kind(item).equals(kind))) {
            object.put("kind", kind).putIfAbsent("apiVersion", list.path("apiVersion").isString()
                    ? list.path("apiVersion")
                    : object.stringNode(""));
        }
        return item;
    }

    /** Programs that marshal the structs of client-go write neither kind nor version. */
    private void inferType(ObjectNode object) {
        if (hintedKind.isEmpty() || !object.path("metadata").isObject()) {
            return;
        }
        String apiVersion = object.path("apiVersion").stringValue("");
        if (kind(object).isEmpty() || apiVersion.isEmpty()) {
            GroupVersionKind hinted = Objects.requireNonNull(hint.builtin()).kind();
            if (kind(object).isEmpty() || kind(object).equals(hinted.kind())) {
                object.put("kind", hinted.kind()).put("apiVersion",
                        apiVersion.isEmpty() ? hinted.apiVersion() : apiVersion);
            }
        }
    }

    private static boolean isList(JsonNode value) {
        return value.has("items") && (kind(value).isEmpty() || kind(value).endsWith(LIST));
    }

    /** Returns the kind of the items of a typed list, otherwise empty. */
    private static String itemKind(JsonNode list) {
        String kind = kind(list);
        return kind.endsWith(LIST) ? kind.substring(0, kind.length() - LIST.length()) : "";
    }

    private static String kindName(JsonNode value, String kind) {
        String apiVersion = value.path("apiVersion").stringValue("");
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? kind : kind + "." + apiVersion.substring(0, slash);
    }

    private static String kind(JsonNode value) {
        return value.path("kind").stringValue("");
    }
}
