package io.myriad.apiserver.http.endpoint;

import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.output.MediaType;
import io.myriad.apiserver.aggregation.Extension;
import io.myriad.apiserver.aggregation.Extensions;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.PlainText;
import io.myriad.apiserver.http.encoding.BufferedBody;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.apiserver.openapi.ApiDocuments;
import io.myriad.apiserver.openapi.CombinedDocument;
import io.myriad.apiserver.openapi.OpenApi;

/** Serves the OpenAPI documents, cacheable by their hash. */
public final class OpenApiPaths implements NonResourcePaths.PathHandler {
    private static final String V3 = "/openapi/v3";
    private static final String V2 = "/openapi/v2";
    private static final String JSON = "application/json";
    /** The media types that clients use for the protobuf encodings; responses use the first. */
    private static final List<String> PROTOBUF_V2 = protobuf("v2");
    private static final List<String> PROTOBUF_V3 = protobuf("v3");
    private static final String IMMUTABLE = "public, immutable";

    private final Supplier<ApiDocuments> documents;
    private final Supplier<Extensions> extensions;
    private final CombinedDocument combined;
    private final String started;

    /**
     * @param documents supplies the current documents of the local APIs
     * @param extensions the aggregated APIs, whose documents are also listed in the index
     * @param combined the v2 document of all APIs
     */
    public OpenApiPaths(Supplier<ApiDocuments> documents, Supplier<Extensions> extensions, CombinedDocument combined,
            InstantSource clock) {
        this.combined = combined;
        this.documents = documents;
        this.extensions = extensions;
        this.started = DateTimeFormatter.RFC_1123_DATE_TIME.withZone(ZoneOffset.UTC).format(clock.instant());
    }

    @Override
    public List<String> paths() {
        return List.of(V2, V3, V3 + "/");
    }

    @Override
    public boolean serve(HttpCall call) {
        String path = call.path();
        if (path.equals(V2)) {
            serveV2(call);
        } else if (path.equals(V3)) {
            index(call, documents.get().index());
        } else if (path.startsWith(V3 + "/")) {
            serveV3(call, path.substring(V3.length() + 1));
        } else {
            return false;
        }
        return true;
    }

    private void index(HttpCall call, OpenApi.Document index) {
        call.responseHeaders().set("Content-Type", "text/plain; charset=utf-8").set("Last-Modified", started);
        List<Extension> documented = extensions.get().all().stream().filter(one -> !one.openApi().isEmpty()).toList();
        if (documented.isEmpty()) {
            BufferedBody.send(call, 200, index.content());
            return;
        }
        ObjectNode all = (ObjectNode) JsonMapper.shared().readTree(index.content());
        documented.forEach(one -> all.withObjectProperty("paths")
                .putObject("apis/" + one.api().group() + "/" + one.api().version())
                .put("serverRelativeURL", one.openApi()));
        BufferedBody.send(call, 200, ResultWriter.json(all));
    }

    private void serveV2(HttpCall call) {
        // Prevent caches from serving one encoding for another.
        call.responseHeaders().add("Vary", "Accept-Encoding").add("Vary", "Accept");
        String accepted = accepted(call, PROTOBUF_V2);
        if (accepted == null) {
            call.respond(406, new byte[0]);
        } else {
            try {
                answer(call, combined.read(documents.get(), extensions.get(), !accepted.equals(JSON)), accepted);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                PlainText.respond(call, 503, "service unavailable\n", true);
            }
        }
    }

    private void serveV3(HttpCall call, String path) {
        OpenApi.Document document = documents.get().v3(path);
        if (document == null) {
            call.respond(404, new byte[0]);
            return;
        }
        call.responseHeaders().add("Vary", "Accept");
        String accepted = accepted(call, PROTOBUF_V3);
        if (accepted == null) {
            call.respond(406, new byte[0]);
            return;
        }
        OpenApi.Document wanted = accepted.equals(JSON) ? document : documents.get().v3Protobuf(path);
        answer(call, wanted == null ? document : wanted, wanted == null ? JSON : accepted);
    }

    private void answer(HttpCall call, OpenApi.Document document, String mediaType) {
        String etag = "\"" + document.etag() + "\"";
        call.responseHeaders().set("Content-Type", mediaType).set("ETag", etag).set("Last-Modified", started);
        String hash = call.query().text("hash");
        if (hash.equals(document.etag())) {
            call.responseHeaders().set("Cache-Control", IMMUTABLE);
        } else if (!hash.isEmpty() && !call.path().equals(V2)) {
            // Redirect a stale hash, because responses for a hash URL are cached as immutable.
            call.responseHeaders().set("Location", call.path() + "?hash=" + document.etag());
            call.respond(301, new byte[0]);
            return;
        }
        if (call.header("If-None-Match").equals(etag)) {
            call.respond(304, new byte[0]);
        } else {
            BufferedBody.sendConstant(call, document.content());
        }
    }

    private static List<String> protobuf(String version) {
        String name = "application/com.github.proto-openapi.spec." + version;
        return List.of(name + ".v1.0+protobuf", name + "@v1.0+protobuf");
    }

    /** Returns the first supported media type in the Accept header, or null. */
    private static @Nullable String accepted(HttpCall call, List<String> protobuf) {
        String accept = call.header("Accept");
        if (accept.isEmpty()) {
            return JSON;
        }
        for (MediaType clause : MediaType.parseAccept(accept)) {
            String essence = clause.essence();
            if (essence.equals(JSON) || essence.equals("*/*") || essence.equals("application/*")) {
                return JSON;
            }
            if (protobuf.contains(essence)) {
                return protobuf.getFirst();
            }
        }
        return null;
    }
}
