package io.myriad.control.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;

import org.jspecify.annotations.Nullable;

import io.myriad.control.http.HttpReceiver;

/** Buffers a complete HTTP response. */
class BufferingReceiver implements HttpReceiver {
    /** Maximum body size, twice that of a list of 200,000 pods. */
    private static final int BODY_BYTES_MAX = 1 << 30;

    final CompletableFuture<RawResponse> answer = new CompletableFuture<>();
    private final List<byte[]> pieces = new ArrayList<>(1);
    private final int maxBytes;
    private int bytes;
    private int status;
    private String contentType = "";
    private long retryAfterSeconds = -1;
    private String location = "";
    private boolean gzip;

    BufferingReceiver() {
        this(BODY_BYTES_MAX);
    }

    BufferingReceiver(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public void head(int newStatus, Function<String, @Nullable String> fields) {
        status = newStatus;
        String type = fields.apply("content-type");
        contentType = type == null ? "" : type;
        retryAfterSeconds = seconds(fields.apply("retry-after"));
        location = status / 100 == 3 ? Objects.toString(fields.apply("location"), "") : "";
        gzip = "gzip".equalsIgnoreCase(fields.apply("content-encoding"));
    }

    private static long seconds(@Nullable String text) {
        try {
            return text == null ? -1 : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return -1; // an HTTP date, which API servers do not send
        }
    }

    @Override
    public void piece(byte[] data) {
        if (data.length > maxBytes - bytes) {
            answer.completeExceptionally(
                    new TransportException("response exceeds " + maxBytes + " bytes", true, null));
            return;
        }
        pieces.add(data);
        bytes += data.length;
    }

    @Override
    public void end() {
        try {
            answer.complete(new RawResponse(status, contentType, retryAfterSeconds, location,
                    gzip && bytes > 0 ? decompress(body()) : body()));
        } catch (IOException e) {
            failed(new IOException("invalid gzip response: " + e.getMessage(), e));
        }
    }

    private byte[] decompress(byte[] body) throws IOException {
        try (InputStream input = new GZIPInputStream(new ByteArrayInputStream(body))) {
            byte[] plain = input.readNBytes(maxBytes);
            if (input.read() >= 0) {
                throw new IOException("over " + maxBytes + " bytes");
            }
            return plain;
        }
    }

    private byte[] body() {
        if (pieces.size() == 1) {
            return pieces.getFirst();
        }
        byte[] whole = new byte[bytes];
        int at = 0;
        for (byte[] piece : pieces) {
            System.arraycopy(piece, 0, whole, at, piece.length);
            at += piece.length;
        }
        return whole;
    }

    @Override
    public void failed(IOException why) {
        answer.completeExceptionally(why);
    }
}
