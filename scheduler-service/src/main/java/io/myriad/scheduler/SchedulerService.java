package io.myriad.scheduler;

import java.io.IOException;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.version.Features;
import io.myriad.control.client.ApiClient;
import io.myriad.control.component.ReplicatedComponent;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.queue.QueueDelays;
import io.myriad.process.HeapShare;
import io.myriad.scheduler.config.ExtenderSettings;
import io.myriad.scheduler.config.Scheduling;
import io.myriad.scheduler.core.ClusterState;
import io.myriad.scheduler.core.Extenders;
import io.myriad.scheduler.core.Profile;
import io.myriad.scheduler.core.ProfileScheduler;
import io.myriad.scheduler.extender.HttpExtenders;
import io.myriad.scheduler.loop.Input;
import io.myriad.scheduler.loop.SchedulingLoop;
import io.myriad.scheduler.queue.QueueSnapshot;
import io.myriad.scheduler.queue.SchedulingQueue;
import io.myriad.starter.Service;

/** The scheduler of one replica. Every replica maintains the cluster state; only the leader schedules pods. */
public final class SchedulerService implements Service, ReplicatedComponent.Workers {
    private static final Logger log = LoggerFactory.getLogger(SchedulerService.class);
    private static final long STOP_MILLIS = 5_000;

    private final ReplicatedComponent component;
    private final Features features;
    private final Map<String, EventRecorder> events = new LinkedHashMap<>();
    private final ApiPodWriter writer;
    private final SchedulingLoop loop;
    private final Thread thread;

    SchedulerService(Scheduling scheduling, Features features, ReplicatedComponent component, MeterRegistry registry)
            throws IOException {
        this.component = component;
        this.features = features;
        List<String> names = scheduling.profiles().stream().map(Profile::schedulerName).toList();
        if (!scheduling.withoutEffect().isEmpty()) {
            log.info("Without effect in the configuration: {}", String.join(", ", scheduling.withoutEffect()));
        }
        ApiClient client = component.client();
        names.forEach(name -> events.put(name, new EventRecorder(client, EventRecorder.Api.EVENTS, name,
                name + "-" + component.identity(), Clock.systemUTC(), registry,
                HeapShare.SCHEDULER_EVENTS.bytes() / names.size())));
        ExtenderObjects objects = new ExtenderObjects(client);
        HttpExtenders extenders = scheduling.extenders().isEmpty()
                ? null
                : new HttpExtenders(scheduling.extenders(), objects);
        if (!scheduling.extenders().stream().allMatch(ExtenderSettings::knowsNodes)) {
            objects.watchNodes(component.informers());
        }
        this.writer = new ApiPodWriter(client, events, Clock.systemUTC(), extenders,
                () -> ClusterWatch.preventsPreemption(component.informers()));
        SchedulerMetrics metrics = new SchedulerMetrics(registry, names);
        ClusterState cluster = new ClusterState();
        List<ProfileScheduler> algorithms = scheduling.profiles().stream()
                .map(profile -> ProfileScheduler.of(profile, cluster,
                        Objects.requireNonNullElse(extenders, Extenders.NONE), RandomGenerator.getDefault()))
                .toList();
        this.loop = new SchedulingLoop(cluster, algorithms,
                new SchedulingQueue(scheduling.firstBackoffMillis(), scheduling.longestBackoffMillis(), metrics),
                writer, metrics);
        QueueDelays.register(registry, "scheduling", loop::delaySeconds);
        this.thread = Thread.ofPlatform().name("scheduling")
                .uncaughtExceptionHandler(
                        (ended, failure) -> component.fail("the scheduling loop has stopped", failure))
                .unstarted(() -> loop.run(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
    }

    /** @throws IOException when the secure port cannot be served */
    @Override
    public void start() throws IOException {
        writer.answerTo(loop::submit);
        thread.start();
        component.start(this);
    }

    @Override
    public CompletableFuture<Void> sync() {
        return new ClusterWatch(component.informers(), features, loop::submit).start();
    }

    @Override
    public void startWorking() {
        loop.submit(new Input.Leading(true, new CompletableFuture<>()));
    }

    @Override
    public CompletableFuture<Void> stopWorking() {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        loop.submit(new Input.Leading(false, stopped));
        return stopped;
    }

    @Override
    public Map<String, Supplier<String>> pages() {
        return Map.of(PodResourcesPage.PATH, new PodResourcesPage(component.client()));
    }

    /** Asks the scheduling loop, which owns the queue, for a snapshot of it. */
    CompletableFuture<QueueSnapshot> queue() {
        CompletableFuture<QueueSnapshot> snapshot = new CompletableFuture<>();
        loop.submit(new Input.Inspect(snapshot));
        return snapshot;
    }

    @Override
    public boolean isLive() { return component.isLive(); }

    @Override
    public void close() {
        component.stop();
        thread.interrupt();
        try {
            thread.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        events.values().forEach(EventRecorder::close);
        component.close();
    }
}
