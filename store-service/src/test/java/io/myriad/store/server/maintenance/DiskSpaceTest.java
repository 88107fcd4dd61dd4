package io.myriad.store.server.maintenance;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.store.TestOptions;
import io.myriad.store.api.CompactionRequest;
import io.myriad.store.api.DeleteRangeRequest;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.operation.Caller;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.OperationDecoder;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.Member;
import io.myriad.store.raft.RaftFiles;
import io.myriad.store.server.cluster.Bootstrap;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.options.MemberOptions;
import io.myriad.store.state.DataFormat;
import io.myriad.store.state.Membership;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A disk that fills up and is emptied again under a running member. */
class DiskSpaceTest {
    private final AtomicLong usable = new AtomicLong(1L << 40);

    @Test
    void changesItsMindOnlyAtItsLimits() {
        DiskSpace disk = new DiskSpace(Path.of("data"), usable::get);
        long[][] steps = {{DiskSpace.RESERVED_BYTES, 0}, {DiskSpace.RESERVED_BYTES - 1, 1},
                {DiskSpace.RESERVED_BYTES, 1}, {DiskSpace.RESUME_BYTES - 1, 1}, {-1, 1}, {DiskSpace.RESUME_BYTES, 0},
                {DiskSpace.RESUME_BYTES - 1, 0}, {-1, 0}, {0, 1}};
        for (long[] step : steps) {
            usable.set(step[0]);
            disk.measure(0);
            assertThat(disk.low()).as("%s bytes", step[0]).isEqualTo(step[1] == 1);
        }
        usable.set(DiskSpace.RESERVED_BYTES + 100);
        assertThatCode(() -> disk.requireRoomFor(100)).doesNotThrowAnyException();
        assertThatThrownBy(() -> disk.requireRoomFor(101)).hasMessageContaining("not enough disk space");
    }

    private static final DataFormat LATEST = new DataFormat() {
        @Override
        public int current() {
            return DataFormat.LATEST;
        }

        @Override
        public void raise(int format) {}
    };

    private StoreMember member(Path directory) throws Exception {
        return member(directory, usable::get);
    }

    private StoreMember member(Path directory, LongSupplier free) throws Exception {
        List<Member> members = List.of(Member.initial("s", List.of("http://127.0.0.1:2380"), ""));
        Bootstrap bootstrap = new Bootstrap(1, "disk-" + directory.getFileName(), members.getFirst(), false,
                Membership.UNKNOWN.begin(List.of(members.getFirst().unstarted())), List.of(), directory, free, LATEST);
        RaftFiles.create(directory);
        MemberOptions options = TestOptions.member("--quota-backend-bytes=-1");
        return new StoreMember(bootstrap, options, null, null, nanos -> {}, bytes -> {});
    }

    private static Reply put(StoreMember member, String key) throws Exception {
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        member.propose(Command.PUT, PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build().toByteArray(),
                answer::complete);
        return answer.get(30, TimeUnit.SECONDS);
    }

    private static Reply change(StoreMember member, String key, int bytes) throws Exception {
        byte[] request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[bytes])).build().toByteArray();
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        member.propose(Caller.ANONYMOUS, Command.PUT, request, OperationDecoder.put(request), answer::complete);
        return answer.get(30, TimeUnit.SECONDS);
    }

    /** As a client does that wants to delete only what it has seen. */
    private static Reply remove(StoreMember member, String key) throws Exception {
        byte[] request = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))))
                .build().toByteArray();
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        member.propose(Caller.ANONYMOUS, Command.TXN, request, OperationDecoder.txn(request), answer::complete);
        return answer.get(30, TimeUnit.SECONDS);
    }

    @Test
    void refusesWritesWhileTheDiskIsFullAndLosesNothing(@TempDir Path directory) throws Exception {
        long revision;
        try (StoreMember member = member(directory)) {
            Await.until("there is a leader", () -> member.log().leadership().known());
            assertThat(put(member, "before")).isNotInstanceOf(StoreError.class);
            assertThat(put(member, "kept")).isNotInstanceOf(StoreError.class);
            usable.set(DiskSpace.RESERVED_BYTES - 1);
            Await.until("the member reports a failure", () -> member.failure() != null);
            assertThat(member.failure()).isEqualTo("no disk space left in " + directory);
            assertThat(put(member, "during")).isEqualTo(StoreError.DISK_FULL);
            assertThat(remove(member, "before")).as("deletions make room").isNotInstanceOf(StoreError.class);
            assertThat(change(member, "kept", 1000)).as("as a pod is marked").isNotInstanceOf(StoreError.class);
            assertThat(change(member, "kept", 5000)).isEqualTo(StoreError.DISK_FULL);
            assertThat(change(member, "during", 0)).isEqualTo(StoreError.DISK_FULL);
            usable.set(DiskSpace.UPDATE_BYTES - 1);
            Await.until("updates are rejected", () -> !member.disk().takesUpdates());
            assertThat(change(member, "kept", 0)).isEqualTo(StoreError.DISK_FULL);
            assertThat(remove(member, "kept")).isNotInstanceOf(StoreError.class);
            usable.set(DiskSpace.REJECT_ALL_BYTES - 1);
            Await.until("the disk is full", () -> member.disk().full());
            assertThat(remove(member, "before")).isEqualTo(StoreError.DISK_FULL);
            CompletableFuture<Boolean> read = new CompletableFuture<>();
            member.awaitRead(error -> read.complete(error == null));
            assertThat(read.get(30, TimeUnit.SECONDS)).as("reads go on").isTrue();
            usable.set(DiskSpace.RESUME_BYTES);
            Await.until("the member has recovered", () -> member.failure() == null);
            assertThat(put(member, "after")).isNotInstanceOf(StoreError.class);
            revision = member.view().revision();
        }
        try (StoreMember member = member(directory)) {
            long expected = revision;
            Await.until("the log is replayed",
                    () -> member.log().leadership().known() && member.view().revision() >= expected);
            assertThat(member.view().revision()).isEqualTo(revision);
        }
    }

    /** The free space falls with the member's own files, so only deletions can restore it. */
    @ParameterizedTest
    @Tag("faults")
    @CsvSource({"2000, 2000", "200000, 200000", "20000, 5000"})
    void aDiskThatTheStoreHasFilledRecoversAfterDeletions(int valueBytes, int incompressibleBytes,
            @TempDir Path directory) throws Exception {
        Random random = new Random(1);
        // The values differ, or a dictionary would compress them to nothing.
        Supplier<ByteString> values = () -> {
            byte[] incompressible = new byte[incompressibleBytes];
            random.nextBytes(incompressible);
            return ByteString.copyFrom(Arrays.copyOf(incompressible, valueBytes));
        };
        try (StoreMember member = member(directory, () -> Math.max(0, (64L << 20) - sizeOf(directory.toFile())))) {
            Await.until("there is a leader", () -> member.log().leadership().known());
            AtomicLong keys = new AtomicLong();
            Await.until("the data fills the disk", Duration.ofMinutes(2), () -> {
                List<CompletableFuture<Reply>> replies = Stream.generate(() -> propose(member, Command.PUT,
                        PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k" + keys.incrementAndGet()))
                                .setValue(values.get()).build().toByteArray()))
                        .limit(400_000 / valueBytes).toList();
                return replies.stream().map(CompletableFuture::join).toList().contains(StoreError.DISK_FULL)
                        && member.databaseSize().fileBytes() > 15 << 20;
            });

            assertThat(propose(member, Command.DELETE_RANGE,
                    DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"))
                            .setRangeEnd(ByteString.copyFromUtf8("l")).build().toByteArray())
                    .join()).isNotInstanceOf(StoreError.class);
            assertThat(propose(member, Command.COMPACT,
                    CompactionRequest.newBuilder().setRevision(member.view().revision())
                            .build().toByteArray())
                    .join()).isNotInstanceOf(StoreError.class);
            Await.until("writes resume", Duration.ofMinutes(2),
                    () -> member.databaseSize().usedBytes() < 4 << 20 && !(put(member, "after") instanceof StoreError));
        }
    }

    private static CompletableFuture<Reply> propose(StoreMember member, Command command, byte[] request) {
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        member.propose(command, request, answer::complete);
        return answer.orTimeout(30, TimeUnit.SECONDS);
    }

    private static long sizeOf(File file) {
        File[] children = file.listFiles();
        return children == null ? file.length() : Stream.of(children).mapToLong(DiskSpaceTest::sizeOf).sum();
    }
}
