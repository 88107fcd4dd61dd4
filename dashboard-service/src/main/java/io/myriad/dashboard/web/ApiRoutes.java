package io.myriad.dashboard.web;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.HandlerFunction;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.myriad.analysis.Workload;
import io.myriad.dashboard.action.Actions;
import io.myriad.dashboard.feed.Details;
import io.myriad.dashboard.feed.Feed;
import io.myriad.dashboard.feed.Update;

/** The routes below {@code /api}. They serve only the page of the same release. */
public final class ApiRoutes {
    static final int STREAMS_MAX = 16;
    /** A page then reconnects, which checks its session again. */
    private static final Duration STREAM_LIFETIME = Duration.ofHours(1);

    private interface Action {
        Record run(Actions actions, UnaryOperator<String> field) throws IOException, InterruptedException;
    }

    private final Function<Feed.Query, Feed> feeds;
    private final Details details;
    private final @Nullable Actions actions;
    private final Semaphore streams = new Semaphore(STREAMS_MAX);

    /** Creates the routes; without actions, they only read. */
    public ApiRoutes(Function<Feed.Query, Feed> feeds, Details details, @Nullable Actions actions) {
        this.feeds = feeds;
        this.details = details;
        this.actions = actions;
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/stream", this::stream)
                .GET("/api/node", read(name -> details.node(name.apply("name"))))
                .GET("/api/workload",
                        read(name -> details.workload(
                                new Workload(name.apply("kind"), name.apply("namespace"), name.apply("name")))))
                .GET("/api/pod", read(name -> details.pod(name.apply("namespace"), name.apply("name"))))
                .GET("/api/log",
                        read(name -> details.log(name.apply("namespace"), name.apply("name"), name.apply("container"))))
                .GET("/api/events",
                        read(name -> details.events(name.apply("namespace"), name.apply("kind"), name.apply("name"))))
                .POST("/api/fail", act((enabled, field) -> enabled.fail(field.apply("selector"), field.apply("kind"))))
                .POST("/api/recover", act((enabled, field) -> enabled.recover(field.apply("selector"))))
                .POST("/api/scale", act((enabled, field) -> enabled.scale(field.apply("pool"), field.apply("nodes"))))
                .POST("/api/impact", act((enabled, field) -> enabled.impact(field.apply("selector"),
                        field.apply("pool"), field.apply("nodes"))))
                .build();
    }

    private Mono<ServerResponse> stream(ServerRequest request) {
        Feed feed = feeds.apply(new Feed.Query(request.queryParam("group").orElse("zone"),
                request.queryParam("search").orElse("").strip(), request.queryParam("namespace").orElse("")));
        Flux<Update> updates = Flux.defer(() -> streams.tryAcquire()
                ? onDemand(feed::next, Feed.INTERVAL).take(STREAM_LIFETIME).doFinally(_ -> streams.release())
                : Flux.error(new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS,
                        "The dashboard serves at most " + STREAMS_MAX + " pages at a time.")));
        return ServerResponse.ok().contentType(MediaType.TEXT_EVENT_STREAM).body(updates, Update.class);
    }

    /** Computes a value at each interval, except while the subscriber has no demand. */
    static <T> Flux<T> onDemand(Callable<T> next, Duration interval) {
        return Flux.interval(Duration.ZERO, interval).onBackpressureLatest().concatMap(_ -> blocking(next), 0);
    }

    private static HandlerFunction<ServerResponse> read(Function<UnaryOperator<String>, Record> reader) {
        return request -> respond(() -> reader.apply(parameter -> request.queryParam(parameter)
                .filter(value -> !value.matches("\\.{0,2}") && !value.contains("/"))
                .orElseThrow(() -> new IllegalArgumentException(parameter + " must be a name"))));
    }

    private HandlerFunction<ServerResponse> act(Action action) {
        Actions enabled = actions;
        return request -> enabled == null
                ? Mono.error(new ResponseStatusException(HttpStatus.FORBIDDEN,
                        "actions are off; start the dashboard with --actions"))
                : request.formData().flatMap(
                        form -> respond(
                                () -> action.run(enabled, field -> Objects.toString(form.getFirst(field), ""))));
    }

    private static Mono<ServerResponse> respond(Callable<Record> work) {
        return blocking(work).flatMap(result -> ServerResponse.ok().bodyValue(result));
    }

    /** Runs work on a virtual thread, to its end even if the browser disconnects. */
    static <T> Mono<T> blocking(Callable<T> work) {
        return Mono.fromCallable(work).subscribeOn(Schedulers.fromExecutor(Thread::startVirtualThread)).cache();
    }
}
