package io.myriad.control.client;

import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.WireReader;

/**
 * One page of a list.
 *
 * @param items the objects, each with {@code apiVersion} and {@code kind}, which lists of built-in types omit
 * @param resourceVersion the resource version of the list
 * @param continueToken the token for the next page, or empty on the last page
 * @param remainingItemCount the number of objects after this page; 0 if the server does not tell, as with selectors
 */
public record ListPage(List<ApiObject> items, String resourceVersion, String continueToken, long remainingItemCount) {
    /** The protobuf field numbers that all list messages and their ListMeta share. */
    private static final int METADATA = 1;
    private static final int ITEMS = 2;
    private static final int RESOURCE_VERSION = 2;
    private static final int CONTINUE = 3;
    private static final int REMAINING_ITEM_COUNT = 4;

    /** Keeps only the beginning of an uncompressed protobuf list, which has its metadata. It keeps other responses whole. */
    static final class HeadReceiver extends BufferingReceiver {
        /** Far above the size of a continue token, which contains one key. */
        private static final int HEAD_BYTES = 16 << 10;

        @Override
        public long neededBytes(int status, Function<String, @Nullable String> fields) {
            return status == HttpURLConnection.HTTP_OK && ApiRequest.PROTOBUF.equals(fields.apply("content-type"))
                    && fields.apply("content-encoding") == null ? HEAD_BYTES : Long.MAX_VALUE;
        }
    }

    static ListPage of(ApiResponse response) {
        return response.isProtobuf() ? ofProtobuf(response.body()) : ofJson(response.tree());
    }

    /** Returns the continue token of a list or Table. A protobuf list may end after its metadata. */
    static String continueTokenOf(ApiResponse response) {
        try {
            return response.isProtobuf() ? protobufToken(response.body()) : jsonToken(response.body());
        } catch (MalformedException | JacksonException e) {
            throw new TransportException("invalid list: " + e.getMessage(), true, null);
        }
    }

    private static String protobufToken(byte[] head) {
        int start = Envelope.messageOffset(head);
        WireReader list = new WireReader(head, start, head.length - start);
        if (list.next() && list.fieldNumber() == METADATA) {
            WireReader metadata = new WireReader(head, list.offset(), list.length());
            while (metadata.next()) {
                if (metadata.fieldNumber() == CONTINUE) {
                    return text(head, metadata);
                }
            }
            return "";
        }
        throw new MalformedException("it does not begin with its metadata");
    }

    private static String jsonToken(byte[] json) {
        try (JsonParser parser = JsonMapper.shared().createParser(json)) {
            parser.nextToken();
            while (parser.nextValue() != null && !"metadata".equals(parser.currentName())) {
                parser.skipChildren();
            }
            return parser.isExpectedStartObjectToken()
                    ? parser.<JsonNode>readValueAsTree().path("continue").asString("")
                    : "";
        }
    }

    private static String itemKind(String listKind) {
        return listKind.endsWith("List") ? listKind.substring(0, listKind.length() - 4) : listKind;
    }

    private static ListPage ofJson(ObjectNode list) {
        if (!list.has("items") && !list.path("kind").asString("").endsWith("List")) {
            throw new TransportException("the response is not a list", true, null);
        }
        JsonNode metadata = list.path("metadata");
        String apiVersion = list.path("apiVersion").asString("");
        String kind = itemKind(list.path("kind").asString(""));
        List<ApiObject> items = new ArrayList<>(list.path("items").size());
        for (JsonNode item : list.path("items")) {
            if (item instanceof ObjectNode object) {
                if (!object.has("kind")) {
                    object.put("apiVersion", apiVersion).put("kind", kind);
                }
                items.add(ApiObject.of(object));
            }
        }
        return new ListPage(items, metadata.path("resourceVersion").asString(""),
                metadata.path("continue").asString(""), metadata.path("remainingItemCount").asLong(0));
    }

    private static ListPage ofProtobuf(byte[] body) {
        try {
            Envelope envelope = Envelope.parse(body);
            String kind = itemKind(envelope.kind());
            List<ApiObject> items = new ArrayList<>();
            String resourceVersion = "";
            String continueToken = "";
            long remaining = 0;
            WireReader list = new WireReader(body, envelope.offset(), envelope.length());
            while (list.next()) {
                if (list.fieldNumber() == ITEMS) {
                    list.require(WireReader.LENGTH_DELIMITED);
                    items.add(ApiObject
                            .of(Envelope.wrap(envelope.apiVersion(), kind, body, list.offset(), list.length())));
                } else if (list.fieldNumber() == METADATA) {
                    list.require(WireReader.LENGTH_DELIMITED);
                    WireReader metadata = new WireReader(body, list.offset(), list.length());
                    while (metadata.next()) {
                        if (metadata.fieldNumber() == RESOURCE_VERSION) {
                            resourceVersion = text(body, metadata);
                        } else if (metadata.fieldNumber() == CONTINUE) {
                            continueToken = text(body, metadata);
                        } else if (metadata.fieldNumber() == REMAINING_ITEM_COUNT) {
                            metadata.require(WireReader.VARINT);
                            remaining = metadata.varint();
                        }
                    }
                }
            }
            return new ListPage(items, resourceVersion, continueToken, remaining);
        } catch (MalformedException e) {
            throw new TransportException("invalid list: " + e.getMessage(), true, null);
        }
    }

    private static String text(byte[] body, WireReader at) {
        at.require(WireReader.LENGTH_DELIMITED);
        return new String(body, at.offset(), at.length(), StandardCharsets.UTF_8);
    }
}
