package io.myriad.api.batch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.codec.MalformedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BatchTest {
    private static final String PODS = "/api/v1/namespaces/a/pods";

    @ParameterizedTest
    @CsvSource(textBlock = """
            POST,   /api/v1/namespaces/a/pods,                                         true
            POST,   /api/v1/namespaces/a/pods/web-0/binding,                           true
            PATCH,  /api/v1/namespaces/a/pods/web-0/status,                            true
            DELETE, /api/v1/namespaces/a/pods/web-0,                                   true
            PATCH,  /apis/events.k8s.io/v1/namespaces/a/events/web.1f,                 true
            PUT,    /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/n1, true
            PUT,    /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/leader, false
            GET,    /api/v1/namespaces/a/pods/web-0,                                   false
            DELETE, /api/v1/namespaces/a/pods,                                         false
            POST,   /api/v1/namespaces/a/pods/web-0/exec,                              false
            POST,   /api/v1/namespaces/a/pods/web-0/proxy,                             false
            POST,   /api/v1/namespaces/a/pods?dryRun=All,                              false
            POST,   /api/v1/namespaces/a/pods/..,                                      false
            POST,   /api/v1/namespaces/a/pods/web%2Fexec,                              false
            POST,   /api/v1/namespaces/a/secrets,                                      false
            POST,   /myriad.io/batch,                                                  false
            """)
    void onlyFrequentWritesOfOneObjectAreBatched(String method, String target, boolean allowed) {
        assertThat(Batch.allows(method, target, 100)).isEqualTo(allowed);
    }

    @Test
    void aBatchBeyondTheLimitsIsRejected() {
        BatchedWrite small = new BatchedWrite("POST", PODS, "", "", new byte[Batch.MAX_BODY_BYTES]);
        assertThat(BatchedWrite.decode(BatchedWrite.encode(Collections.nCopies(Batch.MAX_WRITES, small))))
                .hasSize(Batch.MAX_WRITES).last().usingRecursiveComparison().isEqualTo(small);

        for (List<BatchedWrite> writes : List.of(Collections.nCopies(Batch.MAX_WRITES + 1, small),
                List.of(new BatchedWrite("POST", PODS, "", "", new byte[Batch.MAX_BODY_BYTES + 1])),
                List.of(new BatchedWrite("POST", PODS, "*/*\r\nX-Remote-User: admin", "", new byte[0])))) {
            assertThatThrownBy(() -> BatchedWrite.decode(BatchedWrite.encode(writes)))
                    .isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void resultsAreDecodedFromChunksOfAnySize() {
        List<BatchedResult> results = List.of(new BatchedResult(1, 201, "", "", new byte[0]),
                new BatchedResult(0, 429, "text/plain", "2", new byte[300]),
                new BatchedResult(2, 200, "", "", new byte[1]));
        byte[] response = BatchedResult.encode(results);
        for (int size = 1; size <= response.length; size++) {
            BatchedResult.Decoder decoder = new BatchedResult.Decoder();
            List<BatchedResult> decoded = new ArrayList<>();
            for (int at = 0; at < response.length; at += size) {
                decoder.accept(Arrays.copyOfRange(response, at, Math.min(response.length, at + size)), decoded::add);
            }
            assertThat(decoded).usingRecursiveComparison().isEqualTo(results);
        }
    }
}
