package io.myriad.apiserver.storage;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.tree.JsonNodes;

/**
 * The continue token of a paginated list. Encoded as unpadded base64url of {@code
 * {"v":"meta.k8s.io/v1","rv":N,"start":S}}, as in kube-apiserver, so that a client can continue on another server of
 * either kind.
 *
 * @param resourceVersion the version of the first page, which applies to all pages; negative, as {@link
 *        #INCONSISTENT}, to continue at the current version
 * @param start the first key of the next page without the prefix of the list; the last key of a page followed by a
 *        zero byte
 */
public record ContinueToken(long resourceVersion, String start) {
    /** The resource version of a token that continues at the current version after the original one has expired. */
    public static final long INCONSISTENT = -1;

    private static final String FORMAT = "meta.k8s.io/v1";

    /** Returns a token that continues after {@code key}, which is relative to the prefix of the list. */
    public static ContinueToken after(long resourceVersion, String key) {
        return new ContinueToken(resourceVersion, key + "\0");
    }

    public String encode() {
        ObjectNode json = JsonNodes.FACTORY.objectNode();
        json.put("v", FORMAT);
        json.put("rv", resourceVersion);
        json.put("start", start);
        return Base64.getUrlEncoder().withoutPadding()
                .encodeToString(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Parses a continue token.
     *
     * @throws StatusException 400 if the token is malformed or its start key escapes the prefix of the list
     */
    public static ContinueToken decode(String text) {
        JsonNode json;
        try {
            json = JsonMapper.shared().readTree(Base64.getUrlDecoder().decode(text));
        } catch (IllegalArgumentException | JacksonException e) {
            throw invalid(": invalid base64url or JSON");
        }
        if (!json.path("v").stringValue("").equals(FORMAT)) {
            throw invalid(": server does not recognize this encoded version " + json.path("v").asString(""));
        }
        long version = json.path("rv").longValue(0);
        String start = json.path("start").stringValue("");
        if (version == 0) {
            throw invalid(": incorrect encoded start resourceVersion (version " + FORMAT + ")");
        }
        if (start.isEmpty()) {
            throw invalid(": encoded start key empty (version " + FORMAT + ")");
        }
        if (!isCleanPath(start)) {
            throw invalid(": " + start);
        }
        return new ContinueToken(version, start.startsWith("/") ? start.substring(1) : start);
    }

    /** Whether no path element is empty, {@code .} or {@code ..}, any of which could escape the prefix. */
    private static boolean isCleanPath(String start) {
        String path = start.startsWith("/") ? start.substring(1) : start;
        for (String element : path.split("/", -1)) {
            if (element.isEmpty() || element.equals(".") || element.equals("..")) {
                return false;
            }
        }
        return true;
    }

    private static StatusException invalid(String reason) {
        return new StatusException(Status.badRequest("invalid continue token: continue key is not valid" + reason));
    }
}
