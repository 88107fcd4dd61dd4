package io.myriad.store.server.rpc;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.myriad.store.api.WatchGrpc;
import io.myriad.store.api.WatchRequest;
import io.myriad.store.api.WatchResponse;

import static org.assertj.core.api.Assertions.assertThat;

class LeaderRequirementTest {
    private static final String NO_LEADER = "UNAVAILABLE etcdserver: no leader";

    private final AtomicBoolean hasLeader = new AtomicBoolean(true);
    private final LeaderRequirement requirement = new LeaderRequirement(hasLeader::get);
    private final List<String> seen = new ArrayList<>();
    private final List<StreamObserver<WatchResponse>> served = new ArrayList<>();
    private final Server server;
    private final ManagedChannel channel;

    LeaderRequirementTest() throws IOException {
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name).directExecutor().intercept(requirement)
                .addService(new WatchGrpc.WatchImplBase() {
                    @Override
                    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
                        served.add(responses);
                        ((ServerCallStreamObserver<WatchResponse>) responses)
                                .setOnCancelHandler(() -> seen.add("released"));
                        return new StreamObserver<>() {
                            @Override
                            public void onNext(WatchRequest request) {}

                            @Override
                            public void onError(Throwable cancelled) {}

                            @Override
                            public void onCompleted() {}
                        };
                    }
                }).build().start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private void watch(boolean requiresLeader) {
        Metadata headers = new Metadata();
        if (requiresLeader) {
            headers.put(LeaderRequirement.HEADER, "true");
        }
        channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT).start(new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
                seen.add(status.getCode() + " " + status.getDescription());
            }
        }, headers);
    }

    private void check(boolean... leaderKnown) {
        for (boolean known : leaderKnown) {
            hasLeader.set(known);
            requirement.check();
        }
    }

    @Test
    void withoutALeaderOnlyCallsThatRequireOneAreRejected() {
        hasLeader.set(false);
        watch(true);
        watch(false);
        assertThat(seen).containsExactly(NO_LEADER);
        assertThat(served).hasSize(1);
    }

    @Test
    void streamsOutlastElectionsAndEndAfterThreeTimeouts() {
        watch(true);
        watch(false);
        check(false, false, true, false, false);
        assertThat(seen).isEmpty();

        check(false, false);
        served.getFirst().onNext(WatchResponse.getDefaultInstance()); // a response that was being prepared
        assertThat(seen).containsExactlyInAnyOrder(NO_LEADER, "released");
    }
}
