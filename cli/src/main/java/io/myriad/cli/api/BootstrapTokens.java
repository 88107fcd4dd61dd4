package io.myriad.cli.api;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

import io.myriad.cli.error.UserError;
import io.myriad.cli.terminal.Json;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The bootstrap tokens of a cluster. */
public final class BootstrapTokens {
    private static final String SECRETS = "/api/v1/namespaces/kube-system/secrets";

    private final ApiClient client;

    /** The tokens of the cluster that a client is for. */
    public BootstrapTokens(ApiClient client) {
        this.client = client;
    }

    /**
     * Creates a token with which nodes join.
     *
     * @param expiration
     *            when it ends; empty: never
     */
    public BootstrapToken create(Optional<Instant> expiration, RandomGenerator random) throws IOException {
        while (true) {
            BootstrapToken token = BootstrapToken.forNodes(expiration, random);
            // Another token may have this id.
            if (client.create(SECRETS, Json.of(token.toSecret()).getBytes(UTF_8))) {
                return token;
            }
        }
    }

    /** All tokens. */
    public List<BootstrapToken> list() throws IOException {
        JsonTree secrets = client.get(SECRETS + "?fieldSelector=type%3D" + BootstrapToken.SECRET_TYPE,
                JsonTree::read);
        return secrets.at("items").elements().stream().flatMap(secret -> BootstrapToken.ofSecret(secret).stream())
                .toList();
    }

    /**
     * Deletes a token.
     *
     * @throws UserError
     *             if there is none with this id
     */
    public void delete(String id) throws IOException {
        String path = SECRETS + "/" + BootstrapToken.secretName(id);
        try {
            client.get(path, JsonTree::read);
        } catch (NoSuchFileException none) {
            throw new UserError("there is no token with the id '" + id + "'; see 'myriad token list'", none);
        }
        client.delete(path);
    }
}
