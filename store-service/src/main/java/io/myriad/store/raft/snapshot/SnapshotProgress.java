package io.myriad.store.raft.snapshot;

import java.util.Locale;

/**
 * The progress of receiving a snapshot.
 *
 * @param expectedBytes the approximate total; 0 if unknown
 * @param loading whether everything was received
 */
public record SnapshotProgress(long receivedBytes, long expectedBytes, boolean loading) {

    private static final double MEBIBYTE = 1 << 20;
    private static final double GIBIBYTE = 1 << 30;

    /** Returns a text such as {@code received 1.2 of 2.6 GiB}. */
    public String text() {
        long total = Math.max(receivedBytes, expectedBytes);
        double scale = total >= GIBIBYTE ? GIBIBYTE : MEBIBYTE;
        String of = loading || expectedBytes == 0 ? "" : String.format(Locale.ROOT, " of %.1f", total / scale);
        return String.format(Locale.ROOT, "%s %.1f%s %s", loading ? "loading" : "received", receivedBytes / scale, of,
                total >= GIBIBYTE ? "GiB" : "MiB");
    }
}
