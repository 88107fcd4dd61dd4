package io.myriad.apiserver.audit;

/** The stage of a request at which an audit event is generated. */
enum AuditStage {
    /** The request was received and has not been handled yet. */
    REQUEST_RECEIVED("RequestReceived"),
    /** The response headers of a long-running request, such as a watch, have been sent. */
    RESPONSE_STARTED("ResponseStarted"),
    /** The response is complete. */
    RESPONSE_COMPLETE("ResponseComplete"),
    /** The handler failed with an unexpected exception. */
    PANIC("Panic");

    private final String text;

    AuditStage(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }
}
