package io.myriad.control.client;

import java.net.HttpURLConnection;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/** Counts and discards the body of a successful response. The body of an error is kept, since it holds the Status. */
final class DiscardingReceiver extends BufferingReceiver {
    private final AtomicLong discardedBytes;
    private boolean successful;

    DiscardingReceiver(AtomicLong discardedBytes) {
        this.discardedBytes = discardedBytes;
    }

    @Override
    public void head(int status, Function<String, @Nullable String> fields) {
        super.head(status, fields);
        successful = status == HttpURLConnection.HTTP_OK;
        discardedBytes.set(0); // An earlier attempt may have received part of the body.
    }

    @Override
    public long neededBytes(int status, Function<String, @Nullable String> fields) {
        return status == HttpURLConnection.HTTP_OK ? 0 : Long.MAX_VALUE;
    }

    @Override
    public void discarded(long bytes) {
        discardedBytes.set(bytes);
    }

    @Override
    public void piece(byte[] data) {
        if (successful) {
            discardedBytes.addAndGet(data.length);
        } else {
            super.piece(data);
        }
    }
}
