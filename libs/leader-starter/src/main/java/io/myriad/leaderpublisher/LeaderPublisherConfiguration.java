package io.myriad.leaderpublisher;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.kubernetes.commons.leader.LeaderProperties;
import org.springframework.cloud.kubernetes.commons.leader.LeaderRecordWatcher;
import org.springframework.cloud.kubernetes.commons.leader.LeadershipController;
import org.springframework.cloud.kubernetes.commons.leader.PodReadinessWatcher;
import org.springframework.cloud.kubernetes.fabric8.leader.Fabric8LeaderAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

/** Configures Spring Cloud Kubernetes' leader election in the host cluster, and logs its outcome. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration(Fabric8LeaderAutoConfiguration.class)
class LeaderPublisherConfiguration {
    private static final Logger log = LoggerFactory.getLogger(LeaderPublisherConfiguration.class);

    /** Uses the service account of the pod. Without retries: callers retry themselves. */
    @Bean
    @ConditionalOnMissingBean
    KubernetesClient kubernetesClient() {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.autoConfigure(null)).withRequestRetryBackoffLimit(0).build())
                .build();
    }

    @Bean
    @ConditionalOnProperty(value = "spring.cloud.kubernetes.leader.enabled", matchIfMissing = true)
    LeaderPublisher leaderPublisher(LeadershipController controller, LeaderRecordWatcher records,
            @Qualifier("hostPodWatcher") PodReadinessWatcher pod, LeaderProperties properties) {
        return new LeaderPublisher(controller, records, pod, properties.getUpdatePeriod());
    }

    @EventListener
    void granted(OnGrantedEvent event) {
        log.info("This replica is the leader of {}", event.getRole());
    }

    @EventListener
    void revoked(OnRevokedEvent event) {
        log.info("This replica is no longer the leader of {}", event.getRole());
    }
}
