package io.myriad.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Optional;

import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.server.cluster.Bootstrap;
import io.myriad.store.server.member.InitialState;

/** Gives an empty or damaged data directory to a new member, or refuses with the remedy. */
final class DirectoryPreparation {

    private static final Logger log = LoggerFactory.getLogger(DirectoryPreparation.class);

    private final StoreOptions options;
    private final DataDirectory directory;
    private final @Nullable SslContext tls;
    private final Rejoin.Listeners listeners;
    private volatile @Nullable String waiting;

    /** @param tls the client context for connections to peers; null for plaintext */
    DirectoryPreparation(StoreOptions options, DataDirectory directory, @Nullable SslContext tls,
            Rejoin.Listeners listeners) {
        this.options = options;
        this.directory = directory;
        this.tls = tls;
        this.listeners = listeners;
    }

    /** Returns the reason why the member waits for the others; null if it does not. Thread-safe. */
    @Nullable
    String waiting() {
        return waiting;
    }

    /** Prepares an empty directory. Blocks. */
    void begin() throws IOException {
        obtainMember("the data directory is empty");
    }

    /** Replaces a damaged member by a new one. Blocks, and changes nothing if a recovery is requested meanwhile. */
    void replace(DamagedDataException damage) throws IOException {
        ClusterOptions cluster = options.cluster();
        if (directory.isRecoveryRequested()) {
            throw new IOException("cannot recover from this member: " + damage.getMessage() + ". Delete "
                    + directory.recoveryRequest() + ", and use another member or a snapshot", damage);
        }
        if (!cluster.rejoinWhenEmpty() || cluster.forceNew() || cluster.others().isEmpty()) {
            throw new IOException(damage.getMessage() + ". " + (cluster.others().isEmpty()
                    ? "Restore a snapshot into a new installation"
                    : "Remove this member from the cluster, move its data directory elsewhere, and add it again")
                    + "; or, to continue alone with its remaining data and lose the rest, create the file "
                    + directory.recoveryRequest() + " and start it again", damage);
        }
        log.error("The member's data is damaged, so it must rejoin under a new ID: {}", damage.getMessage());
        obtainMember(String.valueOf(damage.getMessage()));
    }

    private void obtainMember(String cause) throws IOException {
        Path logDirectory = options.logDirectory();
        if (logDirectory != null) {
            directory.requireOwnLog(logDirectory);
        }
        try {
            Optional<NewMember> member = decide(cause);
            if (member.isPresent()) {
                create(member.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while asking the other members");
        }
    }

    private Optional<NewMember> decide(String cause) throws IOException, InterruptedException {
        if (!options.cluster().rejoinWhenEmpty()) {
            return Optional.of(new MemberBootstrap(options.cluster(), tls).decide());
        }
        try (Rejoin rejoin = new Rejoin(options.cluster(), directory, tls, listeners,
                reason -> report(cause + "; " + reason))) {
            return rejoin.await();
        } finally {
            waiting = null;
        }
    }

    private void report(String reason) {
        if (!reason.equals(waiting)) {
            waiting = reason;
            log.info("Waiting without a vote: {}", reason);
        }
    }

    private void create(NewMember member) throws IOException {
        Identity identity = member.identity();
        Path snapshot = options.cluster().snapshot();
        log.info("{} cluster {} as member {}", identity.joined() ? "Joining" : "Beginning",
                Long.toHexString(identity.clusterId()), Long.toHexString(identity.memberId()));
        directory.moveAside();
        // A request was meant for data that is gone, and must not separate the new member from its cluster.
        directory.endRecovery();
        directory.begin(member, raft -> {
            if (snapshot != null && !identity.joined()) {
                InitialState.make(snapshot, raft, member.members(), Bootstrap.diskOf(options.dataDirectory()));
            }
        });
    }
}
