package io.myriad.api.value;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class CronScheduleFuzzTest extends FuzzTarget {
    private static final Instant NOW = Instant.parse("2026-03-28T12:00:00Z");

    @Override
    protected void accept(byte[] input) {
        CronSchedule schedule;
        try {
            schedule = CronSchedule.parse(text(input), ZoneId.of("Europe/Berlin"));
        } catch (IllegalArgumentException invalid) {
            return;
        }
        Instant next = schedule.next(NOW);
        if (next != null) {
            assertThat(next).isAfter(NOW);
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("*/5 1-3,22 ? jan-mar mon", "@daily", "@every 1h30m", "CRON_TZ=Australia/Lord_Howe 30 2 * * *",
                "0 0 31 2 *", ", * * * *", "TZ=UTC ".repeat(9_000) + "* * * * *",
                "TZ=Australia/Lord_Howe 15 2 5 * *");
    }
}
