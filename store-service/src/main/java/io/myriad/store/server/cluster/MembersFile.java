package io.myriad.store.server.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.disk.DurableFile;
import io.myriad.store.state.Membership;

/**
 * The last known list of members, in a file. Peer addresses are needed before the log can be applied, because only a
 * quorum knows the commit index. The replicated list is in the page file; this copy may be a change or two ahead.
 */
public final class MembersFile {

    private static final String NAME = "members";

    private final Path file;

    /** @param directory the directory with the log and the page file */
    public MembersFile(Path directory) {
        file = directory.resolve(NAME);
    }

    /**
     * Reads the last written membership.
     *
     * @throws DamagedDataException if the file is missing or invalid
     */
    public Membership read() throws IOException {
        if (Files.notExists(file)) {
            throw new DamagedDataException("the list of members is missing: there is no " + file);
        }
        byte[] content = Files.readAllBytes(file);
        try {
            Membership members = Membership.read(content);
            members.list().forEach(member -> member.getPeerURLsList().forEach(MembersFile::requireAddress));
            if (members.known()) {
                return members;
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new DamagedDataException(file + " is corrupt: " + e);
        }
        throw new DamagedDataException(file + " is corrupt: it has no list of members");
    }

    private static void requireAddress(String url) {
        URI parsed = URI.create(url);
        if (parsed.getHost() == null || parsed.getPort() < 0) {
            throw new IllegalArgumentException("invalid peer URL " + url);
        }
    }

    /** Writes the membership and syncs it to disk. */
    public void write(Membership membership) throws IOException {
        DurableFile.replace(file, membership.toBytes());
    }
}
