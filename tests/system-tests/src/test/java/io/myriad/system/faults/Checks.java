package io.myriad.system.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.myriad.system.faults.Event.Read;
import io.myriad.system.faults.Event.Reset;
import io.myriad.system.faults.Event.Value;
import io.myriad.system.faults.Event.Write;

/** Finds the violations of Myriad's guarantees in a history, whose events are in the order of their times. */
final class Checks {
    /** A seed with fewer acknowledged writes proves nothing. */
    static final int WRITES_MIN = 50;

    /**
     * The operations between two resets.
     *
     * @param writes with those that the earlier reset has kept
     * @param undone the writes that a restore has undone
     */
    private record Epoch(List<Write> writes, List<Write> undone, List<Read> reads) {}

    private Checks() {}

    /** Returns the violations so far. */
    static List<String> violations(List<Event> history, long now) {
        List<String> found = new ArrayList<>();
        for (Epoch epoch : epochs(history)) {
            checkWrites(epoch.writes(), found);
            checkReads(epoch, found);
        }
        for (Instance server : Instance.SERVERS) {
            found.addAll(WatchCheck.violations(history, server, now));
        }
        checkRefusal(history, found);
        all(history, Event.Allocations.class).forEach(list -> list.holders().forEach((resource, holders) -> {
            if (holders.size() > 1) {
                found.add("allocated twice: " + resource + " to " + holders + " at " + seconds(list.time()));
            }
        }));
        return found;
    }

    /** Returns the violations in the history of a whole seed. */
    static List<String> finalViolations(List<Event> history, long now) {
        List<String> found = violations(history, now);
        long writes = all(history, Write.class).count();
        if (writes < WRITES_MIN) {
            found.add("too few writes: " + writes + " were acknowledged, and a seed needs " + WRITES_MIN);
        }
        return found;
    }

    private static List<Epoch> epochs(List<Event> history) {
        List<Epoch> epochs = new ArrayList<>();
        List<Write> kept = List.of();
        List<Write> undone = new ArrayList<>();
        long start = Long.MIN_VALUE;
        Reset last = new Reset(Long.MAX_VALUE, Long.MAX_VALUE, 0, false);
        for (Reset reset : Stream.concat(all(history, Reset.class), Stream.of(last)).toList()) {
            long from = start;
            List<Write> writes = Stream.concat(kept.stream(),
                    all(history, Write.class).filter(write -> write.began() > from && write.time() < reset.began()))
                    .toList();
            epochs.add(new Epoch(writes, List.copyOf(undone),
                    all(history, Read.class).filter(read -> read.began() > from && read.time() < reset.began())
                            .toList()));
            kept = writes.stream().filter(write -> write.value().version() <= reset.kept()).toList();
            if (reset.exact()) {
                writes.stream().filter(write -> write.value().version() > reset.kept()).forEach(undone::add);
            }
            start = reset.time();
        }
        return epochs;
    }

    /** A write that reuses a number or a revision has replaced an acknowledged one. */
    private static void checkWrites(List<Write> writes, List<String> found) {
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            writes.subList(0, i).stream().filter(earlier -> replaces(write, earlier)).findFirst()
                    .ifPresent(earlier -> found.add("lost write: " + describe(earlier) + ", then " + describe(write)));
        }
    }

    private static boolean replaces(Write write, Write earlier) {
        return (earlier.key().equals(write.key()) && write.value().number() <= earlier.value().number())
                || write.value().version() == earlier.value().version()
                || (earlier.time() < write.began() && write.value().version() < earlier.value().version());
    }

    /** A read has every number that was acknowledged or read before it began. */
    private static void checkReads(Epoch epoch, List<String> found) {
        List<Event> known = Stream.<Event>concat(epoch.writes().stream(), epoch.reads().stream())
                .sorted(Comparator.comparingLong(Event::time)).toList();
        Map<String, Long> numbers = new HashMap<>();
        int next = 0;
        for (Read read : epoch.reads().stream().sorted(Comparator.comparingLong(Read::began)).toList()) {
            for (; known.get(next).time() < read.began(); next++) {
                if (known.get(next) instanceof Write write) {
                    numbers.merge(write.key(), write.value().number(), Math::max);
                } else if (known.get(next) instanceof Read earlier) {
                    earlier.found().forEach((key, value) -> numbers.merge(key, value.number(), Math::max));
                }
            }
            numbers.forEach((key, number) -> {
                Value value = read.found().get(key);
                if (read.covers(key) && value == null) {
                    found.add("missing object: " + describe(read) + " lacks " + key);
                } else if (value != null && value.number() < number) {
                    found.add("stale read: " + describe(read) + " has " + key + " " + value + " after " + number);
                }
            });
            epoch.undone().stream().filter(write -> write.value().equals(read.found().get(write.key()))).forEach(
                    write -> found.add("incomplete restore: " + describe(read) + " has " + describe(write)));
        }
    }

    private static void checkRefusal(List<Event> history, List<String> found) {
        all(history, Event.QuorumLost.class).forEach(loss -> {
            long end = all(history, Reset.class).mapToLong(Reset::began).filter(began -> began > loss.time())
                    .findFirst().orElse(Long.MAX_VALUE);
            all(history, Write.class).filter(write -> write.began() > loss.time() && write.time() < end).findFirst()
                    .ifPresent(write -> found.add("write without a quorum's data: " + describe(write)));
        });
    }

    static <T extends Event> Stream<T> all(List<Event> history, Class<T> kind) {
        return history.stream().filter(kind::isInstance).map(kind::cast);
    }

    static String describe(Write write) {
        return write.key() + " " + write.value() + " through " + write.server() + " at " + seconds(write.time());
    }

    private static String describe(Read read) {
        return read.scope() + " from " + read.server() + " at " + seconds(read.time());
    }

    static String seconds(long nanos) {
        return "%.3f s".formatted(nanos / 1e9);
    }
}
