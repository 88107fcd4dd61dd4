package io.myriad.scheduler.device;

/** Thrown if device allocation fails because a claim, class or pool is invalid, or on a timeout. */
public final class AllocationException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean onNode;

    AllocationException(String message) {
        this(message, false);
    }

    AllocationException(String message, boolean onNode) {
        super(message, null, false, false);
        this.onNode = onNode;
    }

    /** Whether the failure applies only to the evaluated node. */
    public boolean isOnNode() { return onNode; }
}
