package io.myriad.apiserver.audit;

/** The audit level: how much of a request is recorded. Each level includes the previous ones. */
public enum AuditLevel {
    /** No events. */
    NONE("None"),
    /** Request metadata such as user, verb, resource and timestamp, without bodies. */
    METADATA("Metadata"),
    /** Metadata and the request body. */
    REQUEST("Request"),
    /** Metadata and the request and response bodies. */
    REQUEST_RESPONSE("RequestResponse");

    private final String text;

    AuditLevel(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }
}
