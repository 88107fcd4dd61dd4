package io.myriad.api.codec.output;

/**
 * The part of a response that one of Myriad's components does not read, as a parameter of its Accept header. The server
 * may still send that part, and kube-apiserver always does.
 */
public enum Omission {
    NOTHING(""),
    /** {@code metadata.managedFields} of single objects and watch events. */
    MANAGED_FIELDS("managedFields"),
    /** The body of a successful response. */
    BODY("body");

    private static final String PARAMETER = "myriad-omit";

    private final String value;

    Omission(String value) {
        this.value = value;
    }

    /** Returns the omission that a clause of an Accept header asks for. */
    public static Omission of(MediaType clause) {
        String asked = clause.parameters().getOrDefault(PARAMETER, "");
        return asked.equals(BODY.value) ? BODY : asked.equals(MANAGED_FIELDS.value) ? MANAGED_FIELDS : NOTHING;
    }

    /** Returns the text to append to a media type. */
    public String parameter() {
        return this == NOTHING ? "" : ";" + PARAMETER + "=" + value;
    }
}
