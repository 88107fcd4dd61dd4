package io.myriad.apiserver.kind.validation;

import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;

/** The naming rules of a kind; their error messages are in {@code io.myriad.api.value.Names}. */
public enum NameRule {
    /** RFC 1123 subdomain, up to 253 characters. */
    SUBDOMAIN,
    /** Like {@link #SUBDOMAIN}, but {@code generateName} may be any path segment. */
    FINAL_SUBDOMAIN,
    /** RFC 1123 label, up to 63 characters. */
    LABEL,
    /** Like {@link #LABEL}, but starting with a letter. */
    RFC_1035_LABEL,
    /** Anything that can be a path segment (RBAC names). */
    PATH_SEGMENT;

    /** Returns {@link #FINAL_SUBDOMAIN}, or the rule that its kinds had before. */
    public static NameRule finalSubdomain(Features features) {
        return features.isEnabled(Feature.UNVALIDATED_GENERATE_NAME) ? FINAL_SUBDOMAIN : SUBDOMAIN;
    }
}
