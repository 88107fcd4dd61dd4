package io.myriad.api;

/**
 * Names a resource of the API, such as {@code apps/v1 deployments}, as used in URL paths and discovery.
 *
 * @param group the API group, empty for the core group
 * @param version such as {@code v1}
 * @param resource the lower-case plural, such as {@code deployments}
 */
public record GroupVersionResource(String group, String version, String resource) {
    /** Returns group and version in the form of {@code apiVersion}. */
    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /**
     * Returns the group-qualified resource name used by RBAC and in errors, such as {@code deployments.apps} or
     * {@code pods}.
     */
    public String groupResource() {
        return group.isEmpty() ? resource : resource + "." + group;
    }

    @Override
    public String toString() {
        return apiVersion() + " " + resource;
    }
}
