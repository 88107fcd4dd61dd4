package io.myriad.control.http;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedResult;
import io.myriad.api.batch.BatchedWrite;

/** A write of a {@link BatchingConnection}, from its submission until it completes or is cancelled. Thread-safe. */
final class QueuedWrite implements HttpCall {
    private final HttpRequest request;
    private final HttpReceiver receiver;
    private final Runnable onEnded;
    private final BatchedWrite item;
    private final List<String> sharedFields = new ArrayList<>(4);
    private boolean ended;
    private @Nullable Runnable onCancel;

    /** @param onEnded runs once, when the write completes, fails or is cancelled */
    QueuedWrite(HttpRequest request, HttpReceiver receiver, Runnable onEnded) {
        this.request = request;
        this.receiver = receiver;
        this.onEnded = onEnded;
        String accept = "";
        String contentType = "";
        List<String> fields = request.fields();
        for (int i = 0; i < fields.size(); i += 2) {
            switch (fields.get(i)) {
                case "accept" -> accept = fields.get(i + 1);
                case "content-type" -> contentType = fields.get(i + 1);
                default -> sharedFields.addAll(fields.subList(i, i + 2));
            }
        }
        this.item = new BatchedWrite(request.method(), request.target(), accept, contentType, request.body());
    }

    BatchedWrite item() {
        return item;
    }

    /** Returns the headers that must be equal for all writes of a batch, such as credentials. */
    List<String> sharedFields() {
        return sharedFields;
    }

    synchronized boolean isPending() { return !ended; }

    /** Sets the action that runs if the write is cancelled. It runs at once if the write has already ended. */
    void onCancel(Runnable action) {
        synchronized (this) {
            onCancel = action;
            if (!ended) {
                return;
            }
        }
        action.run();
    }

    @Override
    public void cancel() {
        Runnable action;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            action = onCancel;
        }
        onEnded.run();
        if (action != null) {
            action.run();
        }
    }

    /** Ends the write. Returns false if it had ended before. */
    private boolean finish() {
        synchronized (this) {
            if (ended) {
                return false;
            }
            ended = true;
        }
        onEnded.run();
        return true;
    }

    /**
     * Sends the write as an ordinary request.
     *
     * @param onSupport if not null, the server is asked whether it accepts batches, and this runs if it does
     */
    void sendAlone(ServerConnection connection, @Nullable Runnable onSupport) {
        List<String> fields = new ArrayList<>(request.fields());
        if (onSupport != null) {
            fields.addAll(List.of(Batch.SUPPORT_HEADER, Batch.VERSION));
        }
        HttpCall call = connection.send(new HttpRequest(request.method(), request.target(), fields, request.body()),
                new HttpReceiver() {
                    @Override
                    public void head(int status, Function<String, @Nullable String> headers) {
                        if (onSupport != null && Batch.VERSION.equals(headers.apply(Batch.SUPPORT_HEADER))) {
                            onSupport.run();
                        }
                        receiver.head(status, headers);
                    }

                    @Override
                    public void piece(byte[] data) {
                        receiver.piece(data);
                    }

                    @Override
                    public void end() {
                        if (finish()) {
                            receiver.end();
                        }
                    }

                    @Override
                    public void failed(IOException why) {
                        fail(why);
                    }
                });
        onCancel(call::cancel);
    }

    /** Passes the result from a batch to the receiver, unless the write has ended. */
    void complete(BatchedResult result) {
        if (finish()) {
            receiver.head(result.status(), name -> switch (name) {
                case "content-type" -> result.contentType();
                case "retry-after" -> result.retryAfter().isEmpty() ? null : result.retryAfter();
                default -> null;
            });
            receiver.piece(result.body());
            receiver.end();
        }
    }

    /** Fails the write, unless it has ended. */
    void fail(IOException why) {
        if (finish()) {
            receiver.failed(why);
        }
    }
}
