package io.myriad.store.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The active alarms of the cluster. Modified by the apply thread; any thread may read.
 *
 * <p>An alarm raised by a quota is disarmed by its member when there is space again; as in etcd, one raised by a client
 * stays until a client disarms it.
 */
public final class Alarms {

    /** Maximum number of active alarms. A limit is needed because clients may name members that do not exist. */
    public static final int MAX_ALARMS = 1000;

    private static final Comparator<Alarm> ORDER = Comparator.comparing(Alarm::type)
            .thenComparing(Alarm::memberId, Long::compareUnsigned);

    private volatile List<Alarm> raised = List.of();

    /** Alarm types, as in etcd's {@code AlarmType}, where 0 is {@code NONE}. */
    public enum Type {
        NO_SPACE, CORRUPT;

        private static final Type[] VALUES = values();

        /** Returns the value of {@code AlarmType}. */
        public int number() {
            return ordinal() + 1;
        }

        /** Returns the type for an {@code AlarmType} value, or null if there is none. */
        public static @Nullable Type of(int number) {
            return number < 1 || number > VALUES.length ? null : VALUES[number - 1];
        }
    }

    /**
     * An active alarm.
     *
     * @param memberId the member that the alarm is about
     * @param byQuota whether a quota check raised the alarm and may therefore disarm it
     */
    public record Alarm(long memberId, Type type, boolean byQuota) {

        private boolean isSame(Alarm other) {
            return memberId == other.memberId && type == other.type;
        }
    }

    /** Returns all alarms, ordered by type and member. */
    public List<Alarm> all() {
        return raised;
    }

    /** Whether any member has raised an alarm of a type. */
    public boolean isRaised(Type type) {
        List<Alarm> current = raised;
        return !current.isEmpty() && current.stream().anyMatch(alarm -> alarm.type == type);
    }

    /**
     * Activates an alarm; returns false if there are too many. If a client raises an alarm that a quota has raised,
     * only a client can disarm it afterwards.
     */
    boolean raise(Alarm alarm) {
        List<Alarm> next = new ArrayList<>(raised);
        Alarm before = next.stream().filter(alarm::isSame).findFirst().orElse(null);
        if (before == null && next.size() >= MAX_ALARMS) {
            return false;
        }
        next.remove(before);
        next.add(before == null
                ? alarm
                : new Alarm(alarm.memberId, alarm.type, alarm.byQuota && before.byQuota));
        next.sort(ORDER);
        raised = List.copyOf(next);
        return true;
    }

    /** Disarms an alarm; returns false if it was not active. A quota can disarm only alarms raised by a quota. */
    boolean disarm(Alarm alarm) {
        List<Alarm> next = new ArrayList<>(raised);
        boolean lowered = next.removeIf(each -> each.isSame(alarm) && (each.byQuota || !alarm.byQuota));
        raised = List.copyOf(next);
        return lowered;
    }

    /** Replaces all alarms by those of a snapshot. */
    void restore(Collection<Alarm> alarms) {
        raised = alarms.stream().sorted(ORDER).toList();
    }
}
