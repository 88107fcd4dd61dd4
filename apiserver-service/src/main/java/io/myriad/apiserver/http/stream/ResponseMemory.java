package io.myriad.apiserver.http.stream;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;

/** Charges the response to one request to its user's part of the {@link ResponseBudget}. */
public final class ResponseMemory {

    /** For in-process clients, and for the short responses to requests without a user. */
    public static final ResponseMemory UNLIMITED = new ResponseMemory(null, "", () -> {}, () -> false);

    /** Responses up to this size do not wait for room. */
    private static final int SMALL_BYTES = 64 << 10;
    /** The longest wait for room of a request that has no deadline. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private final @Nullable ResponseBudget budget;
    private final String user;
    private final Runnable onWait;
    private final BooleanSupplier abandoned;
    /** Accessed only by the request's thread. */
    private ResponseBudget.@Nullable Hold reservation;

    /**
     * @param onWait releases what a request that waits for its client must not withhold from other users
     * @param abandoned whether the client has disconnected
     */
    public ResponseMemory(@Nullable ResponseBudget budget, String user, Runnable onWait, BooleanSupplier abandoned) {
        this.budget = budget;
        this.user = user;
        this.onWait = onWait;
        this.abandoned = abandoned;
    }

    /** Whether the user has read enough of its responses to start a request. */
    public boolean admits() {
        return budget == null || budget.admits(user);
    }

    /** Waits until the user may start a request. Returns false if the request must be rejected. */
    public boolean awaitAdmission(Duration timeout) {
        return budget == null || budget.awaitAdmission(user, timeout);
    }

    /**
     * Reserves memory for the whole response, preferably before it is encoded. The first call waits for room, unless
     * the response is small; later ones correct its estimate.
     *
     * @throws StatusException 504 if the user has no room in time, or nobody would read a large response
     */
    public void reserve(long bytes) {
        if (reservation != null) {
            reservation.resize(bytes);
        } else if (budget != null) {
            reservation = bytes <= SMALL_BYTES ? budget.take(user, bytes) : await(budget, bytes);
        }
    }

    /** Like {@link #reserve} for an estimate, which is ignored if it is small. */
    public void expect(long bytes) {
        if (bytes > SMALL_BYTES) {
            reserve(bytes);
        }
    }

    /** Returns the action that releases the reservation, or null if there is none. */
    public @Nullable Runnable releaser() {
        return reservation == null ? null : reservation::release;
    }

    /**
     * Waits for room for a chunk of a stream, unless the whole response has a reservation.
     *
     * @return releases the chunk's memory
     * @throws ChunkedBody.ClientGoneException if the user has no room in time
     */
    Runnable awaitChunk(int bytes) {
        if (budget == null || reservation != null) {
            return () -> {};
        }
        ResponseBudget.Hold hold = budget.await(user, bytes, MAX_WAIT, onWait);
        if (hold == null) {
            throw new ChunkedBody.ClientGoneException("the user's other responses are unread");
        }
        return hold::release;
    }

    private ResponseBudget.Hold await(ResponseBudget from, long bytes) {
        ResponseBudget.Hold hold = from.await(user, bytes, MAX_WAIT, onWait);
        if (hold != null) {
            if (!abandoned.getAsBoolean()) {
                return hold;
            }
            hold.release();
        }
        throw new StatusException(
                Status.of(StatusReason.TIMEOUT, "Timeout: request did not complete within the allotted timeout"));
    }

    /** Whether a watch may write. If not, {@code onRoom} runs once it may; it must not block. Thread-safe. */
    public boolean hasRoom(Runnable onRoom) {
        return budget == null || budget.hasRoom(user, onRoom);
    }

    /** Charges a write of a watch without waiting, and returns the action that releases it. Thread-safe. */
    public Runnable take(int bytes) {
        return budget == null ? () -> {} : budget.take(user, bytes)::release;
    }

    /** Reports that the request waits for a slow client. */
    void waitsForClient() {
        onWait.run();
    }
}
