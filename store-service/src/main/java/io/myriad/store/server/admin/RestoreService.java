package io.myriad.store.server.admin;

import java.io.IOException;
import java.util.Map;

import com.google.protobuf.Parser;
import io.grpc.ServerServiceDefinition;

import io.myriad.store.api.restore.PrepareRequest;
import io.myriad.store.api.restore.RecoverRequest;
import io.myriad.store.api.restore.RestoreGrpc;
import io.myriad.store.api.restore.RestoreRequest;
import io.myriad.store.api.restore.RestoreResponse;
import io.myriad.store.api.restore.UploadRequest;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Methods;

/** Implements {@code myriadpb.Restore}. While authentication is enabled, it requires the role {@code root}. */
public final class RestoreService {
    private final StoreMember member;
    private final Steps steps;
    private final BlockingAdminCalls calls;

    /** The steps of a restore. They block, and the message of an exception is returned to the client. */
    public interface Steps {
        void upload(UploadRequest request) throws IOException;

        void prepare(PrepareRequest request) throws IOException;

        void commit(RestoreRequest request) throws IOException;

        void abort(RestoreRequest request) throws IOException;

        /** Makes the next start continue as the only member of the cluster. */
        void recover() throws IOException;

        /** Restarts the member; called after the response to a commit has been sent. */
        void restart();
    }

    private interface Step<Q> {
        void run(Q request) throws IOException;
    }

    public RestoreService(StoreMember member, Steps steps) {
        this.member = member;
        this.steps = steps;
        this.calls = new BlockingAdminCalls(member, "restore");
    }

    public ServerServiceDefinition definition() {
        return Methods.service(RestoreGrpc.getServiceDescriptor(), Map.of(
                "Upload", blocking(UploadRequest.parser(), steps::upload, () -> {}),
                "Prepare", blocking(PrepareRequest.parser(), steps::prepare, () -> {}),
                "Commit", blocking(RestoreRequest.parser(), steps::commit, steps::restart),
                "Abort", blocking(RestoreRequest.parser(), steps::abort, () -> {}),
                "Recover", blocking(RecoverRequest.parser(), _ -> recover(), steps::restart)));
    }

    private void recover() throws IOException {
        if (member.log().leadership().known()) {
            throw new IOException("the member has a leader, so the cluster has a quorum");
        }
        steps.recover();
    }

    private <Q> Methods.Handler blocking(Parser<Q> parser, Step<Q> step, Runnable afterSuccess) {
        return calls.handler(parser, request -> {
            step.run(request);
            return RestoreResponse.getDefaultInstance();
        }, afterSuccess);
    }
}
