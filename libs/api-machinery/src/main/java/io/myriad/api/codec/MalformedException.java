package io.myriad.api.codec;

/** Thrown for malformed protobuf or JSON. Has no stack trace, because invalid input is not a fault of the program. */
public final class MalformedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MalformedException(String message) {
        super(message, null, false, false);
    }

    public static MalformedException truncated() {
        return new MalformedException("unexpected EOF");
    }

    public static MalformedException tooDeep() {
        return new MalformedException("exceeded max depth of " + CodecLimits.MAX_DEPTH);
    }
}
