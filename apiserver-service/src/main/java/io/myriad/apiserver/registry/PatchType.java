package io.myriad.apiserver.registry;

/** The patch types, by media type. */
public enum PatchType {
    APPLY("application/apply-patch+yaml"),
    JSON("application/json-patch+json"),
    MERGE("application/merge-patch+json"),
    STRATEGIC("application/strategic-merge-patch+json");

    private final String mediaType;

    PatchType(String mediaType) {
        this.mediaType = mediaType;
    }

    public String mediaType() {
        return mediaType;
    }
}
