package io.myriad.store.server.admin;

import java.io.IOException;
import java.util.concurrent.Semaphore;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.files.FileErrors;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Methods;
import io.myriad.store.server.rpc.Responder;
import io.myriad.store.server.rpc.Statuses;

/** Runs the blocking calls of one service, each on its own thread. With authentication, they require {@code root}. */
final class BlockingAdminCalls {

    private static final Logger log = LoggerFactory.getLogger(BlockingAdminCalls.class);
    /** A client makes one call at a time, and may make the next while a cancelled one is still running. */
    private static final int MAX_CALLS = 4;

    /** A call. The message of an exception is returned to the client. */
    interface Call<Q> {
        MessageLite run(Q request) throws IOException;
    }

    private final StoreMember member;
    private final String service;
    private final Semaphore slots = new Semaphore(MAX_CALLS);

    BlockingAdminCalls(StoreMember member, String service) {
        this.member = member;
        this.service = service;
    }

    /** @param afterSuccess runs when the response has been sent */
    <Q> Methods.Handler handler(Parser<Q> parser, Call<Q> call, Runnable afterSuccess) {
        return Methods.unary((bytes, responder) -> {
            Q request = Methods.parse(parser, bytes);
            StoreError denied = member.machine().auth().checkRoot(responder.caller());
            if (denied != null) {
                responder.fail(denied);
            } else if (!slots.tryAcquire()) {
                responder.fail(StoreError.TOO_MANY_REQUESTS);
            } else {
                Thread.ofPlatform().name("store-" + service).daemon().start(() -> {
                    if (run(call, request, responder)) {
                        afterSuccess.run();
                    }
                });
            }
        });
    }

    private <Q> boolean run(Call<Q> call, Q request, Responder responder) {
        MessageLite response;
        try {
            response = call.run(request);
        } catch (IOException e) {
            responder.fail(Status.FAILED_PRECONDITION.withDescription(FileErrors.describe(e)).asException());
            return false;
        } catch (RuntimeException e) {
            log.error("A call of the {} service failed", service, e);
            responder.fail(Statuses.internal());
            return false;
        } finally {
            slots.release();
        }
        responder.answer(response);
        return true;
    }
}
