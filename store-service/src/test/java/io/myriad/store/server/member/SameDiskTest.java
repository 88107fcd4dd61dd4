package io.myriad.store.server.member;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.store.api.PutRequest;
import io.myriad.store.disk.CompressedParts;
import io.myriad.store.lease.LeaseClock;
import io.myriad.store.mvcc.RevisionHash;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.ResponseHeader;
import io.myriad.store.server.maintenance.DiskSpace;
import io.myriad.store.state.DataFormat;
import io.myriad.store.state.EtcdExport;
import io.myriad.store.state.Membership;
import io.myriad.store.state.StateCheckpoint;
import io.myriad.store.state.StoreMachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A member's data fits on another disk of the same size, whether or not it compresses. */
final class SameDiskTest {

    private static final long MEBIBYTE = 1 << 20;
    /** The space that a checkpoint leaves free, and that an import does. */
    private static final long CHECKPOINT_RESERVE = 8 * MEBIBYTE;
    private static final long IMPORT_RESERVE = 32 * MEBIBYTE;
    private static final int VALUE_BYTES = 100_000;

    private final Random random = new Random(1);

    @TempDir
    Path directory = Path.of("");

    /** The page file of a member, on a disk of its own. */
    private final class Member implements AutoCloseable {
        final StoreMachine machine = new StoreMachine(new ResponseHeader(1, 2), new LeaseClock(), () -> 0);
        final StateCheckpoint checkpoint;
        final MemberSnapshots snapshots;

        Member(String name, long diskBytes) throws IOException {
            Path disk = Files.createDirectories(directory.resolve(name));
            checkpoint = new StateCheckpoint(disk.resolve(StoreMember.PAGE_FILE), machine, InitialState.NO_VALUES,
                    null);
            snapshots = new MemberSnapshots(checkpoint, new DiskSpace(disk, freeBytes(disk, diskBytes)));
        }

        /** Writes the first keys, and saves the state. */
        void write(int keys, int randomBytes) throws IOException {
            for (int key = 0; key < keys; key++) {
                byte[] value = new byte[randomBytes];
                random.nextBytes(value);
                var _ = machine.apply(Command.PUT, PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key" + key))
                        .setValue(ByteString.copyFrom(Arrays.copyOf(value, VALUE_BYTES))).build().toByteArray(), null,
                        1, true);
            }
            machine.publish();
            try (StateCheckpoint.Captured state = checkpoint.capture(machine.view().revision(), 1)) {
                state.write();
            }
        }

        void receiveFrom(Member leader) throws IOException {
            ByteArrayOutputStream export = new ByteArrayOutputStream();
            leader.snapshots.export(export);
            var _ = snapshots.install(new ByteArrayInputStream(export.toByteArray()), leader.snapshots.exportBytes());
        }

        int hash() {
            return RevisionHash.of(machine::view, 0).hash();
        }

        @Override
        public void close() throws IOException {
            checkpoint.close();
        }
    }

    private static LongSupplier freeBytes(Path disk, long diskBytes) {
        return () -> {
            try (Stream<Path> files = Files.walk(disk)) {
                return diskBytes - files.map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    @ParameterizedTest
    @CsvSource({"300, 5000", "60, 100000"})
    void aNewMemberAndThenALaggingOneReceiveTheState(int keys, int randomBytes) throws IOException {
        long diskBytes = CHECKPOINT_RESERVE + 9 * MEBIBYTE;
        try (Member leader = new Member("leader", diskBytes); Member other = new Member("other", diskBytes)) {
            leader.write(keys, randomBytes);
            other.receiveFrom(leader);
            assertThat(other.hash()).isEqualTo(leader.hash());

            leader.write(10, randomBytes);
            other.receiveFrom(leader);
            assertThat(other.hash()).isEqualTo(leader.hash());
        }
    }

    @Test
    void aStateThatDoesNotFitChangesNothingAndIsNotReceivedAgain() throws IOException {
        try (Member leader = new Member("leader", Long.MAX_VALUE);
                Member other = new Member("other", CHECKPOINT_RESERVE + 4 * MEBIBYTE)) {
            leader.write(5, VALUE_BYTES);
            other.receiveFrom(leader);
            int hash = other.hash();
            leader.write(60, VALUE_BYTES);

            assertThatThrownBy(() -> other.receiveFrom(leader)).hasMessageContaining("enlarge the disk");

            assertThat(other.hash()).isEqualTo(hash);
            assertThat(Files.size(other.checkpoint.file().path())).isLessThan(MEBIBYTE);
            assertThatThrownBy(() -> other.snapshots.install(new ByteArrayInputStream(new byte[0]),
                    leader.snapshots.exportBytes())).hasMessageContaining("not enough disk space");
        }
    }

    @ParameterizedTest
    @CsvSource({"400, 5000, 8", "400, 100000, 56"})
    void aBackupIsRestored(int keys, int randomBytes, int mebibytes) throws IOException {
        Path disk = Files.createDirectory(directory.resolve("restored"));
        LongSupplier free = freeBytes(disk, IMPORT_RESERVE + mebibytes * MEBIBYTE);
        CompressedParts upload = new CompressedParts(disk, new DiskSpace(disk, free)::requireRoomFor);
        try (Member source = new Member("source", Long.MAX_VALUE)) {
            source.write(keys, randomBytes);
            ByteArrayOutputStream backup = new ByteArrayOutputStream();
            try (EtcdExport export = new EtcdExport(source.machine, 1, 1, Membership.UNKNOWN)) {
                export.write(backup, _ -> {});
            }
            upload.append(ByteBuffer.wrap(backup.toByteArray()));

            InitialState.make(upload, 0, disk.resolve("raft"), List.of(), free, DataFormat.LATEST);

            try (Member restored = new Member("restored/raft", Long.MAX_VALUE)) {
                var _ = restored.checkpoint.restore();
                assertThat(restored.hash()).isEqualTo(source.hash());
            }
        }
    }
}
