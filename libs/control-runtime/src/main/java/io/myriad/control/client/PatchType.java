package io.myriad.control.client;

/** The patch types and their media types. */
public enum PatchType {
    /** JSON Patch (RFC 6902). */
    JSON("application/json-patch+json"),
    /** JSON Merge Patch (RFC 7386). */
    MERGE("application/merge-patch+json"),
    /** Strategic merge patch, which merges lists by key. Built-in types only. */
    STRATEGIC("application/strategic-merge-patch+json"),
    /** Server-side apply. */
    APPLY("application/apply-patch+yaml");

    private final String mediaType;

    PatchType(String mediaType) {
        this.mediaType = mediaType;
    }

    public String mediaType() {
        return mediaType;
    }
}
