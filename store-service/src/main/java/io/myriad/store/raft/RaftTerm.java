package io.myriad.store.raft;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;

/** Reads and writes JRaft's file with term and vote while the log is closed. */
final class RaftTerm {

    private static final String FILE = "raft_meta";

    private RaftTerm() {}

    private static Path file(Path logDirectory) {
        return logDirectory.resolve(JRaftLog.META_DIRECTORY).resolve(FILE);
    }

    /** Returns the member's current term, or 0 if none is stored. */
    static long read(Path logDirectory) throws IOException {
        try {
            StablePBMeta meta = new ProtoBufFile(file(logDirectory).toString()).load();
            return meta == null ? 0 : meta.getTerm();
        } catch (FileNotFoundException e) {
            return 0;
        }
    }

    /** Writes the term and the member's vote in it, and syncs them to disk. */
    static void write(Path logDirectory, long term, PeerId vote) throws IOException {
        Path file = file(logDirectory);
        Files.createDirectories(file.getParent());
        StablePBMeta meta = StablePBMeta.newBuilder().setTerm(term).setVotedfor(vote.toString()).build();
        if (!new ProtoBufFile(file.toString()).save(meta, true)) {
            throw new IOException("failed to write " + file);
        }
    }
}
