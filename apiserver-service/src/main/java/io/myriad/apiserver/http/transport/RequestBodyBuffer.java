package io.myriad.apiserver.http.transport;

import java.util.Arrays;

import io.netty.buffer.ByteBuf;

import io.myriad.apiserver.http.overload.BodyBudget;

/**
 * The body of a request while it is being received. Memory grows with the data received, not with the announced
 * length, and is accounted to the user. Short bodies are read before authentication, longer ones after it. Confined
 * to one event loop.
 */
final class RequestBodyBuffer {
    /** The initial buffer size, which is also the limit for a request that has not been authenticated yet. */
    static final int FIRST_BYTES = 16 << 10;

    private static final byte[] NO_BYTES = new byte[0];

    private final BodyBudget budget;
    private String caller = BodyBudget.UNKNOWN;
    private byte[] bytes = NO_BYTES;
    private int length;
    private long announced;

    RequestBodyBuffer(BodyBudget budget) {
        this.budget = budget;
    }

    /** Resets the buffer for a new request. */
    void begin(long announcedLength) {
        drop();
        announced = announcedLength;
        caller = BodyBudget.UNKNOWN;
    }

    int length() {
        return length;
    }

    boolean isOfUnknown() { return caller.equals(BodyBudget.UNKNOWN); }

    /** Grows the buffer for received data. Returns false if that exceeds the user's budget. */
    boolean makeRoom(int more) {
        int needed = length + more;
        if (needed <= bytes.length) {
            return true;
        }
        if (isOfUnknown() && needed > FIRST_BYTES) {
            return false;
        }
        int larger = Math.max(needed, Math.max(2 * bytes.length, FIRST_BYTES));
        if (announced >= needed && larger > announced) {
            larger = (int) announced;
        }
        if (!budget.reserve(caller, larger - bytes.length)) {
            return false;
        }
        bytes = Arrays.copyOf(bytes, larger);
        return true;
    }

    /** Charges the buffer to an authenticated user. Returns false if that exceeds the user's budget. */
    boolean belongsTo(String name) {
        budget.release(caller, bytes.length);
        caller = name;
        if (budget.reserve(caller, bytes.length)) {
            return true;
        }
        bytes = NO_BYTES;
        length = 0;
        return false;
    }

    void add(ByteBuf content) {
        int more = content.readableBytes();
        content.readBytes(bytes, length, more);
        length += more;
    }

    /** Returns the complete body and releases its reservation. */
    byte[] end() {
        byte[] whole = length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
        drop();
        return whole;
    }

    void drop() {
        budget.release(caller, bytes.length);
        bytes = NO_BYTES;
        length = 0;
    }
}
