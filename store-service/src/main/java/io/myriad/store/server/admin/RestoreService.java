package io.myriad.store.server.admin;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Semaphore;

import com.google.protobuf.Parser;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.files.FileErrors;
import io.myriad.store.api.restore.PrepareRequest;
import io.myriad.store.api.restore.RestoreGrpc;
import io.myriad.store.api.restore.RestoreRequest;
import io.myriad.store.api.restore.RestoreResponse;
import io.myriad.store.api.restore.UploadRequest;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Methods;
import io.myriad.store.server.rpc.Responder;
import io.myriad.store.server.rpc.Statuses;

/** Implements {@code myriadpb.Restore}. While authentication is enabled, it requires the role {@code root}. */
public final class RestoreService {
    private static final Logger log = LoggerFactory.getLogger(RestoreService.class);
    /** A client makes one call at a time, and may abort while a cancelled one is still running. */
    private static final int MAX_CALLS = 4;

    private final StoreMember member;
    private final Steps steps;
    private final Semaphore slots = new Semaphore(MAX_CALLS);

    /** The steps of a restore. They block, and the message of an exception is returned to the client. */
    public interface Steps {
        void upload(UploadRequest request) throws IOException;

        void prepare(PrepareRequest request) throws IOException;

        void commit(RestoreRequest request) throws IOException;

        void abort(RestoreRequest request) throws IOException;

        /** Restarts the member; called after the response to a commit has been sent. */
        void restart();
    }

    private interface Step<Q> {
        void run(Q request) throws IOException;
    }

    public RestoreService(StoreMember member, Steps steps) {
        this.member = member;
        this.steps = steps;
    }

    public ServerServiceDefinition definition() {
        return Methods.service(RestoreGrpc.getServiceDescriptor(), Map.of(
                "Upload", blocking(UploadRequest.parser(), steps::upload, () -> {}),
                "Prepare", blocking(PrepareRequest.parser(), steps::prepare, () -> {}),
                "Commit", blocking(RestoreRequest.parser(), steps::commit, steps::restart),
                "Abort", blocking(RestoreRequest.parser(), steps::abort, () -> {})));
    }

    private <Q> Methods.Handler blocking(Parser<Q> parser, Step<Q> step, Runnable afterSuccess) {
        return Methods.unary((bytes, responder) -> {
            Q request = Methods.parse(parser, bytes);
            StoreError denied = member.machine().auth().checkRoot(responder.caller());
            if (denied != null) {
                responder.fail(denied);
            } else if (!slots.tryAcquire()) {
                responder.fail(StoreError.TOO_MANY_REQUESTS);
            } else {
                Thread.ofPlatform().name("store-restore").daemon().start(() -> {
                    if (run(step, request, responder)) {
                        afterSuccess.run();
                    }
                });
            }
        });
    }

    private <Q> boolean run(Step<Q> step, Q request, Responder responder) {
        try {
            step.run(request);
        } catch (IOException e) {
            responder.fail(Status.FAILED_PRECONDITION.withDescription(FileErrors.describe(e)).asException());
            return false;
        } catch (RuntimeException e) {
            log.error("Restore failed", e);
            responder.fail(Statuses.internal());
            return false;
        } finally {
            slots.release();
        }
        responder.answer(RestoreResponse.getDefaultInstance());
        return true;
    }
}
