package io.myriad.apiserver.openapi;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.aggregation.Extension;
import io.myriad.apiserver.aggregation.ExtensionApi;
import io.myriad.apiserver.aggregation.ExtensionReader;
import io.myriad.apiserver.aggregation.Extensions;
import io.myriad.apiserver.openapi.OpenApi.Document;

/**
 * The OpenAPI v2 document merged with those of extension API servers. They are queried on each request rather than
 * periodically, because few clients still use v2. Thread-safe; calls block.
 */
public final class CombinedDocument {
    private static final String PATH = "/openapi/v2";
    private static final Logger log = LoggerFactory.getLogger(CombinedDocument.class);

    /**
     * The v2 document of one aggregated API.
     *
     * @param etag the ETag from its server
     * @param digest the hash of its content
     */
    private record Part(String etag, ExtensionDocument document, String digest) {}

    /** The merged document in both encodings, with an ETag of its inputs. */
    private record Combined(String etag, Document json, Document protobuf) {}

    private final ExtensionReader reader;
    private Map<ExtensionApi, Part> parts = Map.of();
    private @Nullable Combined combined;

    public CombinedDocument(ExtensionReader reader) {
        this.reader = reader;
    }

    /**
     * Returns the merged document.
     *
     * @param own the documents of the local APIs
     * @param protobuf whether to use gnostic's protobuf encoding
     */
    public Document read(ApiDocuments own, Extensions extensions, boolean protobuf) throws InterruptedException {
        Map<ExtensionApi, Part> now = new TreeMap<>(Comparator.comparing(ExtensionApi::name));
        for (Extension extension : extensions.all()) {
            Part part = extension.isSimulated() ? null : part(extension);
            if (part != null) {
                now.put(extension.api(), part);
            }
        }
        if (now.isEmpty()) {
            return protobuf ? own.v2Protobuf() : own.v2();
        }
        Combined all = combine(own.v2(), now);
        return protobuf ? all.protobuf() : all.json();
    }

    /** Fetches an extension server's document, falling back to the last known one; null if there is none. */
    private @Nullable Part part(Extension extension) throws InterruptedException {
        ExtensionApi api = extension.api();
        Part known = known(api);
        if (!extension.available()) {
            return known;
        }
        try {
            ExtensionReader.Document read = reader.readUnless(api, PATH, known == null ? "" : known.etag());
            if (read == null) {
                return known;
            }
            ExtensionDocument document = ExtensionDocument.of(read.content(),
                    "/apis/" + api.group() + "/" + api.version() + "/");
            return new Part(read.etag(), document, digest(document.toString()));
        } catch (IOException e) {
            log.warn("{} does not describe {}: {}", PATH, api.name(), e.getMessage());
            return known;
        }
    }

    private synchronized @Nullable Part known(ExtensionApi api) {
        return parts.get(api);
    }

    private synchronized Combined combine(Document own, Map<ExtensionApi, Part> now) {
        parts = now;
        StringBuilder made = new StringBuilder(own.etag());
        now.values().forEach(part -> made.append(part.digest()));
        String etag = digest(made.toString());
        Combined known = combined;
        if (known == null || !known.etag().equals(etag)) {
            ObjectNode all = (ObjectNode) JsonMapper.shared().readTree(own.content());
            now.values().forEach(part -> part.document().addTo(all));
            known = new Combined(etag, new Document(JsonMapper.shared().writeValueAsBytes(all), etag),
                    new Document(ProtobufDocument.write(all), digest(etag)));
            combined = known;
        }
        return known;
    }

    private static String digest(String text) {
        try {
            return HexFormat.of().withUpperCase().formatHex(
                    MessageDigest.getInstance("SHA-512").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
