package io.myriad.store;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.api.Compare;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.store.api.batch.BatchGrpc;
import io.myriad.store.api.batch.TxnResult;
import io.myriad.store.api.batch.TxnsRequest;

import static io.myriad.store.Requests.get;
import static io.myriad.store.Requests.modRevision;
import static io.myriad.store.Requests.op;
import static io.myriad.store.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class BatchApiTest {
    @TempDir
    Path directory;

    private static ByteString ifAbsent(String key, RequestOp operation) {
        return TxnRequest.newBuilder().addCompare(modRevision(key, Compare.CompareResult.EQUAL, 0))
                .addSuccess(operation)
                .build().toByteString();
    }

    private static List<TxnResult> send(TestStore store, List<ByteString> requests) {
        return BatchGrpc.newBlockingStub(store.channel())
                .txns(TxnsRequest.newBuilder().addAllRequests(requests).build())
                .getResultsList();
    }

    @Test
    void transactionsAreIndependent() throws Exception {
        try (TestStore store = TestStore.start(directory)) {
            store.kv().put(put("taken", "old"));

            List<TxnResult> results = send(store, List.of(ifAbsent("a", op(put("a", "1"))),
                    ifAbsent("b", op(put("b", "2"))), ifAbsent("taken", op(put("taken", "new"))),
                    ifAbsent("c", op(put("c", "3").toBuilder().setLease(42).build())), ifAbsent("d", op(get("taken"))),
                    ByteString.copyFromUtf8("garbage")));

            assertThat(results).extracting(result -> Status.fromCodeValue(result.getCode()).getCode()).containsExactly(
                    Status.Code.OK, Status.Code.OK, Status.Code.OK, Status.Code.NOT_FOUND, Status.Code.INVALID_ARGUMENT,
                    Status.Code.INVALID_ARGUMENT);
            long a = TxnResponse.parseFrom(results.get(0).getResponse()).getHeader().getRevision();
            long b = TxnResponse.parseFrom(results.get(1).getResponse()).getHeader().getRevision();
            assertThat(store.kv().range(get("a")).getKvs(0).getModRevision()).isEqualTo(a).isNotEqualTo(b);
            assertThat(store.kv().range(get("b")).getKvs(0).getModRevision()).isEqualTo(b);
            assertThat(TxnResponse.parseFrom(results.get(2).getResponse()).getSucceeded()).isFalse();

            assertThatThrownBy(() -> send(store, Collections.nCopies(65, ifAbsent("e", op(put("e", "5"))))))
                    .hasMessageContaining("1 to 64 transactions");
            assertThat(store.kv().range(get("e")).getCount()).isZero();
        }
    }
}
