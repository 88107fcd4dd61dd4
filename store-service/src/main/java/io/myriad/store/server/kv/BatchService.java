package io.myriad.store.server.kv;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Metadata;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.StatusException;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.batch.BatchGrpc;
import io.myriad.store.api.batch.TxnResult;
import io.myriad.store.api.batch.TxnsRequest;
import io.myriad.store.api.batch.TxnsResponse;
import io.myriad.store.server.rpc.Methods;
import io.myriad.store.server.rpc.Responder;
import io.myriad.store.server.rpc.Statuses;
import io.myriad.store.wire.WireMessage;

/** Implements {@code myriadpb.Batch}. Each transaction is checked, authorized and counted as a call of {@code KV/Txn}. */
public final class BatchService {
    static final int MAX_TXNS = 64;

    private final KvService kv;
    private final ServerStreamTracer.Factory tracers;

    /** @param tracers creates a tracer that counts and times one call */
    public BatchService(KvService kv, ServerStreamTracer.Factory tracers) {
        this.kv = kv;
        this.tracers = tracers;
    }

    public ServerServiceDefinition definition() {
        return Methods.service(BatchGrpc.getServiceDescriptor(), Map.of("Txns", Methods.unary(this::txns)));
    }

    private void txns(byte[] request, Responder responder) {
        List<ByteString> requests = Methods.parse(TxnsRequest.parser(), request).getRequestsList();
        if (requests.isEmpty() || requests.size() > MAX_TXNS) {
            responder.fail(Statuses.invalid("a batch must have 1 to " + MAX_TXNS + " transactions"));
            return;
        }
        TxnResult[] results = new TxnResult[requests.size()];
        AtomicInteger running = new AtomicInteger(results.length);
        Metadata headers = new Metadata();
        for (int i = 0; i < results.length; i++) {
            int index = i;
            ServerStreamTracer tracer = tracers.newServerStreamTracer(KVGrpc.getTxnMethod().getFullMethodName(),
                    headers);
            Methods.call(kv::blindWrite, requests.get(i).toByteArray(), responder.forPart(new Responder.Output() {
                @Override
                public void respond(WireMessage message) {
                    complete(Status.OK, TxnResult.newBuilder()
                            .setResponse(UnsafeByteOperations.unsafeWrap(message.toByteArray())));
                }

                @Override
                public void fail(StatusException failure) {
                    Status status = failure.getStatus();
                    complete(status, TxnResult.newBuilder().setCode(status.getCode().value())
                            .setMessage(String.valueOf(status.getDescription())));
                }

                private void complete(Status status, TxnResult.Builder result) {
                    tracer.streamClosed(status);
                    results[index] = result.build();
                    if (running.decrementAndGet() == 0) {
                        responder.answer(TxnsResponse.newBuilder().addAllResults(List.of(results)).build());
                    }
                }
            }));
        }
    }
}
