package io.myriad.system.faults;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/** Records the events of one seed, and writes each to a file, with the time of day that the services' logs have. */
final class History implements AutoCloseable {
    private final LoadClock clock = new LoadClock();
    private final List<Event> events = new ArrayList<>();
    private final PrintWriter file;

    History(Path path) throws IOException {
        file = new PrintWriter(Files.newBufferedWriter(path), true);
    }

    long now() {
        return clock.now();
    }

    /** Lets time pass on its clock, so that clients yield on a busy machine. */
    void pace(int millis) throws InterruptedException {
        LoadClock.pass((long) (millis * clock.slowdown()));
    }

    /** Adds an event that is made from the current time. */
    synchronized <T extends Event> T add(LongFunction<T> factory) {
        T event = factory.apply(clock.now());
        events.add(event);
        file.println(Instant.now() + " " + Checks.seconds(event.time()) + " "
                + (event instanceof Event.Note note ? note.text() : event));
        return event;
    }

    void note(String text) {
        add(time -> new Event.Note(time, text));
    }

    synchronized List<Event> events() {
        return List.copyOf(events);
    }

    @Override
    public synchronized void close() {
        file.close();
    }
}
