package io.myriad.cel;

/** What a user may do. Expressions ask it through the variable {@code authorizer}. Thread-safe. */
public interface Access {
    /**
     * A question.
     *
     * @param verb such as {@code create}; the lower-case HTTP method with a path
     * @param group the API group
     * @param resource the resource, or empty with a path
     * @param subresource the subresource, or empty
     * @param namespace the namespace, or empty
     * @param name the name, or empty
     * @param fieldSelector the field selector, or empty
     * @param path a URL path, or empty with a resource
     */
    record Question(String verb, String group, String resource, String subresource, String namespace, String name,
            String fieldSelector, String path) {}

    /**
     * An answer.
     *
     * @param reason the reason, or empty
     * @param error what went wrong while deciding, or empty
     */
    record Answer(boolean allowed, String reason, String error) {}

    /** Whether the user may do it. */
    Answer check(Question question);

    /** What a service account may do. */
    Access ofServiceAccount(String namespace, String name);
}
