package io.myriad.apiserver.storage;

import java.util.ArrayList;
import java.util.List;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;

/**
 * The errors of reads and watches by resource version, with the codes, reasons and causes that clients depend on:
 * informers relist on {@code Expired} and retry on {@code ResourceVersionTooLarge}.
 */
public final class StorageStatus {
    /** The Retry-After delay for a resource version that the cache has not reached yet. */
    private static final int TOO_LARGE_RETRY_SECONDS = 1;

    static final int INSUFFICIENT_STORAGE = 507;

    /** The maximum number of unreadable objects that the error of a list names, as upstream. */
    private static final int MAX_UNREADABLE_CAUSES = 100;

    /** The request depends on a stored object that cannot be decrypted or decoded. It fails until that is repaired. */
    public static final class UnreadableException extends StatusException {
        private static final long serialVersionUID = 1L;

        private UnreadableException(Status status) {
            super(status);
        }
    }

    private StorageStatus() {}

    /** 500: the requested object is unreadable. */
    public static UnreadableException unreadable(CachedObject.Unreadable object) {
        String text = corruptObject(object);
        return new UnreadableException(new Status(StatusReason.INTERNAL_ERROR.code(), StatusReason.INTERNAL_ERROR,
                Status.internal(text).message(),
                new Status.Details("", "", "", "", List.of(new Status.Cause("", text, "")), 0)));
    }

    /** 500: a list would contain these unreadable objects, of which there is at least one. */
    public static UnreadableException unreadable(String groupResource, List<CachedObject.Unreadable> objects) {
        List<Status.Cause> causes = new ArrayList<>();
        objects.stream().limit(MAX_UNREADABLE_CAUSES).forEach(object -> causes
                .add(new Status.Cause("UnexpectedServerResponse", corruptObject(object), object.key())));
        if (objects.size() > MAX_UNREADABLE_CAUSES) {
            causes.add(new Status.Cause("FieldValueTooMany", "too many errors, the list is truncated", ""));
        }
        int dot = groupResource.indexOf('.');
        return new UnreadableException(new Status(StatusReason.STORE_READ_ERROR.code(), StatusReason.STORE_READ_ERROR,
                "failed to read one or more " + groupResource + " from the storage: "
                        + corruptObject(objects.getFirst())
                        + (objects.size() > 1 ? " (and " + (objects.size() - 1) + " more)" : ""),
                new Status.Details("list", dot < 0 ? "" : groupResource.substring(dot + 1),
                        dot < 0 ? groupResource : groupResource.substring(0, dot), "", causes, 0)));
    }

    /**
     * 410: the next event of a watch concerns an unreadable object. After any other error, some clients would resume
     * before the same event, even after the repair.
     */
    public static Status unreadableEvent(CachedObject.Unreadable object) {
        return Status.of(StatusReason.EXPIRED, "the watch cannot continue, list again: " + corruptObject(object));
    }

    private static String corruptObject(CachedObject.Unreadable object) {
        return "StorageError: corrupt object, Code: 7, Key: " + object.key()
                + ", ResourceVersion: 0, AdditionalErrorMsg: "
                + (object.isDecrypted() ? "object not decodable" : "data from the storage is not transformable")
                + " revision=" + object.resourceVersion() + ": " + object.cause();
    }

    /**
     * Parses a resource version from a request.
     *
     * @return the revision; 0 for the empty string and for {@code 0}
     * @throws StatusException 400 for anything but a decimal number of at most 63 bits
     */
    public static long parseResourceVersion(String text) {
        if (text.isEmpty()) {
            return 0;
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                throw invalidVersion(text);
            }
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw invalidVersion(text);
        }
    }

    private static StatusException invalidVersion(String text) {
        return new StatusException(Status.badRequest(
                "resourceVersion: Invalid value: \"" + text + "\": must be a decimal number"));
    }

    /** 504: the requested resource version is newer than the current one. */
    public static StatusException tooLarge(long requested, long current) {
        String message = "Too large resource version: " + requested + ", current: " + current;
        return new StatusException(new Status(StatusReason.TIMEOUT.code(), StatusReason.TIMEOUT, message,
                new Status.Details("", "", "", "", List.of(
                        new Status.Cause("ResourceVersionTooLarge", "Too large resource version", "")),
                        TOO_LARGE_RETRY_SECONDS)));
    }

    /** 410: the resource version of a watch is too old; {@code oldest} is the oldest one available. */
    public static Status tooOldToWatch(long requested, long oldest) {
        return Status.of(StatusReason.EXPIRED, "too old resource version: " + requested + " (" + oldest + ")");
    }

    /** 410: the exact resource version of a list has been compacted. */
    public static StatusException tooOldToList(long requested) {
        return new StatusException(Status.of(StatusReason.EXPIRED,
                "resource version " + requested + " has been compacted"));
    }

    /**
     * 410: the resource version of a continue token has been compacted.
     *
     * @param start the start key of the next page; the token in the error continues there at the current version
     */
    public static StatusException tooOldToContinue(String start) {
        return new StatusException(new Status(StatusReason.EXPIRED.code(), StatusReason.EXPIRED,
                "the continue token has expired: start a new list, or use the token in this response to continue at the"
                        + " current resource version, which may be inconsistent with earlier pages",
                null, new ContinueToken(ContinueToken.INCONSISTENT, start).encode()));
    }

    /** 429: the watch cache is not initialized yet; {@code retryAfterSeconds} is at least 1. */
    public static StatusException notReady(String groupResource, int retryAfterSeconds) {
        return new StatusException(new Status(StatusReason.TOO_MANY_REQUESTS.code(), StatusReason.TOO_MANY_REQUESTS,
                "the watch cache for " + groupResource + " is not initialized yet",
                retryAfter(retryAfterSeconds)));
    }

    /** 503: the store is unreachable or rejects the request; {@code why} must not contain secrets. */
    public static StatusException unavailable(String reason) {
        return new StatusException(Status.of(StatusReason.SERVICE_UNAVAILABLE, "store unavailable: " + reason));
    }

    /** 507: a storage limit is exceeded, and retries fail until data is deleted. */
    public static StatusException insufficientStorage(String reason) {
        return new StatusException(new Status(INSUFFICIENT_STORAGE, StatusReason.UNKNOWN,
                "insufficient storage: " + reason, null));
    }

    /** 504: the store did not respond to a read in time. */
    public static StatusException timeout(String operation, long afterMillis) {
        return new StatusException(new Status(StatusReason.TIMEOUT.code(), StatusReason.TIMEOUT,
                "store request " + operation + " timed out after " + afterMillis + " ms",
                retryAfter(1)));
    }

    /** Removes Retry-After from the {@link #timeout} of a read for a write request, which may have written before it. */
    public static Status forWriteRequest(Status status) {
        return status.reason() == StatusReason.TIMEOUT && retryAfter(1).equals(status.details())
                ? Status.of(status.reason(), status.message())
                : status;
    }

    /**
     * 500: the outcome of a write is unknown. As in kube-apiserver it has no reason and no Retry-After, which would make
     * clients repeat the write.
     */
    static WriteFailedException unknownOutcome(String message) {
        return new WriteFailedException(
                new Status(StatusReason.INTERNAL_ERROR.code(), StatusReason.UNKNOWN, message, null));
    }

    static Status.Details retryAfter(int seconds) {
        return new Status.Details("", "", "", "", List.of(), Math.max(1, seconds));
    }

    /** Whether a failure is that of {@link #tooLarge}. */
    public static boolean isTooLarge(StatusException failure) {
        Status.Details details = failure.status().details();
        return details != null
                && details.causes().stream().anyMatch(cause -> cause.reason().equals("ResourceVersionTooLarge"));
    }
}
