package io.myriad.control.client;

import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

/** Utilities for the futures that {@link ApiClient} returns. */
public final class Futures {
    private Futures() {}

    /** Returns the failure of a future without the wrappers that dependent stages add; null if there is no failure. */
    public static @Nullable Throwable unwrap(@Nullable Throwable error) {
        return error == null ? null : cause(error);
    }

    /** Like {@link #unwrap}, for a future that is known to have failed. */
    public static Throwable cause(Throwable error) {
        Throwable cause = error;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
