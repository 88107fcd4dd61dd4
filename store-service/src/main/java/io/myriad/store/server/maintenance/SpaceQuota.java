package io.myriad.store.server.maintenance;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.AlarmRequest;
import io.myriad.store.api.AlarmType;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.consensus.Proposer;
import io.myriad.store.state.Alarms;

/**
 * The storage quota: bytes of used pages, history included, not the length of the page file, which is defragmented
 * continuously. The member that would exceed it rejects the operation and raises the NOSPACE alarm; then the whole
 * cluster rejects writes that add data. Deletes, compactions and lease revocations always work, and the member disarms
 * its alarm when there is space again.
 *
 * <p>The last part of each limit can be reserved for updates. Other writes are rejected there without an alarm.
 *
 * <p>In-flight operations are still applied, so usage can exceed the quota by as much as a member has in flight.
 * Thread-safe.
 */
public final class SpaceQuota {

    /** The alarm is disarmed below this percentage of the limit, to avoid flapping. */
    static final int ROOM_PERCENT = 95;

    /** Writes wait for a checkpoint above this percentage of the memory limit. */
    static final int TIGHT_PERCENT = 85;

    private static final Logger log = LoggerFactory.getLogger(SpaceQuota.class);

    private final long limitBytes;
    private final long memoryLimitBytes;
    private final int reservePercent;
    private final long memberId;
    private final Alarms alarms;
    private final Proposer proposer;
    private final AtomicBoolean proposing = new AtomicBoolean();
    private boolean wasInReserve;

    /**
     * @param limitBytes limit for the size on disk; negative for no limit
     * @param memoryLimitBytes limit for the index and cached values in memory
     */
    public SpaceQuota(long limitBytes, long memoryLimitBytes, int reservePercent, long memberId, Alarms alarms,
            Proposer proposer) {
        this.limitBytes = limitBytes;
        this.memoryLimitBytes = memoryLimitBytes;
        this.reservePercent = reservePercent;
        this.memberId = memberId;
        this.alarms = alarms;
        this.proposer = proposer;
    }

    /**
     * Whether memory is nearly full, so that writes should wait for a checkpoint, which frees memory, instead of
     * failing.
     */
    public boolean isMemoryTight(long memoryBytes) {
        return memoryBytes >= memoryLimitBytes / 100 * TIGHT_PERCENT;
    }

    /** Whether the quota admits an operation. Those that only remove data are always admitted. */
    public boolean admits(Command command, @Nullable Operation decoded, int payloadBytes, long usedBytes,
            long memoryBytes) {
        return !adds(command, decoded) || (limitBytes < 0 || usedBytes + payloadBytes <= limitBytes)
                && memoryBytes + payloadBytes <= memoryLimitBytes;
    }

    /** Whether this usage reaches into the part of a limit that is reserved for updates. */
    public boolean isInReserve(long usedBytes, long memoryBytes) {
        return reservePercent > 0 && exceeds(100 - reservePercent, usedBytes, memoryBytes);
    }

    /** Rejections keep the usage just below the reserve, so it is reported from one percent less. */
    private boolean isAtReserve(long usedBytes, long memoryBytes) {
        return reservePercent > 0 && exceeds(99 - reservePercent, usedBytes, memoryBytes);
    }

    private boolean exceeds(int percent, long usedBytes, long memoryBytes) {
        return (limitBytes >= 0 && usedBytes > limitBytes / 100 * percent)
                || memoryBytes > memoryLimitBytes / 100 * percent;
    }

    /** Describes why writes are rejected; empty if they are not. */
    public Optional<String> shortage(long usedBytes, long memoryBytes) {
        boolean alarmed = alarms.isRaised(Alarms.Type.NO_SPACE);
        if (!alarmed && !isAtReserve(usedBytes, memoryBytes)) {
            return Optional.empty();
        }
        return Optional.of("the store is full"
                + (alarmed ? " and accepts only deletions" : " and has little or no room for new keys")
                + ": " + (usedBytes >> 20) + (limitBytes < 0 ? "" : " of " + (limitBytes >> 20)) + " MiB of data, "
                + (memoryBytes >> 20) + " of " + (memoryLimitBytes >> 20)
                + " MiB of memory; delete objects, or raise --quota-backend-bytes or the heap size");
    }

    /** Whether an operation may add data. */
    public static boolean adds(Command command, @Nullable Operation decoded) {
        return switch (command) {
            case PUT, LEASE_GRANT -> true;
            case TXN -> decoded == null || decoded.mayPut();
            default -> false;
        };
    }

    /** Rejects an operation after raising the alarm, so that the client can find out why. */
    public void refuse(long memoryBytes, Consumer<Reply> completion) {
        if (alarms.isRaised(Alarms.Type.NO_SPACE) || !propose(AlarmRequest.AlarmAction.ACTIVATE,
                () -> completion.accept(StoreError.NO_SPACE))) {
            completion.accept(StoreError.NO_SPACE);
            return;
        }
        if (memoryBytes >= memoryLimitBytes / 100 * ROOM_PERCENT) {
            log.warn(
                    "Memory quota of {} MiB exceeded, rejecting writes that add data: compact the history or raise the heap size",
                    memoryLimitBytes >> 20);
        } else {
            log.warn("Quota of {} bytes exceeded, rejecting writes that add data", limitBytes);
        }
    }

    /** Disarms this member's alarm when there is space again. To be called several times a second. */
    public void doWork(long usedBytes, long memoryBytes) {
        boolean inReserve = isAtReserve(usedBytes, memoryBytes);
        if (inReserve && !wasInReserve) {
            shortage(usedBytes, memoryBytes).ifPresent(reason -> log.warn("Low on space: {}", reason));
        }
        wasInReserve = inReserve;
        if (!alarms.all().contains(new Alarms.Alarm(memberId, Alarms.Type.NO_SPACE, true))) {
            return;
        }
        if (!exceeds(ROOM_PERCENT, usedBytes, memoryBytes)) {
            propose(AlarmRequest.AlarmAction.DEACTIVATE, () -> {});
        }
    }

    /** Proposes to activate or deactivate the alarm; returns false if another such proposal is in flight. */
    private boolean propose(AlarmRequest.AlarmAction action, Runnable then) {
        if (!proposing.compareAndSet(false, true)) {
            return false;
        }
        byte[] request = AlarmRequest.newBuilder().setAction(action).setMemberID(memberId)
                .setAlarm(AlarmType.NOSPACE).build().toByteArray();
        proposer.propose(Command.MEMBER_ALARM, request, reply -> {
            proposing.set(false);
            if (reply instanceof StoreError error) {
                log.warn("Failed to update NOSPACE alarm: {}", error.text());
            } else if (action == AlarmRequest.AlarmAction.DEACTIVATE) {
                log.info("Storage usage is below the quota again, accepting writes");
            }
            then.run();
        });
        return true;
    }
}
