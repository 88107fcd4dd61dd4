package io.myriad.store.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.operation.Command;

import static org.assertj.core.api.Assertions.assertThat;

/** What is put behind the log of a member that is left alone, and where. */
final class ForceNewClusterLogTest {

    private static final long SELF = 7;
    private static final Command COMMAND = Command.FORCE_NEW_CLUSTER;

    @TempDir
    Path directory = Path.of("");

    @BeforeEach
    void create() throws IOException {
        RaftFiles.create(directory);
    }

    private SegmentedLogStorage open() throws IOException {
        SegmentedLogStorage log = SegmentedLogStorage.open(directory.resolve(JRaftLog.LOG_DIRECTORY), false,
                nanos -> {}, reason -> {});
        return log;
    }

    private void write(int entries, long term) throws IOException {
        SegmentedLogStorage log = open();
        for (long index = 1; index <= entries; index++) {
            LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
            entry.setId(new LogId(index, term));
            entry.setData(ByteBuffer.allocate(8));
            log.appendEntry(entry);
        }
        log.shutdown();
    }

    /** A snapshot of the first entry, of three members. */
    private void writeSnapshot() throws IOException {
        List<Member> members = List.of(Member.initial("a", List.of("http://a:1"), ""),
                Member.initial("b", List.of("http://b:1"), ""), Member.initial("c", List.of("http://c:1"), ""));
        InitialLog.create(directory, members, new ReplicatedState.Snapshot() {
            @Override
            public String[] write(Path target) throws IOException {
                Files.write(target.resolve("state"), new byte[1]);
                return new String[]{"state"};
            }

            @Override
            public void close() {}
        });
    }

    /** The log's entries, each as index, term and who has a part in it; nobody for an operation. */
    private List<String> entries() throws IOException {
        SegmentedLogStorage log = open();
        List<String> entries = new ArrayList<>();
        for (long index = log.getFirstLogIndex(); index <= log.getLastLogIndex(); index++) {
            LogEntry entry = Objects.requireNonNull(log.getEntry(index));
            entries.add(index + " " + entry.getId().getTerm() + " "
                    + (entry.getPeers() == null ? "" : entry.getPeers()));
        }
        log.shutdown();
        return entries;
    }

    @Test
    void allEntriesStay() throws IOException {
        write(2, 1);
        RaftTerm.write(directory, 4, RaftGroup.peerOf(1));
        ForceNewClusterLog.append(SELF, directory, snapshot -> 0, COMMAND, new byte[0]);
        assertThat(entries()).containsExactly("1 1 ", "2 1 ", "3 5 [7:1]", "4 5 ");
        assertThat(RaftTerm.read(directory)).isEqualTo(5);
    }

    /** Another member has sent its state and then nothing more: entries in the places of those that it is the result of would not be applied. */
    @Test
    void theStateMayBeAheadOfTheLog() throws IOException {
        writeSnapshot();
        ForceNewClusterLog.append(SELF, directory, snapshot -> 4, COMMAND, new byte[0]);
        assertThat(entries()).containsExactly("2 2 [7:1]", "3 2 [7:1]", "4 2 [7:1]", "5 2 ");
    }

    /** The process ended when a snapshot had come, before the log was emptied of what the others had never agreed to. */
    @Test
    void theLogMayNotBelongToTheSnapshot() throws IOException {
        write(3, 9);
        writeSnapshot();
        RaftTerm.write(directory, 9, RaftGroup.peerOf(1));
        ForceNewClusterLog.append(SELF, directory, snapshot -> 1, COMMAND, new byte[0]);
        assertThat(entries()).containsExactly("2 10 [7:1]", "3 10 ");
    }
}
