package io.myriad.apiserver.http.encoding;

import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.codec.output.ConvertingSink;
import io.myriad.api.codec.output.PrettyJson;
import io.myriad.api.codec.output.YamlList;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.http.call.AuditedResponse;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.apiserver.registry.CustomKind;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage.ListResult;
import io.myriad.apiserver.storage.StoredKind.Encoding;

/**
 * Writes list responses. A protobuf list is assembled from the stored objects after computing its total length; a JSON
 * list or a Table is transcoded item by item. A large list is never held in memory as a whole.
 */
final class ListWriter {
    /** Lists known to be smaller than this are buffered rather than streamed. */
    private static final int SMALL_LIST_BYTES = 64 << 10;
    /** The approximate size of an object in JSON relative to protobuf. */
    static final int JSON_FACTOR = 3;
    /** The number of large items that are encoded ahead of the client. */
    private static final int ITEMS_AHEAD = 3;
    private static final int METADATA_FIELD = 1;

    private final ObjectEncoder encoder;
    private final TableWriter tables;
    private final ObjectType listMetaType;

    ListWriter(ObjectEncoder encoder, TableWriter tables, Schema schema) {
        this.encoder = encoder;
        this.tables = tables;
        this.listMetaType = schema.type("io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta");
    }

    /** Returns the kind of a resource's lists. */
    static GroupVersionKind listKind(ServedResource resource) {
        CustomKind custom = resource.customKind();
        if (custom != null) {
            return new GroupVersionKind(resource.kind().group(), resource.kind().version(), custom.listKind());
        }
        return new GroupVersionKind(resource.kind().group(), resource.kind().version(),
                resource.kind().kind() + "List");
    }

    private static GroupVersionKind listKind(ServedResource resource, OutputFormat format) {
        return format.view() == OutputFormat.View.METADATA
                ? new GroupVersionKind(ObjectEncoder.META_GROUP, format.viewVersion(), "PartialObjectMetadataList")
                : listKind(resource);
    }

    /** Writes the list and ends the response. */
    void write(HttpCall call, ServedResource resource, ListResult list, OutputFormat format) {
        call.responseHeaders().set("Content-Type", format.encoding().mediaType());
        boolean protobuf = format.encoding() == OutputFormat.Encoding.PROTOBUF;
        boolean longer = !protobuf && resource.form().encoding() != Encoding.JSON;
        long estimate = 0;
        for (Iterator<CachedObject> items = list.items().iterator(); items.hasNext()
                && estimate < SMALL_LIST_BYTES;) {
            estimate += (items.next().size() + 16L) * (longer ? JSON_FACTOR : 1);
        }
        if (estimate < SMALL_LIST_BYTES) {
            ByteArraySink out = new ByteArraySink((int) Math.max(estimate, 512));
            writeTo(call, resource, list, format, out);
            BufferedBody.respond(call, 200, out.toByteArray(), format);
            return;
        }
        stream(call, resource, list, format);
    }

    private void stream(HttpCall call, ServedResource resource, ListResult list, OutputFormat format) {
        LongSummaryStatistics sizes = StoredItems.sizes(list.items());
        call.memory().reserve(memory(call, resource, format, sizes));
        boolean gzip = Gzip.accepted(call);
        Layout stored = null;
        if (gzip) {
            call.responseHeaders().set("Content-Encoding", "gzip").set("Vary", "Accept-Encoding");
        } else if (format.encoding() == OutputFormat.Encoding.PROTOBUF
                && format.view() == OutputFormat.View.PLAIN && resource.form().servesStoredProtobuf()) {
            stored = new Layout(resource, list, format, sizes.getSum());
        }
        ChunkedBody body = new ChunkedBody(call.stream(200, stored == null ? -1 : stored.totalLength()), call.memory());
        boolean whole = false;
        try {
            if (gzip) {
                Gzip.Sink compressed = new Gzip.Sink(body);
                writeFormed(call, resource, list, format, compressed);
                compressed.finish();
            } else if (stored != null) {
                stored.begin(body);
                StoredItems.send(list.items(), body);
                stored.end(body);
            } else {
                writeFormed(call, resource, list, format, body);
            }
            body.end();
            call.sent(stored == null ? body.written() : stored.totalLength());
            whole = true;
        } finally {
            if (!whole) {
                body.abort();
            }
        }
    }

    /** Estimates the memory that a streamed list holds while it waits for its client. */
    private static long memory(HttpCall call, ServedResource resource, OutputFormat format,
            LongSummaryStatistics sizes) {
        boolean protobuf = format.encoding() == OutputFormat.Encoding.PROTOBUF;
        int factor = protobuf ? 1 : JSON_FACTOR;
        long total = sizes.getSum() * factor;
        // Converted items are collected, since their total length is sent first.
        boolean collected = protobuf && !ObjectEncoder.copiesStoredMessage(resource, format);
        long buffered = ChunkedBody.BUFFER_BYTES + sizes.getMax() * factor * ITEMS_AHEAD;
        AuditedResponse audit = call.audit();
        return (collected ? total : Math.min(total, buffered)) + (audit == null ? 0 : audit.bufferedBytes(total));
    }

    private void writeFormed(HttpCall call, ServedResource resource, ListResult list, OutputFormat format,
            ByteSink out) {
        if (format.encoding() == OutputFormat.Encoding.PROTOBUF || !format.pretty()
                && format.encoding() == OutputFormat.Encoding.JSON) {
            writeTo(call, resource, list, format, out);
            return;
        }
        ConvertingSink converting = format.encoding() == OutputFormat.Encoding.YAML
                ? new YamlList(out)
                : new PrettyJson(out);
        writeTo(call, resource, list, format, converting);
        converting.finish();
    }

    private void writeTo(HttpCall call, ServedResource resource, ListResult list, OutputFormat format,
            ByteSink out) {
        if (format.view() == OutputFormat.View.TABLE) {
            tables.writeList(resource, list.items(), listMeta(resource, list, true), format.viewVersion(),
                    ResultWriter.included(call), out);
            out.write('\n');
        } else if (format.encoding() != OutputFormat.Encoding.PROTOBUF) {
            writeJson(resource, list, format, out);
        } else if (format.view() == OutputFormat.View.PLAIN && resource.form().servesStoredProtobuf()) {
            Layout layout = new Layout(resource, list, format, StoredItems.sizes(list.items()).getSum());
            layout.begin(out);
            StoredItems.write(list.items(), out);
            layout.end(out);
        } else if (ObjectEncoder.copiesStoredMessage(resource, format)) {
            writeMetadata(resource, list, format, out);
        } else {
            writeConverted(resource, list, format, out);
        }
    }

    private void writeJson(ServedResource resource, ListResult list, OutputFormat format, ByteSink out) {
        boolean partial = format.view() == OutputFormat.View.METADATA;
        GroupVersionKind kind = listKind(resource, format);
        ObjectEncoder.text("{\"kind\":\"" + kind.kind() + "\",\"apiVersion\":\"" + kind.apiVersion()
                + "\",\"metadata\":", out);
        ObjectEncoder.write(listMeta(resource, list, partial), out);
        if (partial && list.items().isEmpty()) {
            // Go serializes a nil slice as null.
            ObjectEncoder.text(",\"items\":null}", out);
        } else {
            ObjectEncoder.text(",\"items\":[", out);
            JsonItems.write(list.items(), CachedObject::size, (object, item) -> {
                if (partial) {
                    encoder.partialJson(resource, object, format.viewVersion(), item);
                } else {
                    encoder.json(resource, object, resource.custom(), item);
                }
            }, out);
            ObjectEncoder.text("]}", out);
        }
        out.write('\n');
    }

    /** Returns a list's metadata. Lists of custom resources always have a {@code continue} field, as upstream's do. */
    static ObjectNode listMeta(ServedResource resource, ListResult list, boolean typed) {
        ObjectNode metadata = JsonNodes.FACTORY.objectNode();
        boolean custom = resource.form().encoding() == Encoding.JSON && !typed && resource.custom();
        if (!list.continueToken().isEmpty() || custom) {
            metadata.put("continue", list.continueToken());
        }
        metadata.put("resourceVersion", Long.toString(list.resourceVersion()));
        Long remaining = list.remainingItemCount();
        if (remaining != null) {
            metadata.put("remainingItemCount", remaining.longValue());
        }
        return metadata;
    }

    /** The header of a protobuf list and its total length. */
    private final class Layout {
        private final byte[] metadata;
        private final StreamingEnvelope envelope;
        private final long listLength;

        Layout(ServedResource resource, ListResult list, OutputFormat format, long itemBytes) {
            metadata = ProtobufWriter.write(listMeta(resource, list, true), listMetaType);
            envelope = new StreamingEnvelope(listKind(resource, format));
            listLength = Protobuf.fieldSize(metadata.length) + itemBytes;
        }

        long totalLength() {
            return envelope.size(listLength);
        }

        void begin(ByteSink out) {
            envelope.begin(listLength, out);
            Protobuf.field(METADATA_FIELD, metadata, out);
        }

        void end(ByteSink out) {
            envelope.end(out);
        }
    }

    /** Writes the metadata of objects that are stored as protobuf. */
    private void writeMetadata(ServedResource resource, ListResult list, OutputFormat format, ByteSink out) {
        Layout layout = new Layout(resource, list, format,
                list.items().stream().mapToLong(item -> Protobuf.fieldSize(StoredMessage.METADATA.size(item))).sum());
        layout.begin(out);
        list.items().forEach(item -> StoredItems.write(StoredMessage.METADATA, item, out));
        layout.end(out);
    }

    /** Writes a list whose items must be converted first, from JSON or to another version. */
    private void writeConverted(ServedResource resource, ListResult list, OutputFormat format, ByteSink out) {
        List<byte[]> items = list.items().stream().map(item -> encoder.convert(resource, item, format)).toList();
        Layout layout = new Layout(resource, list, format,
                items.stream().mapToLong(item -> Protobuf.fieldSize(item.length)).sum());
        layout.begin(out);
        items.forEach(item -> Protobuf.field(StoredItems.FIELD, item, out));
        layout.end(out);
    }
}
