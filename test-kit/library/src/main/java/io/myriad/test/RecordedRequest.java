package io.myriad.test;

/**
 * A request that the API server has answered. Attributes that it does not have are empty.
 *
 * @param verb the verb as in RBAC, such as {@code list}, {@code watch} or {@code patch}
 * @param group the API group; empty for the core group
 * @param resource the plural name of the resource
 * @param subresource such as {@code status}
 * @param namespace the namespace in the path
 * @param name the object's name in the path; empty for {@code create}
 * @param user the user, after impersonation
 * @param uri the path and query
 * @param code the HTTP status code of the response
 */
public record RecordedRequest(String verb, String group, String resource, String subresource, String namespace,
        String name, String user, String uri, int code) {}
