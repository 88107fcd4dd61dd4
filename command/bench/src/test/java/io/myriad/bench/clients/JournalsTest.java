package io.myriad.bench.clients;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class JournalsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final WriteJournal journal = new WriteJournal(nanos::get);

    @Test
    void anEventIsMissedOnlyIfItWasDueAndCameNeitherBeforeNorAfterTheResponse() {
        journal.event(1);
        List.of(1, 2, 3, 4).forEach(version -> journal.acknowledged("a", version, 0));
        journal.event(3);
        assertThat(journal.take(3).missed()).isOne();
        journal.event(4);
        assertThat(journal.take(4).missed()).isZero();
    }

    @Test
    void aMissingOrOlderObjectIsALostWrite() {
        journal.read("missing", 5, 0);
        journal.read("older", 5, 4);
        journal.read("same", 5, 5);
        journal.read("newer", 5, 6);
        assertThat(journal.take(0).lost()).isEqualTo(2);
    }

    @Test
    void aPauseThatHasNotEndedCounts() {
        nanos.set(10);
        journal.acknowledged("a", 1, 7);
        nanos.set(100);
        assertThat(journal.take(0)).isEqualTo(new WriteJournal.Summary(1, 90, 3, 0, 0));
    }

    @Test
    void aLeaderThatAcquiresItsLeaseAgainHasChanged() {
        LeaderTerms terms = new LeaderTerms();
        assertThat(terms.changes()).isEmpty();
        terms.lease(1, "a", "10:00");
        terms.write("first", 2, 100);
        terms.lease(3, "a", "10:00");
        terms.lease(4, "", "10:01");
        terms.lease(5, "a", "10:02");
        terms.write("second", 6, 350);
        assertThat(terms.changes()).hasValue(1);
        assertThat(terms.pausesNanos()).containsExactly(250L);
        terms.startPhase();
        assertThat(terms.changes()).hasValue(0);
    }
}
