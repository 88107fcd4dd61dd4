package io.myriad.apiserver.http.transport;

import org.jspecify.annotations.Nullable;

/**
 * Limits the number of connections, with a reserve for administrators, components and nodes. The user of a connection is
 * known only from its first request, so the reserve admits everybody until then. Thread-safe.
 */
final class ConnectionSlots {
    private enum Kind {
        ORDINARY,
        /** In the reserve, without an essential user so far. */
        PROVISIONAL,
        ESSENTIAL,
        CLOSED
    }

    /** The place of one connection. */
    final class Slot {
        private volatile Kind kind;

        private Slot(Kind kind) {
            this.kind = kind;
        }

        /** Records a request of a user. Returns false if the connection is not for that user. */
        boolean claim(boolean essential) {
            if (essential && kind != Kind.ESSENTIAL) {
                become(Kind.ESSENTIAL);
            }
            return !isProvisional();
        }

        boolean isProvisional() { return kind == Kind.PROVISIONAL; }

        boolean isEssential() { return kind == Kind.ESSENTIAL; }

        void close() {
            become(Kind.CLOSED);
        }

        private void become(Kind next) {
            synchronized (ConnectionSlots.this) {
                if (kind != Kind.CLOSED) {
                    ordinary -= kind == Kind.ORDINARY ? 1 : 0;
                    open -= next == Kind.CLOSED ? 1 : 0;
                    kind = next;
                }
            }
        }
    }

    private final int maxOrdinary;
    private final int maxOpen;
    private int ordinary;
    private int open;

    ConnectionSlots(int maxOrdinary, int reserve) {
        this.maxOrdinary = maxOrdinary;
        this.maxOpen = maxOrdinary + reserve;
    }

    /** Returns the slot for a new connection, or null if there is none. */
    synchronized @Nullable Slot take() {
        if (open >= maxOpen) {
            return null;
        }
        open++;
        if (ordinary >= maxOrdinary) {
            return new Slot(Kind.PROVISIONAL);
        }
        ordinary++;
        return new Slot(Kind.ORDINARY);
    }

    synchronized int open() {
        return open;
    }
}
