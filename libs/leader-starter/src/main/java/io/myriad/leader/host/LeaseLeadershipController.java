package io.myriad.leader.host;

import java.net.HttpURLConnection;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ConfigMapList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.kubernetes.commons.leader.Leader;
import org.springframework.cloud.kubernetes.commons.leader.LeaderProperties;
import org.springframework.cloud.kubernetes.fabric8.leader.Fabric8LeadershipController;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.LeaderEventPublisher;

import io.myriad.control.election.Leadership;

/**
 * A leadership controller whose candidate is eligible exactly while it holds the Lease. The superclass decides by pod
 * readiness instead, which keeps a former holder named for as long as its pod is Ready.
 *
 * <p>Every write reads the ConfigMap, then checks the Lease, then updates with the resource version that it read. Every
 * term changes the ConfigMap, because an annotation records the holder and its term. A former holder therefore either
 * sees that it has lost the Lease, or gets a conflict if its successor has written in between.
 */
final class LeaseLeadershipController extends Fabric8LeadershipController {
    private static final String HOLDER_ANNOTATION_PREFIX = "myriad.io/holder.";
    /** All roles share the ConfigMap, so a conflict is expected when several of them hand over at once. */
    private static final int MAX_ATTEMPTS = 5;

    private final Leadership leadership;
    private final Context context;
    private final KubernetesClient client;
    private final String holderAnnotation;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicLong term = new AtomicLong();

    LeaseLeadershipController(Leadership leadership, Context context, Candidate candidate, LeaderProperties properties,
            LeaderEventPublisher events, KubernetesClient client) {
        super(candidate, properties, events, client);
        this.leadership = leadership;
        this.context = context;
        this.client = client;
        this.holderAnnotation = HOLDER_ANNOTATION_PREFIX + candidate.getRole();
    }

    /** Makes the next {@link #update} write the entry even if the ConfigMap still names this replica. */
    void beginTerm() {
        term.incrementAndGet();
    }

    /** Names this replica in the ConfigMap if it holds the Lease, and removes its own entry if it does not. */
    @Override
    public void update() {
        reconcileWithRetries(true);
    }

    /** Removes this replica's own entry. */
    @Override
    public void revoke() {
        reconcileWithRetries(false);
    }

    private void reconcileWithRetries(boolean eligible) {
        lock.lock();
        try {
            for (int attempt = 1;; attempt++) {
                try {
                    handleLeaderChange(reconcile(eligible));
                    return;
                } catch (KubernetesClientException failure) {
                    if (failure.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == MAX_ATTEMPTS) {
                        throw failure;
                    }
                }
            }
        } catch (RuntimeException failure) {
            if (eligible && leadership.isLeader()) {
                notifyOnFailedToAcquire();
            }
            throw failure;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the leader that the ConfigMap names afterwards. */
    private @Nullable Leader reconcile(boolean eligible) {
        ConfigMap current = configMaps().withName(leaderProperties.getConfigMapName()).get();
        if (eligible && leadership.isLeader()) {
            claim(current);
            return new Leader(candidate.getRole(), candidate.getId());
        }
        if (current == null) {
            return null;
        }
        if (holderOf(current).startsWith(leadership.identity() + "/")) {
            configMaps().resource(new ConfigMapBuilder(current).removeFromData(getLeaderKey()).editMetadata()
                    .removeFromAnnotations(holderAnnotation).endMetadata().build()).update();
            return null;
        }
        Leader named = extractLeader(current.getData());
        // An entry with this pod's name was left by an earlier container, and does not make this replica the leader.
        return named != null && named.isCandidate(candidate) ? null : named;
    }

    private void claim(@Nullable ConfigMap current) {
        if (current == null && !leaderProperties.isCreateConfigMap()) {
            throw new IllegalStateException("ConfigMap " + leaderProperties.getConfigMapName()
                    + " does not exist: create it, or set spring.cloud.kubernetes.leader.create-config-map=true");
        }
        ConfigMap claimed = new ConfigMapBuilder(current == null ? emptyConfigMap() : current)
                .addToData(getLeaderData(candidate)).editMetadata()
                .addToAnnotations(holderAnnotation, leadership.identity() + "/" + term.get()).endMetadata().build();
        if (current == null) {
            configMaps().resource(claimed).create();
        } else if (!claimed.equals(current)) {
            configMaps().resource(claimed).update();
        }
    }

    private ConfigMap emptyConfigMap() {
        return new ConfigMapBuilder().withNewMetadata().withName(leaderProperties.getConfigMapName())
                .addToLabels(PROVIDER_KEY, PROVIDER).addToLabels(KIND_KEY, KIND).endMetadata().build();
    }

    private String holderOf(ConfigMap configMap) {
        return configMap.getMetadata().getAnnotations().getOrDefault(holderAnnotation, "");
    }

    private NonNamespaceOperation<ConfigMap, ConfigMapList, Resource<ConfigMap>> configMaps() {
        return client.configMaps().inNamespace(leaderProperties.getNamespace(client.getNamespace()));
    }

    /** Notifies the candidate only. The application event follows the Lease, whether or not the host cluster is up. */
    @Override
    protected void notifyOnGranted() {
        try {
            candidate.onGranted(context);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    protected void notifyOnRevoked() {
        candidate.onRevoked(context);
    }

    /** Pods are not watched, because their readiness has no bearing on leadership. */
    @Override
    protected void restartLeaderReadinessWatcher() {}
}
