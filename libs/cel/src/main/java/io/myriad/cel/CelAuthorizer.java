package io.myriad.cel;

/** Authorization checks for a user, which expressions make through the {@code authorizer} variable. Thread-safe. */
public interface CelAuthorizer {
    /**
     * The attributes of an authorization check.
     *
     * @param verb such as {@code create}; for a non-resource request the lower-case HTTP method
     * @param group the API group
     * @param resource the resource; empty for a non-resource request
     * @param subresource the subresource, or empty
     * @param namespace the namespace, or empty
     * @param name the object's name, or empty
     * @param fieldSelector the field selector, or empty
     * @param labelSelector the label selector, or empty
     * @param path the URL path of a non-resource request; otherwise empty
     */
    record Attributes(String verb, String group, String resource, String subresource, String namespace, String name,
            String fieldSelector, String labelSelector, String path) {}

    /**
     * An authorization decision.
     *
     * @param reason the reason for the decision, or empty
     * @param error the error that occurred during authorization, or empty
     */
    record Decision(boolean allowed, String reason, String error) {}

    /** Checks whether the user is authorized for a request. */
    Decision check(Attributes question);

    /** Returns the authorizer for a service account. */
    CelAuthorizer ofServiceAccount(String namespace, String name);
}
