package io.myriad.interpreter.jq;

/** A runtime error in a jq expression, such as adding a number to a string. */
final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    QueryException(String message) {
        super(message, null, false, false);
    }
}
