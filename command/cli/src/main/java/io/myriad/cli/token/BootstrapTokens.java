package io.myriad.cli.token;

import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.terminal.Json;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Creates, lists and deletes the bootstrap tokens of a cluster. */
public final class BootstrapTokens {
    private static final String SECRETS = "/api/v1/namespaces/kube-system/secrets";

    private final ApiClient client;

    public BootstrapTokens(ApiClient client) {
        this.client = client;
    }

    /**
     * Creates a token for joining nodes.
     *
     * @param expiration its expiration time; empty if it never expires
     */
    public BootstrapToken create(Optional<Instant> expiration, RandomGenerator random) {
        while (true) {
            BootstrapToken token = BootstrapToken.forNodes(expiration, random);
            try {
                client.send(ApiRequest.of("POST", SECRETS).withBody(ApiRequest.JSON,
                        Json.of(token.toSecret()).getBytes(UTF_8)));
                return token;
            } catch (StatusException e) {
                if (e.status().code() != HttpURLConnection.HTTP_CONFLICT) { // on an ID collision, retry with a new token
                    throw e;
                }
            }
        }
    }

    /** Returns all tokens. */
    public List<BootstrapToken> list() {
        JsonNode secrets = client.send(ApiRequest.of("GET", SECRETS)
                .withQuery("fieldSelector=type%3D" + BootstrapToken.SECRET_TYPE)).tree();
        return secrets.path("items").valueStream().flatMap(secret -> BootstrapToken.ofSecret(secret).stream())
                .toList();
    }

    /**
     * Deletes a token.
     *
     * @throws UserError if there is none with this ID
     */
    public void delete(String id) {
        try {
            client.send(ApiRequest.of("DELETE", SECRETS + "/" + BootstrapToken.secretName(id)));
        } catch (StatusException e) {
            if (e.status().code() == HttpURLConnection.HTTP_NOT_FOUND) {
                throw new UserError("there is no token with the id '" + id + "'; see 'myriad token list'", e);
            }
            throw e;
        }
    }
}
