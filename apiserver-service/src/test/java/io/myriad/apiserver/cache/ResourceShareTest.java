package io.myriad.apiserver.cache;

import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import io.myriad.api.StatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Resources that grow until they are rejected, in objects of a thousandth of the memory. */
final class ResourceShareTest {
    private static final long LIMIT = 1_000_000;
    private static final long OBJECT = 1_000;

    private final CacheMemory memory = new CacheMemory(LIMIT, 0, LIMIT, LIMIT);

    private void create(String resource, long used) {
        memory.requireShare(resource, used, OBJECT);
        memory.reserve(OBJECT);
        memory.addObjects(OBJECT);
        memory.release(OBJECT);
    }

    /** Returns the size at which a resource is rejected. */
    private long fill(String resource, long from) {
        long used = from;
        try {
            for (;; used += OBJECT) {
                create(resource, used);
            }
        } catch (StatusException e) {
            assertThat(e.status().code()).isEqualTo(507);
            return used;
        }
    }

    @Test
    void aRunawayResourceLeavesRoomForOthersAndPodsGetTheRest() {
        memory.addObjects(600_000);
        long reports = fill("reports.example.com", 0);
        assertThat(reports).isBetween(350_000L, 360_000L);
        assertThatThrownBy(() -> create("reports.example.com", reports)).hasMessageContaining("delete reports");
        create("replicasets.apps", 20_000);
        assertThat(fill("pods", 600_000) + reports + OBJECT).isEqualTo(LIMIT);
    }

    @Test
    void eventsGiveWayWithoutNewEvents() {
        AtomicLong events = new AtomicLong(400_000);
        memory.addObjects(events.get());
        memory.expiring(new CacheMemory.Expiring() {
            @Override
            public long bytes() {
                return events.get();
            }

            @Override
            public void makeRoom(long bytes) {
                if (events.get() + bytes > memory.roomForExpiring(events.get())) {
                    events.addAndGet(-2 * OBJECT);
                    memory.addObjects(-2 * OBJECT);
                }
            }
        });
        assertThat(fill("reports.example.com", 0)).isBetween(880_000L, 890_000L);
        create("pods", 0);
    }
}
