package io.myriad.store.server.watch;

import java.util.Map;

import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.codec.MalformedException;
import io.myriad.store.api.WatchCreateRequest;
import io.myriad.store.api.WatchGrpc;
import io.myriad.store.api.WatchRequest;
import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.mvcc.WatchAgent;
import io.myriad.store.mvcc.Watcher;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.auth.Tokens;
import io.myriad.store.server.member.GrpcMetrics;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Identities;
import io.myriad.store.server.rpc.Methods;
import io.myriad.store.server.rpc.Statuses;
import io.myriad.store.state.auth.AuthRules;
import io.myriad.store.state.auth.AuthState;
import io.myriad.store.wire.WireMessage;

/** Implements {@code etcdserverpb.Watch}. */
public final class WatchService {

    /**
     * Maximum number of bytes queued per stream. Beyond it, the stream's watchers become unsynced and later catch up
     * from the history.
     */
    static final int STREAM_BUFFER_BYTES = 1 << 20;

    private static final byte[] SMALLEST_KEY = {0};
    private static final Logger log = LoggerFactory.getLogger(WatchService.class);

    private final StoreMember member;
    private final Tokens tokens;

    public WatchService(StoreMember member, Tokens tokens) {
        this.member = member;
        this.tokens = tokens;
    }

    public ServerServiceDefinition definition() {
        return Methods.service(WatchGrpc.getServiceDescriptor(), Map.of("Watch", Methods.streaming(this::watch)));
    }

    private StreamObserver<byte[]> watch(ServerCallStreamObserver<WireMessage> responses) {
        Identities.Identity identity = Identities.current();
        responses.setOnReadyThreshold(STREAM_BUFFER_BYTES);
        WatchAgent.Stream stream = member.watches().open(new WatchResponses(member, responses));
        responses.setOnReadyHandler(stream::ready);
        responses.setOnCancelHandler(stream::close);
        return new StreamObserver<>() {
            @Override
            public void onNext(byte[] request) {
                try {
                    handle(Methods.parse(WatchRequest.parser(), request), stream, identity);
                } catch (MalformedException e) {
                    stream.close();
                    responses.onError(Statuses.invalid(String.valueOf(e.getMessage())));
                }
            }

            @Override
            public void onError(Throwable error) {
                if (Status.fromThrowable(error).getCode() != Status.Code.CANCELLED) {
                    log.debug("A watch stream ended: {}", error.toString());
                }
                stream.close();
            }

            @Override
            public void onCompleted() {
                // The client has half-closed the stream. As in etcd, its watchers continue until it cancels the call.
            }
        };
    }

    private void handle(WatchRequest request, WatchAgent.Stream stream, Identities.Identity identity) {
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest(), stream, identity);
            case CANCEL_REQUEST -> stream.cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> stream.requestProgress();
            case REQUESTUNION_NOT_SET -> log.info("Ignoring empty watch request");
        }
    }

    private void create(WatchCreateRequest request, WatchAgent.Stream stream, Identities.Identity identity) {
        byte[] key = request.getKey().isEmpty() ? SMALLEST_KEY : request.getKey().toByteArray();
        KeyRange keys = KeyRange.ofRequest(key, request.getRangeEnd().toByteArray());
        AuthState auth = member.machine().auth();
        StoreError denied = identity.error() != null
                ? identity.error()
                : AuthRules.checkRead(auth, identity.at(auth, tokens), keys);
        if (denied != null) {
            stream.refuse("rpc error: code = " + GrpcMetrics.goName(Statuses.of(denied).getStatus().getCode())
                    + " desc = " + denied.text());
            return;
        }
        boolean withoutPuts = request.getFiltersList().contains(WatchCreateRequest.FilterType.NOPUT);
        boolean withoutDeletes = request.getFiltersList().contains(WatchCreateRequest.FilterType.NODELETE);
        stream.create(request.getWatchId(), new Watcher.Spec(
                keys, request.getStartRevision(),
                request.getProgressNotify(), withoutPuts, withoutDeletes, request.getPrevKv(), request.getFragment()));
    }
}
