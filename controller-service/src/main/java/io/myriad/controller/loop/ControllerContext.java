package io.myriad.controller.loop;

import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import io.micrometer.core.instrument.MeterRegistry;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Schema;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.control.client.ApiClient;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.queue.Backlogs;
import io.myriad.controller.model.ClusterInformers;

/**
 * The dependencies of a controller.
 *
 * @param name the controller's name
 * @param features the emulated version and its feature gates
 * @param client the fenced API client, which rejects writes unless this replica is the leader
 * @param informers the shared informers
 * @param registry the metrics registry
 * @param clock the wall clock for timestamps
 * @param nanoTime the monotonic clock for delays
 * @param random the source of jitter
 * @param afterStart runs slow startup work once this replica has become the leader and all controllers have started
 * @param backlogs shared by the work queues of all controllers
 */
public record ControllerContext(String name, Features features, ApiClient client, ClusterInformers informers,
        MeterRegistry registry,
        InstantSource clock, LongSupplier nanoTime, RandomGenerator random, Executor afterStart, Backlogs backlogs) {

    /** Creates the context from which those of all controllers are {@linkplain #named derived}. */
    public ControllerContext(String name, Features features, ApiClient client, ClusterInformers informers,
            MeterRegistry registry, InstantSource clock, LongSupplier nanoTime, RandomGenerator random,
            Executor afterStart) {
        this(name, features, client, informers, registry, clock, nanoTime, random, afterStart, new Backlogs());
    }
    /** Returns a copy for the controller, or part of a controller, with the given name. */
    public ControllerContext named(String newName) {
        return new ControllerContext(newName, features, client, informers, registry, clock, nanoTime, random,
                afterStart, backlogs);
    }

    /** See {@link Schema#serves}. */
    public boolean serves(Feature feature, GroupVersionResource resource) {
        return Schema.serves(features, feature, resource);
    }

    /** Returns an event recorder. As upstream, its events name no reporting instance. */
    public EventRecorder recorder(String component) {
        return new EventRecorder(client, EventRecorder.Api.CORE, component, "", clock, registry);
    }
}
