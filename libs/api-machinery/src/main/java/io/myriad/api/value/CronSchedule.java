package io.myriad.api.value;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRulesProvider;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The schedule of a CronJob: five cron fields, a descriptor such as {@code @daily}, or {@code @every 1h30m}. Times that
 * a daylight saving transition skips are skipped, and those that it repeats are repeated. Immutable.
 */
public final class CronSchedule {
    private static final String EVERY = "@every ";
    private static final Map<String, String> DESCRIPTORS = Map.of("@yearly", "0 0 1 1 *", "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *", "@weekly", "0 0 * * 0", "@daily", "0 0 * * *", "@midnight", "0 0 * * *", "@hourly",
            "0 * * * *");
    /**
     * Number of years searched for the next time. A schedule without a match by then, such as 31 February, never runs.
     */
    private static final int YEARS_MAX = 5;

    private final Fields fields;
    private final ZoneId zone;
    /** The interval of an {@code @every} schedule; otherwise null. */
    private final @Nullable Duration period;

    private record Fields(Field minutes, Field hours, Field days, Field months, Field weekdays) {
        static final Fields ALL = of("* * * * *");

        static Fields of(String text) {
            String[] parts = text.strip().split("\\s+");
            int count = text.isBlank() ? 0 : parts.length;
            if (count != 5) {
                throw new IllegalArgumentException(
                        "expected exactly 5 fields, found " + count + ": [" + String.join(" ", parts) + "]");
            }
            return new Fields(Field.of(parts[0], 0, 59, List.of()), Field.of(parts[1], 0, 23, List.of()),
                    Field.of(parts[2], 1, 31, List.of()),
                    Field.of(parts[3], 1, 12,
                            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov",
                                    "dec")),
                    Field.of(parts[4], 0, 6, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat")));
        }

        /**
         * Whether the day matches. It must match both day of month and day of week if one of them is an asterisk, and
         * otherwise either.
         */
        boolean hasDay(ZonedDateTime time) {
            boolean day = days.has(time.getDayOfMonth());
            boolean weekday = weekdays.has(time.getDayOfWeek().getValue() % 7);
            return days.any || weekdays.any ? day && weekday : day || weekday;
        }
    }

    /**
     * The values that a cron field matches.
     *
     * @param bits one bit per matching value
     * @param any whether the field is an asterisk without a step
     */
    private record Field(long bits, boolean any) {
        boolean has(int number) {
            return (bits >>> number & 1) == 1;
        }

        static Field of(String text, int min, int max, List<String> names) {
            long bits = 0;
            boolean any = false;
            for (String range : text.split(",")) {
                if (!range.isEmpty()) {
                    Field one = range(range, min, max, names);
                    bits |= one.bits;
                    any |= one.any;
                }
            }
            return new Field(bits, any);
        }

        private static Field range(String text, int min, int max, List<String> names) {
            String[] parts = text.split("/", -1);
            String[] ends = parts[0].split("-", -1);
            boolean all = ends[0].equals("*") || ends[0].equals("?");
            if (!all && ends.length > 2) {
                throw new IllegalArgumentException("too many hyphens: " + text);
            }
            int first = all ? min : number(ends[0], min, names);
            int last = all ? max : ends.length == 2 ? number(ends[1], min, names) : first;
            if (parts.length > 2) {
                throw new IllegalArgumentException("too many slashes: " + text);
            }
            int step = parts.length == 2 ? number(parts[1], 0, List.of()) : 1;
            if (parts.length == 2 && ends.length == 1) {
                last = max; // a start without an end runs to the maximum: 5/15 means 5-59/15
            }
            check(first >= min, "beginning of range (" + first + ") below minimum (" + min + "): " + text);
            check(last <= max, "end of range (" + last + ") above maximum (" + max + "): " + text);
            check(first <= last, "beginning of range (" + first + ") beyond end of range (" + last + "): " + text);
            check(step > 0, "step of range should be a positive number: " + text);
            long bits = 0;
            for (long number = first; number <= last; number += step) {
                bits |= 1L << number;
            }
            return new Field(bits, all && step == 1);
        }

        private static int number(String text, int min, List<String> names) {
            int named = names.indexOf(text.toLowerCase(Locale.ROOT));
            if (named >= 0) {
                return named + min;
            }
            int number;
            try {
                number = Integer.parseInt(text);
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(
                        "failed to parse int from " + text + ": strconv.Atoi: parsing \"" + text
                                + "\": invalid syntax",
                        e);
            }
            check(number >= 0, "negative number (" + number + ") not allowed: " + text);
            return number;
        }

        private static void check(boolean valid, String message) {
            if (!valid) {
                throw new IllegalArgumentException(message);
            }
        }
    }

    private CronSchedule(Fields fields, ZoneId zone, @Nullable Duration period) {
        this.fields = fields;
        this.zone = zone;
        this.period = period;
    }

    /**
     * Parses a schedule.
     *
     * @param zone the time zone of its fields
     * @throws IllegalArgumentException if it is invalid, with the message of robfig/cron, which upstream uses
     */
    public static CronSchedule parse(String text, ZoneId zone) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("empty spec string");
        }
        return text.startsWith("TZ=") || text.startsWith("CRON_TZ=") ? parseZoned(text) : parseTimes(text, zone);
    }

    private static CronSchedule parseTimes(String text, ZoneId zone) {
        if (!text.startsWith("@")) {
            return new CronSchedule(Fields.of(text), zone, null);
        }
        String word = DESCRIPTORS.get(text);
        if (word != null) {
            return new CronSchedule(Fields.of(word), zone, null);
        }
        if (!text.startsWith(EVERY)) {
            throw new IllegalArgumentException("unrecognized descriptor: " + text);
        }
        try {
            long seconds = GoDuration.parse(text.substring(EVERY.length())) / 1_000_000_000;
            return new CronSchedule(Fields.ALL, zone, Duration.ofSeconds(Math.max(1, seconds)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("failed to parse duration " + text + ": " + e.getMessage(), e);
        }
    }

    /**
     * Parses a schedule with a {@code TZ=} or {@code CRON_TZ=} prefix. Upstream rejects new ones, but still runs those
     * that are stored.
     */
    private static CronSchedule parseZoned(String text) {
        int space = text.indexOf(' ');
        if (space < 0) {
            throw new IllegalArgumentException(
                    "invalid schedule format: runtime error: slice bounds out of range [:-1]");
        }
        String name = text.substring(text.indexOf('=') + 1, space);
        ZoneId zone = zone(name);
        if (zone == null) {
            throw new IllegalArgumentException("provided bad location " + name + ": unknown time zone " + name);
        }
        return parseTimes(text.substring(space).strip(), zone);
    }

    /** Returns the time zone with an IANA name, or null if it is unknown. */
    public static @Nullable ZoneId zone(String name) {
        return ZoneRulesProvider.getAvailableZoneIds().contains(name) ? ZoneId.of(name) : null;
    }

    /** Returns the next scheduled time after the given one, or null if there is none within five years. */
    public @Nullable Instant next(Instant after) {
        Instant second = after.truncatedTo(ChronoUnit.SECONDS);
        if (period != null) {
            return second.plus(period);
        }
        if (fields.minutes.bits == 0 || fields.hours.bits == 0) {
            return null; // a field with only commas matches nothing; the search would visit every minute
        }
        ZonedDateTime time = second.plusSeconds(1).atZone(zone);
        int lastYear = time.getYear() + YEARS_MAX;
        while (time.getYear() <= lastYear) {
            if (!fields.months.has(time.getMonthValue())) {
                time = advanceTo(time, time.toLocalDate().withDayOfMonth(1).plusMonths(1));
            } else if (!fields.hasDay(time)) {
                time = advanceTo(time, time.toLocalDate().plusDays(1));
            } else if (!fields.hours.has(time.getHour())) {
                // Advance by seconds: truncating the local time could cross a UTC offset change backwards and loop
                // forever.
                time = time.plusSeconds(3600 - time.getMinute() * 60L - time.getSecond());
            } else if (!fields.minutes.has(time.getMinute()) || time.getSecond() != 0) {
                time = time.plusSeconds(60L - time.getSecond());
            } else {
                return time.toInstant();
            }
        }
        return null;
    }

    /**
     * Advances to the start of a later day. If clocks are set back across midnight it occurs twice, and the first
     * occurrence may be in the past.
     */
    private ZonedDateTime advanceTo(ZonedDateTime time, LocalDate day) {
        ZonedDateTime start = day.atStartOfDay(zone);
        return start.isAfter(time) ? start : time.plusSeconds(60L - time.getSecond());
    }
}
