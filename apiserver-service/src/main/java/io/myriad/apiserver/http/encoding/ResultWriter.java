package io.myriad.apiserver.http.encoding;

import java.util.Arrays;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.codec.output.Omission;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.StatusTree;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.table.Columns;
import io.myriad.apiserver.table.PrinterColumns;

/** Writes the result of an operation in the negotiated format. */
public final class ResultWriter {
    private static final byte[] NO_BODY = {};
    /** The approximate size of a value in protobuf, apart from the text of a string. */
    private static final int NODE_BYTES = 4;

    private final ObjectEncoder encoder;
    private final ListWriter lists;
    private final PrinterColumns columns;
    private final TableWriter tables;
    private final ObjectType statusType;

    public ResultWriter(Schema schema, PrinterColumns columns) {
        this.encoder = new ObjectEncoder(schema);
        this.columns = columns;
        this.tables = new TableWriter(encoder, columns);
        this.lists = new ListWriter(encoder, tables, schema);
        ObjectType status = schema.kind(StatusTree.KIND);
        if (status == null) {
            throw new IllegalStateException("missing from the schema tables: Status");
        }
        this.statusType = status;
    }

    public ObjectEncoder encoder() {
        return encoder;
    }

    public TableWriter tables() {
        return tables;
    }

    public ObjectType statusType() {
        return statusType;
    }

    /** Gives a bookmark the shape of the kind's other objects, with the fields that JSON never omits. */
    public ObjectNode bookmark(ServedResource resource, ObjectNode bookmark, OutputFormat format) {
        if (format.view() == OutputFormat.View.METADATA) {
            return bookmark;
        }
        byte[] message = ProtobufWriter.write(bookmark, resource.type());
        ObjectNode shown = ProtobufReader.read(message, 0, message.length, resource.type());
        ObjectNode tree = JsonNodes.FACTORY.objectNode();
        tree.set("kind", bookmark.get("kind"));
        tree.set("apiVersion", bookmark.get("apiVersion"));
        tree.setAll(shown);
        return tree;
    }

    public void write(HttpCall call, Result result, OutputFormat format) {
        if (!(result instanceof Result.Success)) {
            format.requireFit(result instanceof Result.Listing);
        }
        // The audit log may need the body.
        if (format.omission() == Omission.BODY && call.audit() == null && result instanceof Result.Stored stored) {
            call.respond(stored.code(), NO_BODY);
            return;
        }
        switch (result) {
            case Result.Listing listing -> lists.write(call, listing.resource(), listing.list(), format);
            case Result.Stored stored -> writeStored(call, stored, format);
            case Result.Tree tree -> writeTree(call, tree, format);
            case Result.Success success -> {
                int code = success.details() == null ? success.code() : 0;
                respond(call, success.code(), StatusTree.KIND, statusType,
                        StatusTree.success(success.details(), code), plain(format));
            }
        }
    }

    /** Responds with a failure Status. */
    public void writeFailure(HttpCall call, Status status) {
        call.failure(status.message());
        Status.Details details = status.details();
        if (details != null && details.retryAfterSeconds() > 0) {
            call.responseHeaders().setInt("Retry-After", details.retryAfterSeconds());
        }
        respond(call, status.code(), StatusTree.KIND, statusType, StatusTree.failure(status),
                OutputFormat.ofError(call));
    }

    private static OutputFormat plain(OutputFormat format) {
        return new OutputFormat(format.encoding(), OutputFormat.View.PLAIN, "v1", format.pretty());
    }

    /** Responds with a tree of a type that supports protobuf. */
    public void respond(HttpCall call, int code, GroupVersionKind kind, ObjectType type, ObjectNode tree,
            OutputFormat format) {
        byte[] body = format.encoding() == OutputFormat.Encoding.PROTOBUF
                ? ObjectEncoder.envelope(kind, type, tree)
                : json(tree);
        BufferedBody.respond(call, code, body, format);
    }

    public static byte[] json(JsonNode tree) {
        byte[] json = JsonWriter.write(tree);
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    private void writeStored(HttpCall call, Result.Stored stored, OutputFormat format) {
        ServedResource resource = stored.resource();
        boolean protobuf = format.encoding() == OutputFormat.Encoding.PROTOBUF;
        call.memory().expect((long) stored.object().size() * (protobuf ? 1 : ListWriter.JSON_FACTOR));
        switch (format.view()) {
            case TABLE -> {
                ByteArraySink out = new ByteArraySink(4096);
                tables.write(resource, List.of(stored.object()), version(stored.object()), format.viewVersion(),
                        included(call), true, out);
                out.write('\n');
                BufferedBody.respond(call, stored.code(), out.toByteArray(), format);
            }
            case METADATA -> {
                byte[] body;
                if (protobuf) {
                    body = Envelope.wrap(ObjectEncoder.META_GROUP + "/" + format.viewVersion(), ObjectEncoder.PARTIAL,
                            encoder.message(resource, stored.object(), format));
                } else {
                    ByteArraySink out = new ByteArraySink(1024);
                    encoder.partialJson(resource, stored.object(), format.viewVersion(), out);
                    out.write('\n');
                    body = out.toByteArray();
                }
                BufferedBody.respond(call, stored.code(), body, format);
            }
            case PLAIN -> {
                byte[] body;
                if (protobuf) {
                    body = Envelope.wrap(resource.kind().apiVersion(), resource.kind().kind(),
                            encoder.message(resource, stored.object(), format));
                } else {
                    ByteArraySink out = new ByteArraySink(stored.object().size() * 3 / 2 + 512);
                    encoder.json(resource, stored.object(), true, out);
                    out.write('\n');
                    body = out.toByteArray();
                }
                BufferedBody.respond(call, stored.code(), body, format);
            }
        }
    }

    /** Estimates the size of a tree from its strings, at a fraction of the cost of encoding it. */
    private static long size(JsonNode node) {
        long size = NODE_BYTES + (node.isString() ? node.stringValue().length() : 0);
        for (JsonNode child : node) {
            size += size(child);
        }
        return size;
    }

    private void writeTree(HttpCall call, Result.Tree tree, OutputFormat format) {
        call.memory().expect(size(tree.object()) * ListWriter.JSON_FACTOR);
        ObjectType type = tree.type();
        switch (format.view()) {
            case PLAIN -> {
                if (format.encoding() == OutputFormat.Encoding.PROTOBUF && type != null) {
                    respond(call, tree.code(), tree.kind(), type, tree.object(), format);
                } else {
                    BufferedBody.respond(call, tree.code(), json(tree.object()), format);
                }
            }
            case METADATA -> {
                ObjectNode partial = encoder.partial(tree.object(), format.viewVersion());
                respond(call, tree.code(),
                        new GroupVersionKind(ObjectEncoder.META_GROUP, format.viewVersion(), ObjectEncoder.PARTIAL),
                        encoder.partialType(), partial, format);
            }
            case TABLE -> {
                if (tree.resource() == null) {
                    throw OutputFormat.notAcceptable(true);
                }
                ObjectNode metadata = JsonNodes.FACTORY.objectNode();
                String version = tree.object().path("metadata").path("resourceVersion").asString("");
                if (!version.isEmpty()) {
                    metadata.put("resourceVersion", version);
                }
                respondTable(call, tree.code(), columns.of(tree.resource()), List.of(tree.object()), metadata, format);
            }
        }
    }

    /** Returns the list metadata for a Table of one object. */
    public static ObjectNode version(CachedObject object) {
        return JsonNodes.FACTORY.objectNode().put("resourceVersion",
                Long.toString(object.resourceVersion()));
    }

    /** Responds with a Table of non-persisted objects of a built-in kind. */
    public void respondTable(HttpCall call, GroupVersionKind kind, List<ObjectNode> objects, OutputFormat format) {
        respondTable(call, 200, columns.of(kind), objects, JsonNodes.FACTORY.objectNode(), format);
    }

    private void respondTable(HttpCall call, int code, Columns<?> printed, List<ObjectNode> objects,
            ObjectNode metadata, OutputFormat format) {
        ByteArraySink out = new ByteArraySink(4096);
        tables.write(printed, objects, metadata, format.viewVersion(), included(call), out);
        out.write('\n');
        BufferedBody.respond(call, code, out.toByteArray(), format);
    }

    /** Returns the {@code includeObject} parameter of a Table request. */
    public static String included(HttpCall call) {
        return call.query().text("includeObject");
    }

    /** Rejects an invalid {@code includeObject} parameter. */
    public static void checkTableOptions(HttpCall call, OutputFormat format) {
        String include = included(call);
        if (format.view() == OutputFormat.View.TABLE
                && !List.of("", "None", "Metadata", "Object").contains(include)) {
            throw new StatusException(Status.badRequest("unrecognized includeObject value: \"" + include + "\""));
        }
    }
}
