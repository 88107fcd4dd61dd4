package io.myriad.apiserver.http.call;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.atomic.AtomicBoolean;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.apiserver.audit.AuditRecord;
import io.myriad.apiserver.http.stream.ResponseStream;

/** Records the response to an audited request. */
public final class AuditedResponse {
    /**
     * The maximum size of a streamed response to buffer for auditing; larger ones are recorded without their object.
     */
    private static final int MAX_BUFFERED_BYTES = 16 << 20;

    private final AuditRecord record;
    private final HttpCall call;
    private final RequestAuditor auditor;
    private final boolean watch;

    AuditedResponse(AuditRecord record, HttpCall call, RequestAuditor auditor, boolean watch) {
        this.record = record;
        this.call = call;
        this.auditor = auditor;
        this.watch = watch;
    }

    public AuditRecord record() {
        return record;
    }

    /** Returns how much of a streamed response of this size is buffered for the audit log. */
    public long bufferedBytes(long size) {
        return record.wantsResponse() ? Math.min(size, MAX_BUFFERED_BYTES) : 0;
    }

    /** Records a buffered response. */
    void whole(int code, byte[] body) {
        boolean mayBeStatus = code >= 400 || call.method().equals("DELETE");
        JsonNode tree = mayBeStatus ? tree(body) : record.wantsResponse() ? recorded(body) : null;
        boolean status = tree != null && tree.path("kind").asString("").equals("Status");
        if (record.wantsResponse()) {
            record.responseObject(tree);
        }
        record.complete(code, status ? tree : null);
    }

    /** Returns a response for the audit event. It is not decoded if its JSON can be copied. */
    private @Nullable JsonNode recorded(byte[] body) {
        JsonNode verbatim = record.keepsBodies() && header("Content-Encoding").isEmpty()
                ? auditor.verbatim(body, header("Content-Type"))
                : null;
        return verbatim == null ? tree(body) : verbatim;
    }

    private @Nullable JsonNode tree(byte[] body) {
        return auditor.tree(body, header("Content-Type"), header("Content-Encoding"));
    }

    private String header(String name) {
        String value = call.responseHeaders().get(name);
        return value == null ? "" : value;
    }

    /** Completes the audit record when the handler returns, except for a watch, which outlives its handler. */
    public void handled() {
        if (!watch) {
            record.complete(call.responseStarted() ? call.status() : 200, null);
        }
    }

    /** Wraps a response stream, so that the audit record is completed when the stream ends. */
    ResponseStream stream(int code, ResponseStream stream) {
        if (watch) {
            record.started(code);
        }
        return new Stream(code, stream);
    }

    private final class Stream implements ResponseStream {
        private final int code;
        private final ResponseStream stream;
        private final AtomicBoolean ended = new AtomicBoolean();
        private @Nullable ByteArrayOutputStream gathered = record.wantsResponse() && !watch
                ? new ByteArrayOutputStream()
                : null;

        Stream(int code, ResponseStream stream) {
            this.code = code;
            this.stream = stream;
        }

        private void gather(ByteBuf data) {
            ByteArrayOutputStream so = gathered;
            if (so == null) {
                return;
            }
            if (so.size() + data.readableBytes() > MAX_BUFFERED_BYTES) {
                gathered = null;
                return;
            }
            byte[] piece = new byte[data.readableBytes()];
            data.getBytes(data.readerIndex(), piece);
            so.writeBytes(piece);
        }

        private void ended() {
            if (ended.compareAndSet(false, true)) {
                if (gathered != null) {
                    record.responseObject(recorded(gathered.toByteArray()));
                }
                record.complete(code, null);
            }
        }

        @Override
        public EventLoop loop() {
            return stream.loop();
        }

        @Override
        public boolean writable() {
            return stream.writable();
        }

        @Override
        public boolean closed() {
            return stream.closed();
        }

        @Override
        public boolean preservesMessageBoundaries() {
            return stream.preservesMessageBoundaries();
        }

        @Override
        public void write(ByteBuf data) {
            gather(data);
            stream.write(data);
        }

        @Override
        public void write(ByteBuf data, Runnable sent) {
            gather(data);
            stream.write(data, sent);
        }

        @Override
        public Runnable closeIfUnread(Runnable sent) {
            return stream.closeIfUnread(sent);
        }

        @Override
        public ByteBuf copy(ByteArraySink gathered) {
            return stream.copy(gathered);
        }

        @Override
        public void flush() {
            stream.flush();
        }

        @Override
        public void end() {
            stream.end();
            ended();
        }

        @Override
        public void abort() {
            stream.abort();
            ended();
        }

        @Override
        public Object connection() {
            return stream.connection();
        }

        @Override
        public void onWritable(Runnable action) {
            stream.onWritable(action);
        }

        @Override
        public void onClosed(Runnable action) {
            stream.onClosed(() -> {
                action.run();
                ended();
            });
        }
    }
}
