package io.myriad.controller.rootca;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.Timer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.NamespaceInfo;

/** Publishes the {@code kube-root-ca.crt} ConfigMap in every active namespace, and reverts changes to it. */
public final class RootCaCertificatePublisher implements LoopController {
    private static final String CONFIG_MAP = "kube-root-ca.crt";
    private static final String KEY = "ca.crt";
    private static final String DESCRIPTION_KEY = "kubernetes.io/description";
    private static final String DESCRIPTION = "The authorities by which a pod verifies the API server at its address "
            + "inside the cluster (kubernetes.default.svc). Not meant for anything else.";
    private static final int WORKERS = 8;
    /** Exponential histogram buckets, starting at 1 ms. */
    private static final Duration[] BOUNDS = IntStream.range(0, 15).mapToObj(i -> Duration.ofMillis(1L << i))
            .toArray(Duration[]::new);

    private final ControllerContext context;
    private final String authorities;
    private final Informer<NamespaceInfo> namespaces;
    private final Informer<Boolean> configMaps;
    private final ControlLoop<ObjectKey> loop;

    /** @param authorities the root CA certificates in PEM format */
    public RootCaCertificatePublisher(String authorities, ControllerContext context) {
        this.context = context;
        this.authorities = authorities;
        this.namespaces = context.informers().namespaces();
        this.configMaps = context.informers().own(InformerSpec.of(Resources.CONFIG_MAPS, this::isRight)
                .select(Selection.fields("metadata.name=" + CONFIG_MAP)));
        this.loop = ControlLoop.over(namespaces, context, WORKERS, this::reconcile);
        namespaces.addHandler(ControlLoop.enqueueing(loop));
        configMaps.addHandler(InformerHandler.ofKey(key -> loop.enqueue(ObjectKey.of(key.namespace()))));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    /** Whether a ConfigMap has the expected content. Only this result is cached. */
    private Boolean isRight(ApiObject object) {
        JsonNode data = object.tree().path("data");
        return data.size() == 1 && data.has(KEY) && data.path(KEY).asString("").equals(authorities)
                && !object.tree().path("metadata").path("annotations").path(DESCRIPTION_KEY).asString("").isEmpty();
    }

    private Requeue reconcile(ObjectKey key) {
        long start = System.nanoTime();
        String code = "500";
        try {
            Requeue again = publish(key);
            code = "200";
            return again;
        } catch (StatusException e) {
            code = Integer.toString(e.status().code());
            throw e;
        } finally {
            context.registry().counter("root_ca_cert_publisher_sync_total", "code", code).increment();
            Timer.builder("root_ca_cert_publisher_sync_duration_seconds").tag("code", code)
                    .serviceLevelObjectives(BOUNDS).register(context.registry())
                    .record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
        }
    }

    private Requeue publish(ObjectKey key) {
        NamespaceInfo namespace = namespaces.get(key);
        Boolean right = configMaps.get(key.name(), CONFIG_MAP);
        if (namespace == null || !namespace.active() || Boolean.TRUE.equals(right)) {
            return Requeue.NONE;
        }
        ApiPath path = ApiPath.of(Resources.CONFIG_MAPS).in(key.name());
        ObjectNode configMap = JsonNodes.FACTORY.objectNode();
        ObjectNode metadata = configMap.putObject("metadata");
        metadata.putObject("annotations").put(DESCRIPTION_KEY, DESCRIPTION);
        configMap.putObject("data").put(KEY, authorities);
        try {
            if (right == null) {
                metadata.put("name", CONFIG_MAP);
                context.client().create(path, configMap.put("apiVersion", "v1").put("kind", "ConfigMap"));
            } else {
                ObjectNode there = context.client().get(path.named(CONFIG_MAP));
                there.set("data", configMap.path("data"));
                there.withObject("metadata").withObject("annotations").put(DESCRIPTION_KEY, DESCRIPTION);
                context.client().update(path.named(CONFIG_MAP), there);
            }
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.ALREADY_EXISTS && e.status().reason() != StatusReason.NOT_FOUND
                    && !ApiErrors.isNamespaceTerminating(e)) {
                throw e;
            }
        }
        return Requeue.NONE;
    }
}
