package io.myriad.store.server.cluster;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.Member;
import io.myriad.store.api.peer.FormatRequest;
import io.myriad.store.api.peer.FormatResponse;
import io.myriad.store.api.upgrade.UpgradeStatus;
import io.myriad.store.state.DataFormat;

/**
 * Finalizes an upgrade: when all members are healthy and know the latest format, each changes to it. If only some of
 * them have changed, the status still shows the old format, and finalizing again completes the change.
 */
public final class FormatUpgrade {

    private static final Logger log = LoggerFactory.getLogger(FormatUpgrade.class);

    /** Sends a {@link FormatRequest} to another member. The callback receives null if there was no response. */
    public interface Peers {
        void ask(long memberId, byte[] request, Consumer<byte @Nullable []> answer);
    }

    private final long self;
    private final DataFormat format;
    private final Supplier<List<Member>> members;
    private final Peers peers;
    private final BooleanSupplier healthy;

    /** @param healthy whether this member has a leader, has caught up, and can write */
    public FormatUpgrade(long self, DataFormat format, Supplier<List<Member>> members, Peers peers,
            BooleanSupplier healthy) {
        this.self = self;
        this.format = format;
        this.members = members;
        this.peers = peers;
        this.healthy = healthy;
    }

    /** Asks all members for their formats. Blocks. */
    public UpgradeStatus status() {
        return ask(FormatRequest.getDefaultInstance());
    }

    /**
     * Changes all members to the latest format. Blocks.
     *
     * @throws IOException with the obstacles, if a member is not ready for it or did not confirm it
     */
    public UpgradeStatus finalizeUpgrade() throws IOException {
        UpgradeStatus status = status();
        if (status.getObstaclesCount() == 0 && status.getFormat() < DataFormat.LATEST) {
            status = ask(FormatRequest.newBuilder().setFormat(DataFormat.LATEST).build());
        }
        if (status.getObstaclesCount() > 0) {
            throw new IOException(String.join("; ", status.getObstaclesList()));
        }
        return status;
    }

    private UpgradeStatus ask(FormatRequest request) {
        Map<Member, CompletableFuture<byte @Nullable []>> asked = new LinkedHashMap<>();
        for (Member member : members.get()) {
            CompletableFuture<byte @Nullable []> answer = new CompletableFuture<>();
            asked.put(member, answer);
            if (member.getID() == self) {
                answer(request.toByteArray(), answer::complete);
            } else {
                peers.ask(member.getID(), request.toByteArray(), answer::complete);
            }
        }
        UpgradeStatus.Builder status = UpgradeStatus.newBuilder().setFormat(DataFormat.LATEST)
                .setLatestFormat(DataFormat.LATEST);
        asked.forEach((member, answer) -> {
            String obstacle = add(answer.join(), request.getFormat(), status);
            if (obstacle != null) {
                status.addObstacles("member "
                        + (member.getName().isEmpty() ? Long.toHexString(member.getID()) : member.getName()) + " "
                        + obstacle);
            }
        });
        return status.build();
    }

    /** Adds a member's format to the status, and returns the member's obstacle, or null if it has none. */
    private static @Nullable String add(byte @Nullable [] answer, int requested, UpgradeStatus.Builder status) {
        if (answer == null) {
            return "does not respond";
        }
        FormatResponse response;
        try {
            response = FormatResponse.parseFrom(answer);
        } catch (InvalidProtocolBufferException e) {
            return "gives an invalid response";
        }
        if (response.getFormat() > 0) {
            status.setFormat(Math.min(status.getFormat(), response.getFormat()));
        }
        if (response.getLatestFormat() != DataFormat.LATEST) {
            return "runs another version";
        }
        if (response.getFormat() < requested) {
            return "could not change its format; see its log";
        }
        return response.getHealthy() ? null : "is not healthy";
    }

    /** Handles a request of a member. Does not block. */
    public void answer(byte[] request, Consumer<byte[]> answer) {
        Thread.ofVirtual().name("store-format").start(() -> {
            try {
                int requested = FormatRequest.parseFrom(request).getFormat();
                if (requested <= DataFormat.LATEST) {
                    format.raise(requested);
                }
            } catch (IOException e) {
                log.error("Failed to change the format of the data directory: {}", e.toString());
            }
            answer.accept(FormatResponse.newBuilder().setFormat(format.current()).setLatestFormat(DataFormat.LATEST)
                    .setHealthy(healthy.getAsBoolean()).build().toByteArray());
        });
    }
}
