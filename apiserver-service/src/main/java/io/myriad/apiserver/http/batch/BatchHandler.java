package io.myriad.apiserver.http.batch;

import java.util.List;
import java.util.concurrent.Executor;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedWrite;
import io.myriad.api.codec.MalformedException;
import io.myriad.apiserver.http.call.CallHandler;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.QueryParameters;

/**
 * Splits a batch into its writes. Each runs concurrently as a request of its own through the whole filter chain:
 * authentication, auditing, flow control, authorization and admission. All other requests are passed on unchanged.
 */
public final class BatchHandler implements CallHandler {
    private final CallHandler chain;
    private final Executor threads;
    private final DistributionSummary sizes;

    /** @param threads runs each write on a thread that may block */
    public BatchHandler(CallHandler chain, Executor threads, MeterRegistry registry) {
        this.sizes = registry.summary("myriad_batch_writes");
        this.chain = chain;
        this.threads = threads;
    }

    @Override
    public boolean accepts(Channel connection) {
        return chain.accepts(connection);
    }

    @Override
    public String caller(HttpCall head) {
        return chain.caller(head);
    }

    @Override
    public void reject(HttpCall call, Status status) {
        chain.reject(call, status);
    }

    @Override
    public void handle(HttpCall call) {
        if (call.path().equals(Batch.PATH) && call.method().equals("POST")
                && call.header("Content-Type").equals(Batch.MEDIA_TYPE)) {
            serve(call);
            return;
        }
        if (call.header(Batch.SUPPORT_HEADER).equals(Batch.VERSION)) {
            call.responseHeaders().set(Batch.SUPPORT_HEADER, Batch.VERSION);
        }
        chain.handle(call);
    }

    private void serve(HttpCall batch) {
        List<BatchedWrite> writes;
        try {
            chain.caller(batch);
            writes = BatchedWrite.decode(batch.body());
        } catch (StatusException unauthenticated) {
            chain.handle(batch); // which audits and counts the rejection
            return;
        } catch (MalformedException e) {
            chain.reject(batch, Status.badRequest("invalid batch: " + e.getMessage()));
            return;
        }
        sizes.record(writes.size());
        BatchResponse response = new BatchResponse(batch, writes.size());
        for (int i = 0; i < writes.size(); i++) {
            BatchedWrite write = writes.get(i);
            HttpCall item = new HttpCall(write.method(), write.path(), write.path(), QueryParameters.NONE,
                    headers(batch, write), write.body(), batch.peerCertificates(), response.writer(i));
            threads.execute(() -> {
                try {
                    chain.handle(item);
                } finally {
                    if (!item.responseStarted()) {
                        item.respond(500, new byte[0]);
                    }
                    response.handled();
                }
            });
        }
        response.send();
    }

    private static HttpHeaders headers(HttpCall batch, BatchedWrite write) {
        return batch.headers().copy().remove(HttpHeaderNames.ACCEPT_ENCODING).remove(HttpHeaderNames.CONTENT_LENGTH)
                .set(HttpHeaderNames.ACCEPT, write.accept()).set(HttpHeaderNames.CONTENT_TYPE, write.contentType());
    }
}
