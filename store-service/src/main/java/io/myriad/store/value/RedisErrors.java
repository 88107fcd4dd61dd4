package io.myriad.store.value;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Turns errors of the value store into messages for operators. They never contain the password, nor the client
 * library's exceptions, which may contain it.
 */
final class RedisErrors {

    /** Error code that concerns a single value and not the server. */
    private static final String WRONG_TYPE = "WRONGTYPE";
    private static final String OUT_OF_MEMORY = "OOM";

    private final ValueStoreOptions options;

    RedisErrors(ValueStoreOptions options) {
        this.options = options;
    }

    IOException fault(String what) {
        return new IOException("the value store " + options.address() + " " + what);
    }

    /**
     * Translates an exception of the client library. Errors that are transient, or that end when the server is
     * repaired, become a {@link ValueStoreUnavailableException}.
     */
    IOException of(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            String words = switch (cause) {
                case RedisCommandExecutionException reply -> ofReply(text(reply));
                case RedisCommandTimeoutException timeout -> unanswered();
                case TimeoutException timeout -> unanswered();
                case UnknownHostException unknown -> "cannot be reached: unknown host " + options.host();
                case ConnectException refused ->
                    "cannot be reached: " + text(refused) + ": is it running, and is --value-store right?";
                case SSLException tls -> "cannot be used with TLS: " + text(tls)
                        + ": set ?ca=FILE in --value-store for a certificate that the JVM does not trust, and ?cert=FILE&key=FILE if the server requires a client certificate";
                case CancellationException cancelled -> "request cancelled: an earlier request timed out";
                default -> null;
            };
            if (words != null) {
                return code(thrown).equals(WRONG_TYPE)
                        ? fault(words)
                        : unavailable(words, code(thrown).equals(OUT_OF_MEMORY));
            }
        }
        return unavailable("closed the connection or failed: " + text(innermost(thrown))
                + ": check that it is running, and its log"
                + (options.tls() && options.certificate() == null
                        ? "; if it requires a client certificate, set ?cert=FILE&key=FILE in --value-store"
                        : ""),
                false);
    }

    private ValueStoreUnavailableException unavailable(String what, boolean full) {
        return new ValueStoreUnavailableException(String.valueOf(fault(what).getMessage()), full);
    }

    InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException(
                "interrupted while waiting for the value store " + options.address());
    }

    private static String unanswered() {
        return "does not answer: it may be stopped, overloaded or unreachable";
    }

    /**
     * Whether the error suggests a failover, so that the address must be resolved again and the connections reopened.
     */
    static boolean suggestsFailover(Throwable thrown) {
        String code = code(thrown);
        return code.equals("READONLY") || code.equals("MASTERDOWN");
    }

    /** Whether the server responded with an error reply. */
    static boolean isReply(ExecutionException thrown) {
        return thrown.getCause() instanceof RedisCommandExecutionException;
    }

    /** Returns the first word of the server's error reply, or an empty string if there was no reply. */
    private static String code(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof RedisCommandExecutionException reply) {
                return firstWord(String.valueOf(reply.getMessage()));
            }
        }
        return "";
    }

    private static String firstWord(String reply) {
        int end = reply.indexOf(' ');
        return end < 0 ? reply : reply.substring(0, end);
    }

    private String ofReply(String reply) {
        return switch (firstWord(reply)) {
            case OUT_OF_MEMORY -> "is full: raise its maxmemory, and leave its maxmemory-policy at noeviction";
            case "READONLY" -> "is a read-only replica: --value-store must name the primary";
            case "MASTERDOWN" -> "is a replica without its primary: --value-store must name the primary";
            case "LOADING" -> "is still loading its data";
            case "NOAUTH" -> "requires a password: set USER:PASSWORD@ or :PASSWORD@ before the host in --value-store";
            case "WRONGPASS" -> "does not accept user and password of --value-store";
            case "NOPERM" -> "does not permit a command to the user of --value-store: " + reply;
            case "MISCONF" -> "rejects writes because it cannot write to its own disk: see its log";
            case "NOREPLICAS" -> "rejects writes because it has too few replicas: see its min-replicas-to-write";
            case "MOVED", "ASK", "CROSSSLOT", "CLUSTERDOWN" ->
                "is a shard of a Redis Cluster, which is not supported: --value-store must name one server, or a proxy before the cluster";
            case WRONG_TYPE -> "has a key of an unexpected type:"
                    + " another program writes to database " + options.database();
            default -> ofOtherReply(reply);
        };
    }

    private String ofOtherReply(String reply) {
        if (reply.startsWith("ERR AUTH")) {
            return "has no password, but --value-store sets one";
        }
        if (reply.toUpperCase(Locale.ROOT).contains("DB INDEX IS OUT OF RANGE")) {
            return "has no database " + options.database();
        }
        return "answered: " + reply;
    }

    private static Throwable innermost(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Returns the error text with the password masked, because servers echo commands that they do not understand. */
    private String text(Throwable thrown) {
        @Nullable
        String message = thrown.getMessage();
        String text = message == null ? thrown.getClass().getSimpleName() : message.lines().findFirst().orElse("");
        return options.password().isEmpty() ? text : text.replace(options.password(), "***");
    }
}
