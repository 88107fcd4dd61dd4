package io.myriad.store;

/** The store cannot start because of its configuration or environment. The message is one line for the user. */
public final class StoreStartException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    StoreStartException(String message) {
        super(message, null, false, false);
    }
}
