package io.myriad.apiserver.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import com.google.common.util.concurrent.SettableFuture;
import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.grpc.util.MutableHandlerRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.store.api.Compare;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.store.api.batch.BatchGrpc;
import io.myriad.store.api.batch.TxnResult;
import io.myriad.store.api.batch.TxnsRequest;
import io.myriad.store.api.batch.TxnsResponse;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
class TxnSenderTest {
    private static final TxnResponse SUCCEEDED = TxnResponse.newBuilder().setSucceeded(true).build();

    private record Received(TxnsRequest request, ServerCallStreamObserver<TxnsResponse> response) {}

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong singles = new AtomicLong();
    private final List<Received> batches = new ArrayList<>();
    private final MutableHandlerRegistry services = new MutableHandlerRegistry();
    private final BindableService batchService = new BatchGrpc.BatchImplBase() {
        @Override
        public void txns(TxnsRequest request, StreamObserver<TxnsResponse> response) {
            batches.add(new Received(request, (ServerCallStreamObserver<TxnsResponse>) response));
        }
    };
    private Server server;
    private ManagedChannel channel;
    private TxnSender sender;

    @BeforeEach
    void start() throws IOException {
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name).directExecutor().fallbackHandlerRegistry(services)
                .addService(new KVGrpc.KVImplBase() {
                    @Override
                    public void txn(TxnRequest request, StreamObserver<TxnResponse> response) {
                        singles.incrementAndGet();
                        response.onNext(SUCCEEDED);
                        response.onCompleted();
                    }
                }).build().start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
        sender = new TxnSender(channel, nanos::get);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private static TxnSender.Txn txn(int bytes) {
        return new TxnSender.Txn(
                TxnRequest.newBuilder().addCompare(Compare.newBuilder().setKey(ByteString.copyFrom(new byte[bytes])))
                        .build(),
                new SentCall(0, StoreLeader.UNKNOWN), SettableFuture.create());
    }

    private List<TxnSender.Txn> send(TxnSender.Txn... group) {
        sender.send(List.of(group));
        return List.of(group);
    }

    @Test
    void eachTransactionOfABatchGetsItsOwnResult() throws Exception {
        services.addService(batchService);
        TxnSender.Txn cancelled = txn(1);
        cancelled.response().cancel(true);

        List<TxnSender.Txn> group = send(txn(1), txn(1), cancelled, txn(100_000));
        Await.until("the batch arrives", () -> batches.size() == 1);
        batches.getFirst().response.onNext(TxnsResponse.newBuilder()
                .addResults(TxnResult.newBuilder().setResponse(SUCCEEDED.toByteString()))
                .addResults(TxnResult.newBuilder().setCode(Status.Code.NOT_FOUND.value()).setMessage("no lease"))
                .build());
        batches.getFirst().response.onCompleted();

        assertThat(group.get(0).response().get()).isEqualTo(SUCCEEDED);
        assertThatThrownBy(group.get(1).response()::get).hasRootCauseMessage("NOT_FOUND: no lease");
        assertThat(group.get(3).response().get()).as("too large for a batch").isEqualTo(SUCCEEDED);
        assertThat(singles).hasValue(1);
    }

    @Test
    void aStoreWithoutBatchesGetsSingleTransactionsUntilItIsUpgraded() throws Exception {
        for (TxnSender.Txn txn : send(txn(1), txn(1))) {
            assertThat(txn.response().get()).isEqualTo(SUCCEEDED);
        }
        services.addService(batchService);
        for (TxnSender.Txn txn : send(txn(1), txn(1))) {
            assertThat(txn.response().get()).isEqualTo(SUCCEEDED);
        }

        nanos.addAndGet(TxnSender.UNSUPPORTED_NANOS);
        send(txn(1), txn(1));

        Await.until("a batch arrives", () -> batches.size() == 1);
        assertThat(singles).hasValue(4);
    }

    @Test
    void theCallIsCancelledWithItsLastTransaction() {
        services.addService(batchService);
        List<TxnSender.Txn> group = send(txn(1), txn(1));
        Await.until("the batch arrives", () -> batches.size() == 1);

        group.getFirst().response().cancel(true);
        assertThat(batches.getFirst().response.isCancelled()).isFalse();
        group.getLast().response().cancel(true);

        Await.until("the call is cancelled", batches.getFirst().response::isCancelled);
    }

    @Test
    void batchesStayBelowTheStoresMessageLimit() {
        services.addService(batchService);
        List<TxnSender.Txn> group = new ArrayList<>();
        for (int i = 0; i < WriteGroups.MAX_GROUP_SIZE; i++) {
            group.add(txn(30_000));
        }

        sender.send(group);

        Await.until("all transactions arrive", () -> singles.get()
                + batches.stream().mapToInt(batch -> batch.request.getRequestsCount()).sum() == group.size());
        assertThat(batches).isNotEmpty().allMatch(batch -> batch.request.getSerializedSize() < 512 << 10);
    }
}
