package io.myriad.api.value;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class CronScheduleTest {
    @ParameterizedTest(name = "{0} after {1}")
    @CsvSource(delimiter = '|', value = {
            "*/15 * * * *          | 2026-07-09T14:45:00Z    | 2026-07-09T15:00:00Z",
            "*/15 * * * *          | 2026-07-09T14:59:59.7Z  | 2026-07-09T15:00:00Z",
            "20-35/15 * * * *      | 2026-07-09T14:45:00Z    | 2026-07-09T15:20:00Z",
            "5/20 * * * ?          | 2026-07-09T14:26:00Z    | 2026-07-09T14:45:00Z",
            "0 6-16/4 * * MON-fri  | 2026-07-10T14:00:01Z    | 2026-07-13T06:00:00Z",
            "30 23 31 12 *         | 2026-07-09T00:00:00Z    | 2026-12-31T23:30:00Z",
            "0 0 29 Feb ?          | 2026-07-09T00:00:00Z    | 2028-02-29T00:00:00Z",
            "0 0 1,15 * sun        | 2026-07-09T00:00:00Z    | 2026-07-12T00:00:00Z",
            "0 0 */10 * sun        | 2026-07-09T00:00:00Z    | 2026-07-11T00:00:00Z",
            "0 0 1,15 * *          | 2026-07-09T00:00:00Z    | 2026-07-15T00:00:00Z",
            "@hourly               | 2026-07-09T14:00:00Z    | 2026-07-09T15:00:00Z",
            "@weekly               | 2026-07-09T14:00:00Z    | 2026-07-12T00:00:00Z",
            "@yearly               | 2026-07-09T14:00:00Z    | 2027-01-01T00:00:00Z",
            "@every 1h30m          | 2026-07-09T14:00:00.5Z  | 2026-07-09T15:30:00Z",
            "@every 10ms           | 2026-07-09T14:00:00Z    | 2026-07-09T14:00:01Z",
            "TZ=Asia/Tokyo 0 9 * * * | 2026-07-09T14:00:00Z  | 2026-07-10T00:00:00Z",
            "59 23 31 2 *          | 2026-07-09T14:00:00Z    |",
    })
    void findsTheNextTime(String schedule, Instant after, Instant next) {
        assertThat(CronSchedule.parse(schedule, ZoneOffset.UTC).next(after)).isEqualTo(next);
    }

    @ParameterizedTest(name = "{0} after {1}")
    @CsvSource(delimiter = '|', value = {
            "TZ=Australia/Lord_Howe 15 2 5 * * | 2026-03-28T12:00:00Z | 2026-04-04T15:45:00Z",
            "TZ=America/St_Johns 30 0 7 11 *   | 2010-11-06T12:00:00Z | 2010-11-07T04:00:00Z",
    })
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void advancesWhenClocksAreSetBackByHalfAnHourOrAcrossMidnight(String schedule, Instant after, Instant next) {
        assertThat(CronSchedule.parse(schedule, ZoneOffset.UTC).next(after)).isEqualTo(next);
    }

    @Test
    void leavesOutWhatSummerTimeSkips() {
        assertThat(times("30 2 * * *", "America/New_York", "2026-03-07T00:00:00Z", 2)).containsExactly(
                "2026-03-07T07:30:00Z", "2026-03-09T06:30:00Z");
        assertThat(times("0 * * * *", "America/New_York", "2026-03-08T05:30:00Z", 3)).containsExactly(
                "2026-03-08T06:00:00Z", "2026-03-08T07:00:00Z", "2026-03-08T08:00:00Z");
    }

    @Test
    void repeatsWhatTheEndOfSummerTimeRepeats() {
        assertThat(times("30 1 * * *", "America/New_York", "2026-11-01T00:00:00Z", 3)).containsExactly(
                "2026-11-01T05:30:00Z", "2026-11-01T06:30:00Z", "2026-11-02T06:30:00Z");
    }

    @Test
    void runsOnADayWithoutMidnight() {
        assertThat(times("0 12 24 4 *", "Africa/Cairo", "2026-04-01T00:00:00Z", 1))
                .containsExactly("2026-04-24T09:00:00Z");
    }

    private static List<String> times(String schedule, String zone, String after, int count) {
        CronSchedule cron = CronSchedule.parse(schedule, ZoneId.of(zone));
        List<String> times = new ArrayList<>();
        Instant time = Instant.parse(after);
        while (times.size() < count) {
            time = cron.next(time);
            times.add(String.valueOf(time));
        }
        return times;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "``           | empty spec string",
            "nope         | expected exactly 5 fields, found 1: [nope]",
            "* * * * * *  | expected exactly 5 fields, found 6: [* * * * * *]",
            "60 * * * *   | end of range (60) above maximum (59): 60",
            "* * 0 * *    | beginning of range (0) below minimum (1): 0",
            "* * * * 7    | end of range (7) above maximum (6): 7",
            "5-1 * * * *  | beginning of range (5) beyond end of range (1): 5-1",
            "1-2-3 * * * *| too many hyphens: 1-2-3",
            "1/2/3 * * * *| too many slashes: 1/2/3",
            "*/0 * * * *  | step of range should be a positive number: */0",
            "x * * * *    | failed to parse int from x: strconv.Atoi: parsing \"x\": invalid syntax",
            "TZ=0         | invalid schedule format: runtime error: slice bounds out of range [:-1]",
            "TZ=Mars 0 0 * * * | provided bad location Mars: unknown time zone Mars",
            "@never       | unrecognized descriptor: @never",
            "@every day   | failed to parse duration @every day: time: invalid duration \"day\"",
    })
    void saysWhatIsWrong(String schedule, String message) {
        assertThatThrownBy(() -> CronSchedule.parse(schedule, ZoneOffset.UTC)).hasMessage(message);
    }
}
