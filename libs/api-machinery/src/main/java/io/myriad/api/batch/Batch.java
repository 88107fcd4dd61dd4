package io.myriad.api.batch;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.Varints;
import io.myriad.api.codec.WireReader;

/**
 * The constants and limits of the batch protocol. The body of a batch is a protobuf message whose repeated field 1 has
 * the {@link BatchedWrite}s. The response is a stream of {@link BatchedResult}s.
 */
public final class Batch {
    public static final String PATH = "/myriad.io/batch";
    public static final String MEDIA_TYPE = "application/vnd.myriad.batch.v1+protobuf";
    /** A client sets this header to ask whether the server accepts batches. If it does, its response has it too. */
    public static final String SUPPORT_HEADER = "myriad-batch";
    public static final String VERSION = "1";
    public static final int MAX_WRITES = 64;
    /** The largest body of a batched write. The API server needs no memory budget for bodies of this size. */
    public static final int MAX_BODY_BYTES = 16 << 10;

    static final int ITEM_FIELD = 1;
    private static final int MAX_PATH_LENGTH = 512;
    private static final Set<String> METHODS = Set.of("POST", "PUT", "PATCH", "DELETE");
    private static final Pattern PATHS = Pattern.compile("""
            /api/v1/namespaces/NAME/(pods(/NAME(/status|/binding)?)?|events(/NAME)?)\
            |/apis/events\\.k8s\\.io/v1/namespaces/NAME/events(/NAME)?\
            |/apis/coordination\\.k8s\\.io/v1/namespaces/kube-node-lease/leases(/NAME)?\
            """.replace("NAME", "[a-z0-9][-.a-z0-9]*+"));

    private Batch() {}

    /** Whether a request may be batched: a small write of one pod, Event or node Lease, without query parameters. */
    public static boolean allows(String method, String target, int bodyBytes) {
        if (!METHODS.contains(method) || bodyBytes > MAX_BODY_BYTES || target.length() > MAX_PATH_LENGTH
                || !PATHS.matcher(target).matches()) {
            return false;
        }
        boolean collection = target.endsWith("/pods") || target.endsWith("/events") || target.endsWith("/leases");
        return !collection || method.equals("POST");
    }

    static void write(int field, String value, ByteArraySink out) {
        Protobuf.field(field, value.getBytes(StandardCharsets.ISO_8859_1), out);
    }

    static void write(int field, int value, ByteArraySink out) {
        out.write(field << 3 | WireReader.VARINT);
        Varints.write(value, out);
    }

    static String text(WireReader field) {
        field.require(WireReader.LENGTH_DELIMITED);
        return new String(field.array(), field.offset(), field.length(), StandardCharsets.ISO_8859_1);
    }
}
