package io.myriad.apiserver.http.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.List;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.encoding.BufferedBody;
import io.myriad.apiserver.http.encoding.ResultWriter;

/** Serves the OIDC discovery document and JWKS of the service account issuer. */
public final class IssuerPaths implements NonResourcePaths.PathHandler {
    private static final String DISCOVERY = "/.well-known/openid-configuration";
    public static final String KEYS = "/openid/v1/jwks";

    private final byte[] document;
    private final byte[] keys;

    /**
     * @param issuer the issuer URL
     * @param jwksUri the JWKS URI
     * @param algorithms the signing algorithms
     * @param keys the JWKS as JSON
     */
    public IssuerPaths(String issuer, String jwksUri, List<String> algorithms, String keys) {
        ObjectNode description = JsonNodes.FACTORY.objectNode().put("issuer", issuer).put("jwks_uri", jwksUri);
        description.putArray("response_types_supported").add("id_token");
        description.putArray("subject_types_supported").add("public");
        algorithms.forEach(description.putArray("id_token_signing_alg_values_supported")::add);
        this.document = ResultWriter.json(description);
        this.keys = keys.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<String> paths() {
        return List.of(DISCOVERY, KEYS);
    }

    @Override
    public boolean serve(HttpCall call) {
        boolean discovery = call.path().equals(DISCOVERY);
        if (!discovery && !call.path().equals(KEYS)) {
            return false;
        }
        call.responseHeaders().set("Content-Type", discovery ? "application/json" : "application/jwk-set+json")
                .set("Cache-Control", "public, max-age=3600");
        BufferedBody.send(call, 200, discovery ? document : keys);
        return true;
    }
}
