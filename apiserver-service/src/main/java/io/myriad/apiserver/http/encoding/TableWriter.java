package io.myriad.apiserver.http.encoding;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ObjectView;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.table.ColumnDefinition;
import io.myriad.apiserver.table.Columns;
import io.myriad.apiserver.table.PrinterColumns;
import io.myriad.apiserver.table.RowCondition;

/**
 * Writes Tables as JSON, row by row. Cells are read from the stored object in place, and the included object is
 * transcoded from it. Thread-safe.
 */
public final class TableWriter {
    private final ObjectEncoder encoder;
    private final PrinterColumns columns;

    TableWriter(ObjectEncoder encoder, PrinterColumns columns) {
        this.encoder = encoder;
        this.columns = columns;
    }

    /**
     * Writes a Table of stored objects.
     *
     * @param included the {@code includeObject} parameter
     * @param withColumns whether to write the column definitions; a watch sends them only once
     */
    public void write(ServedResource resource, List<CachedObject> objects, ObjectNode metadata, String version,
            String included, boolean withColumns, ByteSink out) {
        write(resource, columns.of(resource), objects, metadata, version, included, withColumns, out);
    }

    /** Writes the Table of a list, whose rows may depend on each other. */
    void writeList(ServedResource resource, List<CachedObject> objects, ObjectNode metadata, String version,
            String included, ByteSink out) {
        Columns<?> printed = columns.of(resource)
                .forList(objects.stream().map(object -> ObjectView.of(resource.form().decode(object))), columns.now());
        write(resource, printed, objects, metadata, version, included, true, out);
    }

    private void write(ServedResource resource, Columns<?> printed, List<CachedObject> objects, ObjectNode metadata,
            String version, String included, boolean withColumns, ByteSink out) {
        head(withColumns ? printed : null, metadata, version, out);
        Instant now = columns.now();
        JsonItems.write(objects, CachedObject::size,
                (object, row) -> writeRow(resource, object, printed, now, version, included, row), out);
        ObjectEncoder.text("]}", out);
    }

    private void writeRow(ServedResource resource, CachedObject object, Columns<?> printed, Instant now,
            String version, String included, ByteArraySink row) {
        if (!resource.form().servesStoredBytes()) {
            writeRow(resource.form().decode(object), printed, now, version, included, row);
            return;
        }
        cells(printed.print(encoder.view(resource, object), now), row);
        switch (included) {
            case "None" -> ObjectEncoder.text("null", row);
            case "Object" -> encoder.json(resource, object, true, row);
            default -> encoder.partialJson(resource, object, version, row);
        }
        row.write('}');
    }

    /** Writes a table of decoded objects. */
    void write(Columns<?> printed, List<ObjectNode> objects, ObjectNode metadata, String version, String included,
            ByteSink out) {
        head(printed, metadata, version, out);
        Instant now = columns.now();
        // The objects are few and already in memory, so a size of 0 puts them into one block.
        JsonItems.write(objects, object -> 0, (object, row) -> writeRow(object, printed, now, version, included, row),
                out);
        ObjectEncoder.text("]}", out);
    }

    private void writeRow(ObjectNode object, Columns<?> printed, Instant now, String version, String included,
            ByteArraySink row) {
        cells(printed.print(ObjectView.of(object), now), row);
        switch (included) {
            case "None" -> ObjectEncoder.text("null", row);
            case "Object" -> JsonWriter.write(object, row);
            default -> JsonWriter.write(encoder.partial(object, version), row);
        }
        row.write('}');
    }

    private static void head(@Nullable Columns<?> described, ObjectNode metadata, String version, ByteSink out) {
        ByteArraySink head = new ByteArraySink(4096);
        ObjectEncoder.text("{\"kind\":\"Table\",\"apiVersion\":\"" + ObjectEncoder.META_GROUP + "/" + version
                + "\",\"metadata\":", head);
        JsonWriter.write(metadata, head);
        ObjectEncoder.text(",\"columnDefinitions\":", head);
        JsonWriter.write(described == null ? metadata.nullNode() : definitions(described, metadata), head);
        ObjectEncoder.text(",\"rows\":[", head);
        out.write(head.array(), 0, head.size());
    }

    private static JsonNode definitions(Columns<?> described, ObjectNode nodes) {
        var definitions = nodes.arrayNode();
        for (ColumnDefinition definition : described.definitions()) {
            definitions.addObject().put("name", definition.name()).put("type", definition.type())
                    .put("format", definition.format()).put("description", definition.description())
                    .put("priority", definition.priority());
        }
        return definitions;
    }

    /** Writes a row, except for its included object. */
    private static void cells(Columns.Printed printed, ByteArraySink row) {
        ObjectEncoder.text("{\"cells\":[", row);
        List<JsonNode> cells = printed.cells();
        for (int i = 0; i < cells.size(); i++) {
            if (i > 0) {
                row.write(',');
            }
            JsonWriter.write(cells.get(i), row);
        }
        RowCondition condition = printed.condition();
        ObjectEncoder.text("],", row);
        if (condition != null) {
            ObjectEncoder.text("\"conditions\":[", row);
            JsonWriter.write(condition.tree(), row);
            ObjectEncoder.text("],", row);
        }
        ObjectEncoder.text("\"object\":", row);
    }
}
