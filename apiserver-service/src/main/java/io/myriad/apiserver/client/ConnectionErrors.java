package io.myriad.apiserver.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Locale;
import java.util.concurrent.TimeoutException;

/** Describes the failures of requests to other servers in the words of Go's HTTP client. */
public final class ConnectionErrors {
    private ConnectionErrors() {}

    /** Returns the message of the root cause. The JDK gives a refused connection no message. */
    public static String reason(IOException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof ConnectException && cause.getMessage() != null)) {
            cause = cause.getCause();
        }
        return switch (cause) {
            case UnresolvedAddressException _ -> "no such host";
            case UnknownHostException _ -> "no such host";
            case SocketTimeoutException _ -> "context deadline exceeded";
            case HttpTimeoutException _ -> "context deadline exceeded";
            case TimeoutException _ -> "context deadline exceeded";
            case ClosedChannelException _ -> "connection refused";
            case ConnectException refused -> refused.getMessage() == null
                    ? "connection refused"
                    : refused.getMessage().toLowerCase(Locale.ROOT);
            default -> cause.getMessage() == null ? cause.toString() : cause.getMessage();
        };
    }
}
