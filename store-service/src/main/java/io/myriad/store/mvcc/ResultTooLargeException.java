package io.myriad.store.mvcc;

/** Thrown when the evicted values that a result needs exceed the memory limit for one result. */
public final class ResultTooLargeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ResultTooLargeException(long bytes, long limit) {
        super(bytes + " bytes of values are not in memory, " + limit + " may be read at once", null, false, false);
    }
}
