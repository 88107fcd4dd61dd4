package io.myriad.control.client;

/**
 * The selectors of a list or watch, and whether it returns only metadata.
 *
 * @param labelSelector the label selector string, or empty for all objects
 * @param fieldSelector such as {@code spec.nodeName=node-7}, or empty for all objects
 * @param metadataOnly whether to request PartialObjectMetadata
 */
public record Selection(String labelSelector, String fieldSelector, boolean metadataOnly) {
    /** Selects all objects, with all fields. */
    public static final Selection ALL = new Selection("", "", false);
    /** Selects the metadata of all objects. */
    public static final Selection METADATA = new Selection("", "", true);

    public static Selection labels(String labelSelector) {
        return new Selection(labelSelector, "", false);
    }

    public static Selection fields(String fieldSelector) {
        return new Selection("", fieldSelector, false);
    }
}
