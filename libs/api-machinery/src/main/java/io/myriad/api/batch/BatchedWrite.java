package io.myriad.api.batch;

import java.util.ArrayList;
import java.util.List;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.WireReader;

/**
 * One request of a batch. Its other headers are those of the batch, so that it cannot bypass a front proxy's control of
 * the identity headers.
 *
 * @param contentType the media type of the body, or empty
 */
@SuppressWarnings("ArrayRecordComponent") // the body is only passed on, never compared
public record BatchedWrite(String method, String path, String accept, String contentType, byte[] body) {
    private static final int METHOD = 1;
    private static final int PATH = 2;
    private static final int ACCEPT = 3;
    private static final int CONTENT_TYPE = 4;
    private static final int BODY = 5;
    private static final int MAX_HEADER_LENGTH = 512;

    /** Encodes the body of a batch. */
    public static byte[] encode(List<BatchedWrite> writes) {
        ByteArraySink batch = new ByteArraySink(writes.stream().mapToInt(write -> write.body.length + 256).sum());
        ByteArraySink item = new ByteArraySink(1024);
        for (BatchedWrite write : writes) {
            item.size(0);
            Batch.write(METHOD, write.method, item);
            Batch.write(PATH, write.path, item);
            Batch.write(ACCEPT, write.accept, item);
            Batch.write(CONTENT_TYPE, write.contentType, item);
            Protobuf.field(BODY, write.body, item);
            Protobuf.field(Batch.ITEM_FIELD, item.toByteArray(), batch);
        }
        return batch.toByteArray();
    }

    /**
     * Decodes the body of a batch.
     *
     * @throws MalformedException if it is invalid, has too many writes, or one that {@link Batch#allows} rejects
     */
    public static List<BatchedWrite> decode(byte[] batch) {
        List<BatchedWrite> writes = new ArrayList<>();
        for (WireReader items = new WireReader(batch); items.next();) {
            if (items.fieldNumber() != Batch.ITEM_FIELD) {
                throw new MalformedException("unknown field " + items.fieldNumber());
            }
            if (writes.size() == Batch.MAX_WRITES) {
                throw new MalformedException("more than " + Batch.MAX_WRITES + " writes");
            }
            BatchedWrite write = decode(items.message());
            if (!Batch.allows(write.method, write.path, write.body.length) || !isHeaderValue(write.accept)
                    || !isHeaderValue(write.contentType)) {
                throw new MalformedException("write " + writes.size() + " cannot be batched");
            }
            writes.add(write);
        }
        return writes;
    }

    private static BatchedWrite decode(WireReader fields) {
        String method = "";
        String path = "";
        String accept = "";
        String contentType = "";
        byte[] body = {};
        while (fields.next()) {
            switch (fields.fieldNumber()) {
                case METHOD -> method = Batch.text(fields);
                case PATH -> path = Batch.text(fields);
                case ACCEPT -> accept = Batch.text(fields);
                case CONTENT_TYPE -> contentType = Batch.text(fields);
                case BODY -> body = fields.bytes();
                default -> throw new MalformedException("unknown field " + fields.fieldNumber());
            }
        }
        return new BatchedWrite(method, path, accept, contentType, body);
    }

    private static boolean isHeaderValue(String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c < ' ' || c > '~' || (i == 0 && c == ' ')) {
                return false;
            }
        }
        return value.length() <= MAX_HEADER_LENGTH;
    }
}
