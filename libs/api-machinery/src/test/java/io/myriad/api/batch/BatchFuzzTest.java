package io.myriad.api.batch;

import java.util.List;

import io.myriad.api.codec.MalformedException;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class BatchFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            assertThat(BatchedWrite.decode(input))
                    .allMatch(write -> Batch.allows(write.method(), write.path(), write.body().length));
        } catch (MalformedException expected) {
            // The input may still be a response.
        }
        try {
            new BatchedResult.Decoder().accept(input,
                    result -> assertThat(result.body()).hasSizeLessThan(input.length));
        } catch (MalformedException expected) {
            // The documented error.
        }
    }

    @Override
    protected List<byte[]> binaryExamples() {
        return List.of(
                BatchedWrite.encode(List.of(new BatchedWrite("PATCH", "/api/v1/namespaces/a/pods/b/status", "*/*",
                        "application/merge-patch+json", new byte[]{'{', '}'}))),
                BatchedResult.encode(List.of(new BatchedResult(3, 429, "text/plain", "1", new byte[]{'x'}))));
    }
}
