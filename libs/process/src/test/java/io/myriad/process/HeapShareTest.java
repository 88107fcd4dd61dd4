package io.myriad.process;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static io.myriad.process.HeapShare.API_BODIES;
import static io.myriad.process.HeapShare.API_HISTORY;
import static io.myriad.process.HeapShare.API_LOADING;
import static io.myriad.process.HeapShare.API_OBJECTS;
import static io.myriad.process.HeapShare.API_REQUESTS;
import static io.myriad.process.HeapShare.INFORMERS;
import static io.myriad.process.HeapShare.STORE_STATE;
import static io.myriad.process.HeapShare.STORE_UNSAVED;
import static org.assertj.core.api.Assertions.assertThat;

class HeapShareTest {
    private static final long HEAP = 1_000_000;
    /** A collector that has less than this to work in does nothing else. */
    private static final long MOST = HEAP * 82 / 100;

    @Test
    void allSharesOfAProcessFitAtTheSameTime() {
        for (List<HeapShare> service : List.of(List.of(STORE_STATE, STORE_UNSAVED),
                List.of(API_OBJECTS, API_HISTORY, API_LOADING, API_BODIES, API_REQUESTS, HeapShare.API_CONVERSIONS),
                List.of(INFORMERS, HeapShare.SCHEDULER_EVENTS),
                List.of(INFORMERS, HeapShare.NODE_EVENTS))) {
            assertThat(service.stream().mapToLong(share -> share.of(HEAP, false)).sum()).as("%s", service)
                    .isLessThanOrEqualTo(MOST);
        }
        assertThat(Stream.of(HeapShare.values()).mapToLong(share -> share.of(HEAP, true)).sum())
                .isLessThanOrEqualTo(MOST);
    }
}
