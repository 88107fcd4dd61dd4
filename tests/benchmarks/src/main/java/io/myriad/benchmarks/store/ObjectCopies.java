package io.myriad.benchmarks.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.TxnRequest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Fills a cluster's store with copies of one of its pods and one of its events: {@code ObjectCopies PKI PORT COUNT}. */
public final class ObjectCopies {
    private static final int BATCH = 100;
    private static final int OBJECTS_PER_POD = 5;
    private static final Pattern UID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private ObjectCopies() {}

    /** A stored object, and the offsets of its UIDs. */
    private record Original(ByteString value, List<Integer> uids) {
        static Original read(KVGrpc.KVBlockingStub store, String resource) {
            ByteString value = store
                    .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("/registry/" + resource + "/"))
                            .setRangeEnd(ByteString.copyFromUtf8("/registry/" + resource + "0")).setLimit(1).build())
                    .getKvs(0).getValue();
            return new Original(value,
                    UID.matcher(value.toString(ISO_8859_1)).results().map(MatchResult::start).toList());
        }

        ByteString copy() {
            byte[] copy = value.toByteArray();
            ThreadLocalRandom random = ThreadLocalRandom.current();
            for (int offset : uids) {
                byte[] uid = new UUID(random.nextLong(), random.nextLong()).toString().getBytes(ISO_8859_1);
                System.arraycopy(uid, 0, copy, offset, uid.length);
            }
            return ByteString.copyFrom(copy);
        }
    }

    public static void main(String... arguments) throws IOException {
        Path pki = Path.of(arguments[0]);
        int count = Integer.parseInt(arguments[2]);
        ManagedChannel channel = Grpc.newChannelBuilderForAddress("127.0.0.1", Integer.parseInt(arguments[1]),
                TlsChannelCredentials.newBuilder()
                        .keyManager(pki.resolve("apiserver-etcd-client.crt").toFile(),
                                pki.resolve("apiserver-etcd-client.key").toFile())
                        .trustManager(pki.resolve("etcd/ca.crt").toFile()).build())
                .build();
        KVGrpc.KVBlockingStub store = KVGrpc.newBlockingStub(channel);
        Original pod = Original.read(store, "pods");
        Original event = Original.read(store, "events");
        System.out.printf("Writing %d objects: pods of %d bytes, events of %d%n", count, pod.value().size(),
                event.value().size());
        IntStream.range(0, Math.ceilDiv(count, BATCH)).parallel().forEach(batch -> {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int i = batch * BATCH; i < Math.min(count, (batch + 1) * BATCH); i++) {
                puts.addSuccess(RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("/copies/default/web-" + i))
                                        .setValue((i % OBJECTS_PER_POD == 0 ? pod : event).copy())));
            }
            store.txn(puts.build());
        });
        channel.shutdownNow();
    }
}
