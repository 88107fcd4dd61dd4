package io.myriad.hollow.time;

import java.util.ArrayList;
import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A hashed timing wheel: a ring of slots, one per tick. A timer is stored in the slot of its tick, with the number of
 * full turns until it is due. Scheduling and cancelling take constant time, and a tick visits only its own slot.
 *
 * <p>Example with 10 ms ticks and 8 slots: a 30 ms timer is 3 slots ahead with 0 turns, and a 100 ms timer is 2 slots
 * ahead with 1 turn. A timer never fires early, and at most one tick late.
 */
public final class TimingWheel {
    private static final Logger log = LoggerFactory.getLogger(TimingWheel.class);

    /** The delay before a task that has thrown is retried. */
    private static final long RETRY_MILLIS = 1_000;
    static final int SLOTS = 4096;
    public static final long TICK_MILLIS = 10;

    /** A one-shot timer. */
    public static final class Timer {
        private final Runnable task;
        private int turns;
        private boolean cancelled;

        private Timer(Runnable task) {
            this.task = task;
        }

        /** Prevents the task from running. */
        public void cancel() {
            cancelled = true;
        }
    }

    private final List<List<Timer>> slots = new ArrayList<>(SLOTS);
    private long tick;
    private int size;

    public TimingWheel(long nowMillis) {
        for (int i = 0; i < SLOTS; i++) {
            slots.add(new ArrayList<>(0));
        }
        this.tick = nowMillis / TICK_MILLIS;
    }

    /** Runs the task after a delay, counted from the last {@link #advance}. */
    public Timer after(long delayMillis, Runnable task) {
        Timer timer = new Timer(task);
        schedule(timer, delayMillis);
        return timer;
    }

    private void schedule(Timer timer, long delayMillis) {
        long ticks = Math.max(1, Math.ceilDiv(delayMillis, TICK_MILLIS) + 1);
        timer.turns = (int) Math.min(Integer.MAX_VALUE, (ticks - 1) / SLOTS);
        slots.get((int) ((tick + ticks) % SLOTS)).add(timer);
        size++;
    }

    /**
     * Like {@link #after}, but rounds the deadline up to a multiple of {@code stepMillis}, so that nearby timers fire
     * together.
     */
    public Timer afterAtLeast(long delayMillis, long stepMillis, Runnable task) {
        long due = millis() + delayMillis;
        return after(Math.ceilDiv(due, stepMillis) * stepMillis - millis(), task);
    }

    /** Returns the time of the last {@link #advance}. It never decreases. */
    public long millis() {
        return tick * TICK_MILLIS;
    }

    /** Returns the time from the last {@link #advance} until a timer may be due, up to a limit. */
    public long idleMillis(long maxMillis) {
        long ticks = 1;
        while (ticks < maxMillis / TICK_MILLIS && slots.get((int) ((tick + ticks) % SLOTS)).isEmpty()) {
            ticks++;
        }
        return ticks * TICK_MILLIS;
    }

    /** Advances the time and runs all timers that are due. */
    public void advance(long nowMillis) {
        long now = nowMillis / TICK_MILLIS;
        while (tick < now) {
            tick++;
            int slot = (int) (tick % SLOTS);
            List<Timer> timers = slots.get(slot);
            if (!timers.isEmpty()) {
                slots.set(slot, new ArrayList<>(0)); // a task may schedule a timer into this same slot
                timers.forEach(timer -> turn(timer, slot));
            }
        }
    }

    private void turn(Timer timer, int slot) {
        size--;
        if (timer.cancelled) {
            return;
        }
        if (timer.turns > 0) {
            timer.turns--;
            slots.get(slot).add(timer);
            size++;
        } else {
            try {
                timer.task.run();
            } catch (RuntimeException | Error e) {
                log.error("Unexpected error in a timer, retrying", e);
                schedule(timer, RETRY_MILLIS);
            }
        }
    }

    /** Returns the number of timers, including cancelled ones whose slot has not been visited yet. */
    int size() {
        return size;
    }
}
