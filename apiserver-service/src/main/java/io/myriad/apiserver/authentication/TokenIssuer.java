package io.myriad.apiserver.authentication;

import java.util.function.Consumer;

import tools.jackson.databind.node.ObjectNode;

/** Issues service account tokens. */
public interface TokenIssuer {
    /**
     * Issues a token for a service account.
     *
     * @param request a valid, defaulted TokenRequest; its {@code status} is filled in
     * @param account the ServiceAccount
     * @param warnings receives warnings for the client
     */
    void issue(ObjectNode request, ObjectNode account, Consumer<String> warnings);
}
