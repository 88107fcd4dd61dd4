package io.myriad.store.operation;

/**
 * The type of a replicated operation. The number is written to the log and never changes its meaning. The payload is
 * the request as defined in {@code rpc.proto}, unless noted otherwise.
 */
public enum Command {
    PUT(1),
    DELETE_RANGE(2),
    TXN(3),
    COMPACT(4),
    /** Grants a lease. The proposer fills in the lease ID. */
    LEASE_GRANT(5),
    LEASE_REVOKE(6),
    /**
     * A leader revokes an expired lease: a LeaseRevokeRequest with the leader's term in field 2. Valid only in that
     * term.
     */
    LEASE_EXPIRE(7),
    /** A member publishes its client URLs: a {@code Member} with ID and client URLs. */
    MEMBER_PUBLISH(8),
    /** A client activates or deactivates an alarm: an AlarmRequest. */
    ALARM(9),
    /** A member activates or deactivates its own alarm: an AlarmRequest. Not subject to authentication. */
    MEMBER_ALARM(10),
    /** Another command together with the user who proposed it: an {@link Authorized}. */
    AUTHORIZED(11),
    /** Enables authentication. The payload is the secret for signing simple tokens. */
    AUTH_ENABLE(12),
    AUTH_DISABLE(13),
    /** Adds a user. The request contains the password hash instead of the password. */
    USER_ADD(14),
    USER_DELETE(15),
    USER_CHANGE_PASSWORD(16),
    USER_GRANT_ROLE(17),
    USER_REVOKE_ROLE(18),
    ROLE_ADD(19),
    ROLE_DELETE(20),
    ROLE_GRANT_PERMISSION(21),
    ROLE_REVOKE_PERMISSION(22),
    /** The first leader sets the initial members: a MemberListResponse. Has no effect if they are already set. */
    MEMBERS_INITIAL(23),
    /** Adds a member. The payload is the maximum number of learners (4 bytes), then the {@code Member}. */
    MEMBER_ADD(24),
    MEMBER_REMOVE(25),
    MEMBER_UPDATE(26),
    MEMBER_PROMOTE(27),
    /**
     * A leader checkpoints the remaining times of leases: a {@link LeaseCheckpoint}, valid only in the leader's term.
     */
    LEASE_CHECKPOINT(28),
    /**
     * Removes all other members ({@code --force-new-cluster}). The payload is the {@code Member} that stays, used if it
     * is not in the list.
     */
    FORCE_NEW_CLUSTER(29);

    private static final Command[] BY_NUMBER = new Command[values().length + 1];

    static {
        for (Command command : values()) {
            BY_NUMBER[command.number] = command;
        }
    }

    private final byte number;

    Command(int number) {
        this.number = (byte) number;
    }

    public byte number() {
        return number;
    }

    /** The command of a number in the log. An unknown number is an error, because the operation cannot be skipped. */
    public static Command of(byte number) {
        if (number < 1 || number >= BY_NUMBER.length) {
            throw new IllegalStateException("unknown operation " + number + " in the log: written by a newer version");
        }
        return BY_NUMBER[number];
    }
}
