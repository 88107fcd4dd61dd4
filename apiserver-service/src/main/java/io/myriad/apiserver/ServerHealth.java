package io.myriad.apiserver;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.http.endpoint.HealthChecks;
import io.myriad.apiserver.http.endpoint.HealthChecks.Scope;

/** The lifecycle phase of the server, as reported by its health checks. */
final class ServerHealth {
    private static final String KEYS = "kms-providers";
    private static final List<String> BOOTSTRAP_HOOKS = List.of("poststarthook/start-system-namespaces-controller",
            "poststarthook/rbac/bootstrap-roles", "poststarthook/scheduling/bootstrap-system-priority-classes",
            "poststarthook/bootstrap-controller", "poststarthook/start-kubernetes-service-cidr-controller",
            "poststarthook/apiservice-registration-controller",
            "poststarthook/priority-and-fairness-config-producer");

    private final CompletableFuture<Void> bootstrapped = new CompletableFuture<>();
    private final AtomicBoolean stopping = new AtomicBoolean();

    /**
     * @param storeAnswers whether the store is readable
     * @param stale whether the watch caches have stopped following the store
     * @param keysAnswer whether all KMS plugins are healthy, or null if none can be configured
     */
    HealthChecks checks(BooleanSupplier storeAnswers, BooleanSupplier stale, @Nullable BooleanSupplier keysAnswer) {
        List<String> names = new ArrayList<>(List.of("ping", "log", "etcd", "etcd-readiness"));
        if (keysAnswer != null) {
            names.add(KEYS);
        }
        names.add("informer-sync");
        names.addAll(BOOTSTRAP_HOOKS);
        names.add("shutdown");
        HealthChecks checks = new HealthChecks(names).set("ping", Scope.EVERYWHERE, () -> true)
                .set("log", Scope.EVERYWHERE, () -> true).set("etcd", Scope.EVERYWHERE, storeAnswers)
                .set("etcd-readiness", Scope.ONLY_READY, () -> !stale.getAsBoolean() && storeAnswers.getAsBoolean())
                .set("informer-sync", Scope.ONLY_READY, bootstrapped::isDone)
                .set("shutdown", Scope.ONLY_READY, () -> !stopping.get());
        if (keysAnswer != null) {
            // Not a liveness check: restarting the server would not fix a KMS plugin.
            checks.set(KEYS, Scope.NOT_LIVE, keysAnswer);
        }
        BOOTSTRAP_HOOKS.forEach(name -> checks.set(name, Scope.EVERYWHERE, bootstrapped::isDone));
        return checks;
    }

    void started() {
        bootstrapped.complete(null);
    }

    /** Returns a future that completes when startup has finished. */
    Future<Void> whenStarted() {
        return bootstrapped;
    }

    void stopping() {
        stopping.set(true);
    }

    boolean isReady() { return bootstrapped.isDone() && !stopping.get(); }
}
