package io.myriad.apiserver.authorization;

import java.util.List;

import io.myriad.api.Status;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.authentication.User;

/** Decides whether a user may perform a request. Thread-safe; blocks only to call a webhook. */
public interface Authorizer {
    /**
     * The request to authorize.
     *
     * @param user the user
     * @param verb get, list, watch, create, update, patch, delete, deletecollection, or another; lower-case HTTP method
     *     for non-resource requests
     * @param namespace the namespace, or empty
     * @param group the API group
     * @param version the API version
     * @param resource the resource, or empty for a non-resource request
     * @param subresource the subresource, or empty
     * @param name the name, or empty
     * @param path the URL path of a non-resource request
     * @param fieldSelector the field selector of the request, or empty
     * @param labelSelector the label selector of the request, or empty
     */
    record Attributes(User user, String verb, String namespace, String group, String version, String resource,
            String subresource, String name, String path, String fieldSelector, String labelSelector) {
        /** Creates the attributes of a request without a label selector. */
        public Attributes(User user, String verb, String namespace, String group, String version, String resource,
                String subresource, String name, String path, String fieldSelector) {
            this(user, verb, namespace, group, version, resource, subresource, name, path, fieldSelector, "");
        }

        /** Returns a copy of these attributes with another verb. */
        public Attributes withVerb(String other) {
            return new Attributes(user, other, namespace, group, version, resource, subresource, name, path,
                    fieldSelector, labelSelector);
        }

        /** Returns a copy of these attributes with another user. */
        public Attributes as(User other) {
            return new Attributes(other, verb, namespace, group, version, resource, subresource, name, path,
                    fieldSelector, labelSelector);
        }

        /** Returns the 403 status for this request; {@code reason} may be empty. */
        public Status forbidden(String reason) {
            String why = reason.isEmpty() ? "" : ": " + reason;
            String who = "User \"" + user.name() + "\" cannot " + verb;
            if (!isResource()) {
                return new Status(403, StatusReason.FORBIDDEN, "forbidden: " + who + " path \"" + path + "\"" + why,
                        new Status.Details("", "", "", "", List.of(), 0));
            }
            return Status.forbidden(group.isEmpty() ? resource : resource + "." + group, name,
                    who + " resource \"" + resource + (subresource.isEmpty() ? "" : "/" + subresource)
                            + "\" in API group \"" + group + "\""
                            + (namespace.isEmpty()
                                    ? " at the cluster scope"
                                    : " in the namespace \"" + namespace + "\"")
                            + why);
        }

        public boolean isResource() { return !resource.isEmpty(); }
    }

    /**
     * The decision of an authorizer.
     *
     * @param allowed whether the request is allowed
     * @param denied whether the request is explicitly denied, so that no further authorizer is asked
     * @param reason the reason, for reviews and error messages; may be empty
     * @param evaluationError errors during the evaluation, or empty
     */
    record Decision(boolean allowed, boolean denied, String reason, String evaluationError) {
        /** Creates a decision that allows the request or has no opinion. */
        public Decision(boolean allowed, String reason, String evaluationError) {
            this(allowed, false, reason, evaluationError);
        }
    }

    /** A rule in a SelfSubjectRulesReview. */
    record Rule(List<String> verbs, List<String> apiGroups, List<String> resources, List<String> resourceNames,
            List<String> nonResourceUrls) {}

    Decision authorize(Attributes attributes);

    /** Returns the rules that apply to the user in the namespace. */
    List<Rule> rulesFor(User user, String namespace);

    /** Returns why {@link #rulesFor} is incomplete for the user, or empty if it is complete. */
    default String rulesError(User user) {
        return "";
    }
}
