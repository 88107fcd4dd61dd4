package io.myriad.controller.cronjob;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.CronSchedule;
import io.myriad.controller.model.Samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ScheduleTimesTest {
    private static ScheduleTimes timetable(String schedule, String last, @Nullable Long deadline) {
        return new ScheduleTimes(CronSchedule.parse(schedule, ZoneOffset.UTC), Instant.parse(last),
                deadline == null ? null : Duration.ofSeconds(deadline));
    }

    @ParameterizedTest(name = "{0} after {1} at {2}, deadline {3}")
    @CsvSource(delimiter = '|', value = {
            "0 * * * *          | 2026-05-19T10:00:00Z | 2026-05-19T10:59:59Z |     |                      | false",
            "0 * * * *          | 2026-05-19T10:00:00Z | 2026-05-19T11:00:01Z |     | 2026-05-19T11:00:00Z | false",
            "0 * * * *          | 2026-05-19T10:00:00Z | 2026-05-19T14:30:00Z |     | 2026-05-19T14:00:00Z | false",
            "0 * * * *          | 2026-05-19T10:00:00Z | 2036-05-19T14:30:00Z |     | 2036-05-19T14:00:00Z | true",
            "0 * * * *          | 2026-05-19T10:00:00Z | 2026-05-29T14:30:00Z | 60  |                      | false",
            "0 * * * *          | 2026-05-19T10:00:00Z | 2026-05-29T14:00:30Z | 60  | 2026-05-29T14:00:00Z | false",
            "30 6-16/4 * * 1-5  | 2026-05-15T14:30:00Z | 2026-05-18T07:00:00Z |     | 2026-05-18T06:30:00Z | false",
            "30 6-16/4 * * 1-5  | 2026-05-15T14:30:00Z | 2026-05-17T07:00:00Z |     |                      | false",
            "@every 1h          | 2026-05-19T10:07:00Z | 2026-05-19T13:30:00Z |     | 2026-05-19T13:07:00Z | false",
    })
    void makesUpForTheLastRunThatWasMissed(String schedule, String last, Instant now, Long deadline, Instant latest,
            boolean tooMany) {
        ScheduleTimes.Due due = timetable(schedule, last, deadline).due(now);

        assertThat(due.latest()).isEqualTo(latest);
        assertThat(due.tooMany()).isEqualTo(tooMany);
    }

    @ParameterizedTest(name = "{0} after {1} at {2}")
    @CsvSource(delimiter = '|', value = {
            "0 * * * *    | 2026-05-19T10:00:00Z | 2026-05-19T10:10:00Z | 3000100",
            "0 * * * *    | 2026-05-19T10:00:00Z | 2026-05-19T14:10:00Z | 3000100",
            "@every 1h    | 2026-05-19T10:07:00Z | 2026-05-19T13:30:00Z | 2220100",
            "0 0 31 2 *   | 2026-05-19T10:00:00Z | 2026-05-19T10:10:00Z | 31536000000",
    })
    void comesBackForTheNextRun(String schedule, String last, Instant now, long millis) {
        assertThat(timetable(schedule, last, null).waitMillis(now)).isEqualTo(millis);
    }

    @Test
    void refusesAScheduleWithoutTimes() {
        assertThatThrownBy(() -> timetable("0 0 31 2 *", "2026-05-19T10:00:00Z", null)
                .due(Instant.parse("2026-05-19T10:10:00Z")))
                .hasMessage("time difference between two schedules is less than 1 second");
    }

    @Test
    void acceptsTheLongestStartingDeadline() {
        JsonNode tree = Samples
                .json("{'spec':{'schedule':'0 * * * *','timeZone':'UTC','startingDeadlineSeconds':" + Long.MAX_VALUE
                        + "},'status':{'lastScheduleTime':'2026-05-19T10:00:00Z'}}");

        assertThat(CronJobSync.timetable(null, tree).due(Instant.parse("2026-05-19T11:30:00Z")).latest())
                .isEqualTo("2026-05-19T11:00:00Z");
    }
}
