package io.myriad.controller.disruption;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.control.informer.Informer;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.Pod;

/**
 * Finds the desired replicas of pods' controllers: from informer caches for built-in kinds, otherwise from the scale
 * subresource.
 */
final class Scales {
    /** Thrown if the expected number of a budget's pods cannot be determined. */
    static final class UncountableException extends Exception {
        private static final long serialVersionUID = 1L;

        UncountableException(String why) {
            super(why);
        }
    }

    /**
     * The expected scale of a budget's pods.
     *
     * @param replicas the sum of the desired replicas of their controllers
     * @param unmanaged whether any pod has no controller
     */
    record Expected(int replicas, boolean unmanaged) {}

    private record Scale(String uid, int replicas) {}

    private final ControllerContext context;
    private final Discovery discovery;
    private final Informer<CachedObject> replicationControllers;
    private final Informer<CachedObject> replicaSets;
    private final Informer<CachedObject> deployments;

    Scales(Discovery discovery, ControllerContext context) {
        this.context = context;
        this.discovery = discovery;
        this.replicationControllers = context.informers().replicationControllers();
        this.replicaSets = context.informers().replicaSets();
        this.deployments = context.informers().deployments();
    }

    Expected of(Collection<Pod> pods) throws UncountableException {
        Map<String, Integer> replicas = new HashMap<>();
        Map<String, Boolean> asked = new HashMap<>();
        boolean unmanaged = false;
        for (Pod pod : pods) {
            OwnerReference owner = pod.meta().controller();
            if (owner == null) {
                unmanaged = true;
            } else if (asked.putIfAbsent(owner.uid(), true) == null) {
                Scale scale = scale(pod.meta().namespace(), owner);
                if (scale == null) {
                    throw new UncountableException("found no controllers for pod \"" + pod.meta().name() + "\"");
                }
                replicas.put(scale.uid, scale.replicas);
            }
        }
        return new Expected(replicas.values().stream().mapToInt(Integer::intValue).sum(), unmanaged);
    }

    private @Nullable Scale scale(String namespace, OwnerReference owner) throws UncountableException {
        return switch (owner.apiVersion() + " " + owner.kind()) {
            case "v1 ReplicationController" -> cached(replicationControllers, namespace, owner);
            case "apps/v1 ReplicaSet" -> replicaSet(namespace, owner);
            default -> asked(namespace, owner);
        };
    }

    /** Returns the scale of a ReplicaSet or, if a Deployment controls it, of that Deployment. */
    private @Nullable Scale replicaSet(String namespace, OwnerReference owner) {
        CachedObject replicaSet = replicaSets.get(namespace, owner.name());
        if (replicaSet == null || !replicaSet.meta().uid().equals(owner.uid())) {
            return null;
        }
        OwnerReference deployment = replicaSet.meta().controller();
        return deployment != null && deployment.kind().equals("Deployment")
                ? cached(deployments, namespace, deployment)
                : scale(replicaSet);
    }

    private static @Nullable Scale cached(Informer<CachedObject> informer, String namespace, OwnerReference owner) {
        CachedObject found = informer.get(namespace, owner.name());
        return found == null || !found.meta().uid().equals(owner.uid()) ? null : scale(found);
    }

    private static Scale scale(CachedObject workload) {
        return new Scale(workload.meta().uid(), workload.tree().path("spec").path("replicas").asInt(1));
    }

    private @Nullable Scale asked(String namespace, OwnerReference owner) throws UncountableException {
        Discovery.ApiResource resource = resource(owner);
        try {
            ObjectNode scale = context.client()
                    .get(ApiPath.of(resource.name()).in(namespace).named(owner.name()).sub("scale"));
            JsonNode uid = scale.path("metadata").path("uid");
            return uid.asString("").equals(owner.uid())
                    ? new Scale(owner.uid(), scale.path("spec").path("replicas").asInt(0))
                    : null;
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
            // NotFound with an object name means that the owner is missing; without one, that the kind has no scale
            // subresource.
            if (e.status().details() != null && !e.status().details().name().isEmpty()) {
                return null;
            }
            throw new UncountableException(
                    resource.name().groupResource() + " does not implement the scale subresource");
        }
    }

    private Discovery.ApiResource resource(OwnerReference owner) throws UncountableException {
        GroupVersionKind kind = GroupVersionKind.of(owner.apiVersion(), owner.kind());
        Discovery.ApiResource known = discovery.find(kind);
        if (known == null) {
            throw new UncountableException(
                    "no matches for kind \"" + owner.kind() + "\" in version \"" + owner.apiVersion() + "\"");
        }
        return known;
    }
}
