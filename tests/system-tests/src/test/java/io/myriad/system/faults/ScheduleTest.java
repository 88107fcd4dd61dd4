package io.myriad.system.faults;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import static io.myriad.system.faults.Instance.APISERVER_1;
import static io.myriad.system.faults.Instance.APISERVER_2;
import static io.myriad.system.faults.Instance.STORE_1;
import static io.myriad.system.faults.Instance.STORE_2;
import static org.assertj.core.api.Assertions.assertThat;

final class ScheduleTest {
    private static final List<Episode> EPISODES = LongStream.rangeClosed(1, 60).mapToObj(Schedule::of)
            .flatMap(List::stream).toList();

    @Test
    void aSeedDeterminesItsSchedule() {
        assertThat(Schedule.of(7)).isEqualTo(Schedule.of(7)).isNotEqualTo(Schedule.of(8));
    }

    @Test
    void eachEpisodeHasTwoOrThreeFaultsAndHealsThem() {
        assertThat(EPISODES).allSatisfy(episode -> assertThat(episode.faults()).hasSizeBetween(2, 3)
                .containsExactlyInAnyOrderElementsOf(episode.healing()));
    }

    @Test
    void sixtySeedsHaveEveryKindOfFault() {
        assertThat(EPISODES.stream().flatMap(episode -> episode.faults().stream()).<Class<?>>map(Fault::getClass))
                .contains(Fault.class.getPermittedSubclasses());
    }

    @Test
    void serviceIsDemandedOnlyOfAnIntactServerWithAQuorum() {
        Episode tolerable = pauses(STORE_1, APISERVER_1);
        assertThat(tolerable.writableServers()).containsExactly(APISERVER_2);
        assertThat(tolerable.allowsRollouts()).isTrue();
        assertThat(pauses(STORE_1, STORE_2).writableServers()).isEmpty();
        assertThat(pauses(STORE_1, Instance.SCHEDULER).allowsRollouts()).isFalse();
    }

    private static Episode pauses(Instance first, Instance second) {
        List<Fault> faults = List.of(new Fault.Pause(first), new Fault.Pause(second));
        return new Episode(faults, faults, 0, 0);
    }
}
