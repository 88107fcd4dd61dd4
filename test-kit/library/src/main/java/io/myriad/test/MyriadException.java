package io.myriad.test;

/** A cluster could not start or do what a test asked for. The first line of the message has cause and remedy. */
public final class MyriadException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MyriadException(String message) {
        super(message);
    }

    MyriadException(String message, Throwable cause) {
        super(message, cause);
    }
}
