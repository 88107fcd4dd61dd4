package io.myriad.system.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.myriad.system.faults.Event.Reset;
import io.myriad.system.faults.Event.Value;
import io.myriad.system.faults.Event.Write;

/** The watches of one server have each change once and in order. They deliver an acknowledged write in time, or end. */
final class WatchCheck {
    /** The guarantee is 10 s. The rest allows for the way to the client on a busy machine. */
    static final Duration SILENCE_LIMIT = Duration.ofSeconds(15);
    /** The start of the keys that are watched. */
    static final String WATCHED = "configmaps/";

    private final Instance server;
    private final List<String> found = new ArrayList<>();
    private final List<Write> undelivered = new ArrayList<>();
    private Map<String, Value> known = new HashMap<>();
    private long version;
    private boolean open;
    private boolean paused;
    private long liveSince;

    private WatchCheck(Instance server) {
        this.server = server;
    }

    static List<String> violations(List<Event> history, Instance server, long now) {
        List<Reset> resets = Checks.all(history, Reset.class).toList();
        WatchCheck check = new WatchCheck(server);
        for (Event event : history) {
            check.accept(event);
            if (resets.stream().anyMatch(reset -> reset.began() <= event.time() && event.time() <= reset.time())) {
                check.undelivered.clear();
            }
        }
        check.checkSilence(now);
        return check.found;
    }

    private void accept(Event event) {
        checkSilence(event.time());
        if (event instanceof Write write && write.key().startsWith(WATCHED)) {
            undelivered.add(write);
        } else if (event instanceof Event.WatchOpened opened && opened.server() == server) {
            known = new HashMap<>(opened.known());
            version = opened.version();
            open = true;
            liveSince = event.time();
        } else if (event instanceof Event.WatchEnded ended && ended.server() == server) {
            open = false;
        } else if (event instanceof Event.Paused pause && pause.instance() == server) {
            paused = pause.paused();
            liveSince = event.time();
        } else if (event instanceof Event.Delivery delivery && delivery.server() == server) {
            deliver(delivery);
        }
        undelivered
                .removeIf(write -> known.getOrDefault(write.key(), new Value(0, 0)).number() >= write.value().number());
    }

    private void deliver(Event.Delivery delivery) {
        Value before = known.getOrDefault(delivery.key(), new Value(0, 0));
        String text = delivery.key() + " " + delivery.value() + " from " + server + " at "
                + Checks.seconds(delivery.time());
        if (delivery.deleted()) {
            found.add("deleted although no owner is gone: " + text);
        } else if (delivery.value().version() <= version) {
            found.add("event out of order: " + text + ", after version " + version);
        } else if (delivery.value().number() != before.number() + 1) {
            found.add("missed event: " + text + ", after " + before);
        }
        known.put(delivery.key(), delivery.value());
        version = delivery.value().version();
    }

    private void checkSilence(long now) {
        if (open && !paused && !undelivered.isEmpty()
                && now - Math.max(liveSince, undelivered.getFirst().time()) > SILENCE_LIMIT.toNanos()) {
            found.add("silent watch: " + server + " has neither ended it nor delivered "
                    + Checks.describe(undelivered.getFirst()) + " by " + Checks.seconds(now));
            open = false;
        }
    }
}
