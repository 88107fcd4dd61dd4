package io.myriad.apiserver.http.watch;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.codec.Varints;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.http.call.ClientAccount;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.StatusTree;
import io.myriad.apiserver.http.encoding.ObjectEncoder;
import io.myriad.apiserver.http.encoding.OutputFormat;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.apiserver.http.encoding.StoredMessage;
import io.myriad.apiserver.http.encoding.StreamingEnvelope;
import io.myriad.apiserver.http.metrics.WatchMetrics;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.WatchCursor.Event;
import io.myriad.apiserver.storage.WatchCursor.EventType;

/**
 * Encodes the events of one watch as lines of JSON or length-prefixed protobuf messages. Confined to one event loop.
 */
public final class WatchFrames {
    private static final String INITIAL_EVENTS_END = "k8s.io/initial-events-end";
    private static final int TYPE_FIELD = 1;
    private static final int OBJECT_FIELD = 2;
    private static final int RAW_FIELD = 1;

    private final ServedResource resource;
    private final OutputFormat format;
    private final StoredMessage part;
    private final ResultWriter results;
    private final String included;
    private final boolean delimited;
    private final FrameCache.Form form;
    private final ObjectType statusType;
    private final GroupVersionKind kind;
    private final StreamingEnvelope envelope;
    private final WatchMetrics.Meters counted;
    private final ClientAccount account;
    private final long startNanos;
    private boolean columnsSent;

    public WatchFrames(ServedResource resource, OutputFormat format, ResultWriter results, HttpCall call,
            boolean delimited,
            WatchMetrics.Meters counted) {
        this.resource = resource;
        this.format = format;
        this.part = StoredMessage.of(format);
        this.results = results;
        this.included = ResultWriter.included(call);
        this.delimited = delimited;
        this.form = new FrameCache.Form(resource, format, delimited);
        this.statusType = results.statusType();
        this.kind = format.view() == OutputFormat.View.METADATA
                ? new GroupVersionKind(ObjectEncoder.META_GROUP, format.viewVersion(), ObjectEncoder.PARTIAL)
                : resource.kind();
        this.envelope = new StreamingEnvelope(kind);
        this.counted = counted;
        this.account = call.account();
        this.startNanos = call.startNanos();
    }

    /** Appends the frame of an event. */
    public void append(Event event, ByteArraySink out) {
        int before = out.size();
        CachedObject object = event.object();
        // Not cached: Tables contain ages, and webhook conversions run on another thread.
        if (object == null || format.view() == OutputFormat.View.TABLE || resource.form().convertingBlocks()) {
            encode(event, out);
        } else {
            FrameCache.ofLoop().append(object, event.type(), form, out, sink -> encode(event, sink));
        }
        counted.eventBytes().record(out.size() - before);
        account.add(ClientAccount.Cost.BYTES, out.size() - before);
        if (event.initialEventsEnd()) {
            counted.initial().record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void encode(Event event, ByteArraySink out) {
        if (format.encoding() == OutputFormat.Encoding.PROTOBUF) {
            encodeProtobuf(event, out);
            return;
        }
        CachedObject object = event.object();
        ObjectEncoder.text("{\"type\":\"" + event.type().name() + "\",\"object\":", out);
        if (object != null) {
            appendJson(object, out);
        } else {
            ObjectEncoder.write(tree(event), out);
        }
        out.write('}');
        out.write('\n');
    }

    private void appendJson(CachedObject object, ByteArraySink out) {
        switch (format.view()) {
            case PLAIN -> results.encoder().json(resource, object, true, out);
            case METADATA -> results.encoder().partialJson(resource, object, format.viewVersion(), out);
            case TABLE -> {
                results.tables().write(resource, List.of(object), ResultWriter.version(object), format.viewVersion(),
                        included, !columnsSent, out);
                columnsSent = true;
            }
        }
    }

    /** Returns the object of a BOOKMARK or ERROR event. */
    private ObjectNode tree(Event event) {
        Status status = event.status();
        if (event.type() == EventType.ERROR && status != null) {
            return StatusTree.failure(status);
        }
        ObjectNode bookmark = bookmark(event);
        if (format.view() == OutputFormat.View.TABLE) {
            return bookmarkTable(bookmark);
        }
        return resource.custom() ? bookmark : results.bookmark(resource, bookmark, format);
    }

    private ObjectNode bookmark(Event event) {
        ObjectNode bookmark = JsonNodes.FACTORY.objectNode();
        bookmark.put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        ObjectNode metadata = bookmark.putObject("metadata");
        metadata.put("resourceVersion", Long.toString(event.resourceVersion()));
        if (event.initialEventsEnd()) {
            metadata.putObject("annotations").put(INITIAL_EVENTS_END, "true");
        }
        return bookmark;
    }

    private ObjectNode bookmarkTable(ObjectNode bookmark) {
        ObjectNode table = JsonNodes.FACTORY.objectNode();
        table.put("kind", "Table").put("apiVersion", ObjectEncoder.META_GROUP + "/" + format.viewVersion());
        table.putObject("metadata").set("resourceVersion", bookmark.path("metadata").get("resourceVersion"));
        table.putNull("columnDefinitions");
        ArrayNode rows = table.putArray("rows");
        ObjectNode row = rows.addObject();
        row.putArray("cells");
        row.set("object", results.encoder().partial(bookmark, format.viewVersion()));
        return table;
    }

    private void encodeProtobuf(Event event, ByteArraySink out) {
        CachedObject object = event.object();
        boolean partial = format.view() == OutputFormat.View.METADATA;
        if (object != null) {
            CachedObject message = results.encoder().asProtobuf(resource, object, format);
            beginProtobuf(event.type(), envelope, part.size(message), out);
            part.write(message, out);
            envelope.end(out);
        } else if (event.type() == EventType.ERROR) {
            appendProtobuf(event.type(), new StreamingEnvelope(StatusTree.KIND),
                    ProtobufWriter.write(tree(event), statusType), out);
        } else {
            appendProtobuf(event.type(), envelope, ProtobufWriter.write(bookmark(event),
                    partial ? results.encoder().partialType() : resource.type()), out);
        }
    }

    private void appendProtobuf(EventType type, StreamingEnvelope around, byte[] message, ByteArraySink out) {
        beginProtobuf(type, around, message.length, out);
        out.write(message, 0, message.length);
        around.end(out);
    }

    /** Writes everything that precedes a message of this size. */
    private void beginProtobuf(EventType type, StreamingEnvelope around, int size, ByteArraySink out) {
        byte[] name = type.name().getBytes(StandardCharsets.US_ASCII);
        long object = around.size(size);
        long extension = Protobuf.fieldSize(object);
        long length = Protobuf.fieldSize(name.length) + Protobuf.fieldSize(extension);
        if (delimited) {
            out.write((int) (length >>> 24));
            out.write((int) (length >>> 16));
            out.write((int) (length >>> 8));
            out.write((int) length);
        }
        Protobuf.field(TYPE_FIELD, name, out);
        out.write(Protobuf.lengthDelimitedTag(OBJECT_FIELD));
        Varints.write(extension, out);
        out.write(Protobuf.lengthDelimitedTag(RAW_FIELD));
        Varints.write(object, out);
        around.begin(size, out);
    }
}
