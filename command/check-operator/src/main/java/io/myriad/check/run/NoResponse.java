package io.myriad.check.run;

/** A run has ended early, because one of the check's own requests to the cluster got no response. */
public final class NoResponse extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NoResponse(RuntimeException cause) {
        super(cause.getMessage(), cause);
    }
}
