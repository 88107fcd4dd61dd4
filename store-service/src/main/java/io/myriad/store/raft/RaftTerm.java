package io.myriad.store.raft;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import com.google.protobuf.InvalidProtocolBufferException;

import io.myriad.store.disk.DamagedDataException;

/** Reads and writes JRaft's file with term and vote while the log is closed. */
final class RaftTerm {

    private static final String FILE = "raft_meta";

    private RaftTerm() {}

    private static Path file(Path logDirectory) {
        return logDirectory.resolve(JRaftLog.META_DIRECTORY).resolve(FILE);
    }

    /** Stores term 0, unless there is a term. */
    static void create(Path logDirectory) throws IOException {
        if (Files.notExists(file(logDirectory))) {
            write(logDirectory, 0, PeerId.emptyPeer());
        }
    }

    /**
     * Returns the member's current term.
     *
     * @throws DamagedDataException if the file is missing or invalid
     */
    static long read(Path logDirectory) throws IOException {
        Path file = file(logDirectory);
        if (Files.notExists(file)) {
            throw new DamagedDataException("the term and the vote are missing: there is no " + file);
        }
        // Two fields, each after its length: the name of the message's type, and the message.
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
        try {
            String type = StandardCharsets.UTF_8.decode(field(content)).toString();
            StablePBMeta meta = StablePBMeta.parseFrom(field(content));
            if (type.equals(StablePBMeta.getDescriptor().getFullName())) {
                return meta.getTerm();
            }
        } catch (InvalidProtocolBufferException | IndexOutOfBoundsException | BufferUnderflowException e) {
            throw new DamagedDataException(file + " is corrupt: " + e);
        }
        throw new DamagedDataException(file + " is corrupt: it has no term");
    }

    private static ByteBuffer field(ByteBuffer content) {
        int length = content.getInt();
        ByteBuffer field = content.slice(content.position(), length);
        content.position(content.position() + length);
        return field;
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
