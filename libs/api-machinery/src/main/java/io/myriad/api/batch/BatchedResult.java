package io.myriad.api.batch;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.WireReader;

/**
 * The response to one write of a batch. Results are sent in the order in which the writes complete.
 *
 * @param index the position of the write in its batch
 * @param contentType the media type of the body, or empty
 * @param retryAfter the Retry-After header, or empty
 */
@SuppressWarnings("ArrayRecordComponent") // the body is only passed on, never compared
public record BatchedResult(int index, int status, String contentType, String retryAfter, byte[] body) {
    private static final int INDEX = 1;
    private static final int STATUS = 2;
    private static final int CONTENT_TYPE = 3;
    private static final int RETRY_AFTER = 4;
    private static final int BODY = 5;

    /** Encodes a part of the response to a batch. Each result is a protobuf message after its length in four bytes. */
    public static byte[] encode(List<BatchedResult> results) {
        ByteArraySink out = new ByteArraySink(results.stream().mapToInt(result -> result.body.length + 64).sum());
        for (BatchedResult result : results) {
            int start = out.size();
            out.write(new byte[Integer.BYTES], 0, Integer.BYTES);
            Batch.write(INDEX, result.index, out);
            Batch.write(STATUS, result.status, out);
            Batch.write(CONTENT_TYPE, result.contentType, out);
            Batch.write(RETRY_AFTER, result.retryAfter, out);
            Protobuf.field(BODY, result.body, out);
            ByteBuffer.wrap(out.array()).putInt(start, out.size() - start - Integer.BYTES);
        }
        return out.toByteArray();
    }

    private static BatchedResult decode(WireReader fields) {
        int index = 0;
        int status = 0;
        String contentType = "";
        String retryAfter = "";
        byte[] body = {};
        while (fields.next()) {
            switch (fields.fieldNumber()) {
                case INDEX -> index = (int) fields.number();
                case STATUS -> status = (int) fields.number();
                case CONTENT_TYPE -> contentType = Batch.text(fields);
                case RETRY_AFTER -> retryAfter = Batch.text(fields);
                case BODY -> body = fields.bytes();
                default -> {}
            }
        }
        return new BatchedResult(index, status, contentType, retryAfter, body);
    }

    /** Decodes a response that arrives in arbitrary chunks. Not thread-safe. */
    public static final class Decoder {
        /** Far above the size of the largest object as JSON. */
        private static final int MAX_RESULT_BYTES = 64 << 20;

        private final ByteArraySink unread = new ByteArraySink(0);

        /**
         * Passes on the results that the chunk completes.
         *
         * @throws MalformedException if the response is invalid
         */
        public void accept(byte[] chunk, Consumer<BatchedResult> results) {
            unread.write(chunk, 0, chunk.length);
            ByteBuffer buffer = ByteBuffer.wrap(unread.array(), 0, unread.size());
            while (buffer.remaining() >= Integer.BYTES) {
                int length = buffer.getInt(buffer.position());
                if (length < 0 || length > MAX_RESULT_BYTES) {
                    throw new MalformedException("result of " + length + " bytes");
                }
                if (buffer.remaining() - Integer.BYTES < length) {
                    break;
                }
                int start = buffer.position() + Integer.BYTES;
                buffer.position(start + length);
                results.accept(decode(new WireReader(buffer.array(), start, length)));
            }
            if (buffer.position() > 0) {
                unread.size(buffer.compact().position());
            }
        }
    }
}
