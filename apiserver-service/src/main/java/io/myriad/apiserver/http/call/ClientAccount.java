package io.myriad.apiserver.http.call;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;

/** Counts the work that the server does for a client. Thread-safe. */
public final class ClientAccount {
    /** The counted quantities. */
    public enum Cost {
        REQUESTS,
        /** The bytes of request bodies, response bodies and watch events. */
        BYTES,
        /** The objects that lists have examined, whether or not they matched. */
        SCANNED,
        /** The requests that were answered with 429. */
        REJECTED,
        /** The watches that are open. */
        WATCHES
    }

    private final Map<Cost, LongAdder> amounts = new EnumMap<>(Cost.class);
    private final @Nullable ClientAccount parent;

    /** Creates an account whose costs also count for the parent, if there is one. */
    public ClientAccount(@Nullable ClientAccount parent) {
        this.parent = parent;
        for (Cost cost : Cost.values()) {
            amounts.put(cost, new LongAdder());
        }
    }

    public void add(Cost cost, long amount) {
        Objects.requireNonNull(amounts.get(cost)).add(amount);
        if (parent != null) {
            parent.add(cost, amount);
        }
    }

    public long amount(Cost cost) {
        return Objects.requireNonNull(amounts.get(cost)).sum();
    }
}
