package io.myriad.store.server.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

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

    /** Reads the last written membership; {@link Membership#UNKNOWN} if there is no file. */
    public Membership read() throws IOException {
        return Files.exists(file) ? Membership.read(Files.readAllBytes(file)) : Membership.UNKNOWN;
    }

    /** Writes the membership and syncs it to disk. */
    void write(Membership membership) throws IOException {
        DurableFile.replace(file, membership.toBytes());
    }
}
