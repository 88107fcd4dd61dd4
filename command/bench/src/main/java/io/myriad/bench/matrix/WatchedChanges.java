package io.myriad.bench.matrix;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Selection;
import io.myriad.control.client.Watch;
import io.myriad.control.client.WatchListener;
import io.myriad.terminal.UserError;

/** Changes of objects, each of which ends when all watches of the collection have delivered its event. */
final class WatchedChanges implements Operation, WatchListener {

    private static final int WATCHES = 20;
    private static final int EVENT_LIMIT_SECONDS = 30;

    private final Operation change;
    private final List<String> names;
    private final Map<String, Semaphore> events;
    private final List<Watch> watches;
    private volatile String ended = "";

    /** @param names the objects that the requests change in turn */
    WatchedChanges(Operation change, List<String> names, ApiClient client, Copies copies, String accept) {
        this.change = change;
        this.names = names;
        this.events = names.stream().collect(Collectors.toMap(name -> name, _ -> new Semaphore(0)));
        String selector = copies.selector("");
        ApiRequest request = ApiRequest.of("GET", copies.collection().text()).withAccept(accept)
                .withQuery(ApiRequest.query(Map.of("watch", "true", "labelSelector", selector, "resourceVersion",
                        client.list(copies.collection(), Selection.labels(selector), 1, "").resourceVersion())));
        this.watches = Stream.generate(() -> client.watch(request, this)).limit(WATCHES).toList();
    }

    @Override
    public void event(EventType type, ApiObject object) {
        Objects.requireNonNull(events.get(object.name())).release();
    }

    @Override
    public void closed(@Nullable Throwable why) {
        ended = why == null ? "; the server has ended a watch" : "; a watch has failed: " + why.getMessage();
    }

    @Override
    public void send(int number) throws InterruptedException {
        change.send(number);
        if (!Objects.requireNonNull(events.get(names.get(number % names.size()))).tryAcquire(WATCHES,
                EVENT_LIMIT_SECONDS, TimeUnit.SECONDS)) {
            throw new UserError("a watch has not delivered an event within " + EVENT_LIMIT_SECONDS + " s" + ended);
        }
    }

    @Override
    public void close() throws InterruptedException {
        watches.forEach(Watch::close);
        change.close();
    }
}
