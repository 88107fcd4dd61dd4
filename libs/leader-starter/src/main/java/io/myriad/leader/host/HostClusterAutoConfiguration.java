package io.myriad.leader.host;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.kubernetes.commons.leader.LeaderProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.DefaultLeaderEventPublisher;

import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.election.Leadership;
import io.myriad.leader.LeadershipAutoConfiguration;
import io.myriad.leader.LeaseContext;

/** In a pod, sets up Spring Cloud Kubernetes' leader ConfigMap with the holder of the Lease as the only candidate. */
@AutoConfiguration(after = LeadershipAutoConfiguration.class)
@ConditionalOnProperty("KUBERNETES_SERVICE_HOST")
@ConditionalOnProperty(name = "spring.cloud.kubernetes.leader.enabled", matchIfMissing = true)
@ConditionalOnBean(LeaseContext.class)
@EnableConfigurationProperties
public class HostClusterAutoConfiguration {
    private static final int REQUEST_TIMEOUT_MILLIS = 5_000;

    /** Sets Myriad's defaults; {@code spring.cloud.kubernetes.leader.*} is bound over them. */
    @Bean
    LeaderProperties leaderProperties() {
        LeaderProperties properties = new LeaderProperties();
        properties.setConfigMapName("myriad-leaders");
        properties.setUpdatePeriod(Duration.ofSeconds(10));
        return properties;
    }

    /** Authenticates with the pod's service account. Does not retry, because {@link LeaderPublisher} does. */
    @Bean
    @ConditionalOnMissingBean
    KubernetesClient kubernetesClient() throws IOException, GeneralSecurityException {
        Config config = new ConfigBuilder(Config.autoConfigure(null)).withRequestRetryBackoffLimit(0)
                .withRequestTimeout(REQUEST_TIMEOUT_MILLIS).build();
        KubernetesClientBuilder builder = new KubernetesClientBuilder().withConfig(config);
        if (!config.isTrustCerts()) {
            KeyManager[] own = SSLUtils.keyManagers(config);
            // fabric8 finds the CAs, and Myriad's trust manager applies Go's rules to them.
            TrustManager[] trust = {TrustedAuthorities.of(Stream.of(SSLUtils.trustManagers(config))
                    .flatMap(found -> Stream.of(((X509TrustManager) found).getAcceptedIssuers())).toList())};
            builder.withHttpClientBuilderConsumer(http -> http.sslContext(own, trust));
        }
        return builder.build();
    }

    @Bean
    @ConditionalOnMissingBean
    Candidate candidate(LeaseContext context) {
        return new DefaultCandidate(context.candidateId(), context.getRole());
    }

    @Bean
    LeaseLeadershipController leadershipController(Leadership leadership, LeaseContext context, Candidate candidate,
            LeaderProperties properties, ApplicationEventPublisher events, KubernetesClient client) {
        return new LeaseLeadershipController(leadership, context, candidate, properties,
                new DefaultLeaderEventPublisher(events), client);
    }

    @Bean
    LeaderPublisher leaderPublisher(Leadership leadership, LeaseLeadershipController controller,
            LeaderProperties properties, KubernetesClient client) {
        LeaderPublisher publisher = new LeaderPublisher(leadership, controller, client, properties);
        leadership.addListener(publisher::leadershipChanged);
        return publisher;
    }
}
