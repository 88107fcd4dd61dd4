package io.myriad.leaderpublisher;

import java.util.Map;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Adds the {@link LeaderPublisher} to the application context of a service in a pod. Spring loads it from {@code
 * META-INF/spring.factories}.
 */
public final class LeaderPublisherInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final String IN_A_POD = "KUBERNETES_SERVICE_HOST";
    private static final String SETTINGS = "spring.cloud.kubernetes.leader.";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        if (!environment.containsProperty(IN_A_POD)) {
            return;
        }
        String service = environment.getProperty("spring.application.name", "controller");
        // The weakest of all sources: variables of the pod, such as SPRING_CLOUD_KUBERNETES_LEADER_CONFIGMAPNAME, win.
        environment.getPropertySources().addLast(new MapPropertySource("leader-publisher",
                Map.of(SETTINGS + "role", service, SETTINGS + "config-map-name", "myriad-leaders",
                        SETTINGS + "update-period", "10s",
                        // LeaderPublisher does that; the library's own way ends the service when the cluster does not answer.
                        SETTINGS + "auto-startup", "false")));
        new AnnotatedBeanDefinitionReader((BeanDefinitionRegistry) context.getBeanFactory(), environment)
                .register(LeaderPublisherConfiguration.class);
    }
}
