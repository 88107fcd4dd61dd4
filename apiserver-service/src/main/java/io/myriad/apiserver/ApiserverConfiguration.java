package io.myriad.apiserver;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.http.ApiServer;
import io.myriad.starter.ServiceConfiguration;
import io.myriad.starter.actuator.Readiness;

/** Wires the API server. Each imported configuration depends only on those before it. */
@Configuration(proxyBeanMethods = false)
@Import({ServiceConfiguration.class, ApiserverOptionsConfiguration.class, StorageConfiguration.class,
        SecurityConfiguration.class, RegistryConfiguration.class, ServingConfiguration.class, PostStartHooks.class,
        ServerAdvertisement.class, StoreCompaction.class, StoreUpgrades.class, DependencyMonitor.class,
        BackupMetrics.class})
public final class ApiserverConfiguration {
    @Bean
    InstantSource clock() {
        return InstantSource.system();
    }

    @Bean
    RandomGenerator random() {
        return new SecureRandom();
    }

    @Bean
    ServerHealth serverHealth() {
        return new ServerHealth();
    }

    @Bean(destroyMethod = "")
    ApiserverService apiserverService(Storages storages, AdmissionChain admission, ApiServer server,
            PostStartHooks hooks, ServerAdvertisement advertisement, StoreCompaction compaction,
            StoreUpgrades upgrades, ServerHealth health) {
        return new ApiserverService(storages, compaction, upgrades, admission, server, hooks, advertisement, health);
    }

    /** As in kube-apiserver, the server is not ready while the store is unavailable. */
    @Bean
    Readiness apiserverHealthIndicator(ServerHealth health, StoreProbe probe, Storages storages,
            DependencyMonitor dependencies, FlowControl flows) {
        return new Readiness(() -> {
            boolean started = health.isReady();
            boolean stale = storages.isMainStale();
            boolean ready = started && !stale && probe.answers();
            long loaded = started ? 0 : storages.loadedObjects();
            String problem = loaded == 0
                    ? "connection not established yet"
                    : "initializing watch caches, " + loaded + " objects read";
            return (ready ? Health.up() : Health.outOfService()).withDetail("started", started)
                    .withDetails(Readiness.progress(loaded))
                    .withDetail("store",
                            ready ? "reachable" : stale ? "no changes arrive, watch caches are stale" : problem)
                    .withDetails(Readiness.warnings(
                            Stream.concat(dependencies.warnings().stream(), flows.throttles().stream()).toList()))
                    .build();
        });
    }

    @Bean
    InfoContributor roleInfoContributor() {
        return info -> info.withDetail("role", "active");
    }
}
