package io.myriad.starter.actuator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.application.AvailabilityHealthContributorAutoConfiguration;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.ConfigurableWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

import io.myriad.certificates.Reloaded;
import io.myriad.files.TextFile;
import io.myriad.metrics.BuildInfo;

/** Adds liveness, version information, the masking of secrets and access control to the Actuator of a service. */
@AutoConfiguration(before = {AvailabilityHealthContributorAutoConfiguration.class,
        AvailabilityProbesAutoConfiguration.class})
@ConditionalOnBean(ServiceLiveness.class)
public final class ServiceActuatorAutoConfiguration {
    private static final String CLIENT_GROUPS = "myriad.management.client-groups";
    private static final String ADMIN_GROUP_FILE = "myriad.management.admin-group-file";
    private static final String TOKEN_FILE = "myriad.management.token-file";
    private static final Logger log = LoggerFactory.getLogger(ServiceActuatorAutoConfiguration.class);
    /** Has the name of Spring Boot's indicator, which it replaces. */
    @Bean
    ReactiveHealthIndicator livenessStateHealthIndicator(ApplicationAvailability availability,
            ServiceLiveness service) {
        return new Liveness(availability, service);
    }

    /** Comes first, so that other contributors can replace its details. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    InfoContributor versionInfoContributor(Environment environment, ObjectProvider<BuildInfo> declared) {
        BuildInfo build = declared.getIfAvailable(BuildInfo::read);
        return info -> info.withDetail("service", environment.getProperty("spring.application.name"))
                .withDetail("version", BuildInfo.myriadVersion()).withDetail("commit", build.commit())
                .withDetail("kubernetesVersion", build.version());
    }

    @Bean
    SanitizingFunction secretMasking() {
        return new SecretMasking();
    }

    @Bean
    @ConditionalOnProperty(CLIENT_GROUPS)
    ClientGroupFilter clientGroupFilter(Environment environment) throws IOException {
        Set<String> groups = Set.of(environment.getRequiredProperty(CLIENT_GROUPS, String[].class));
        Path file = Path.of(environment.getProperty(ADMIN_GROUP_FILE, ""));
        if (!Files.isRegularFile(file)) {
            return new ClientGroupFilter(groups::contains);
        }
        Supplier<String> administrators = contentOf(file);
        return new ClientGroupFilter(group -> groups.contains(group) || group.equals(administrators.get()));
    }

    @Bean
    @ConditionalOnProperty(TOKEN_FILE)
    OwnerTokenFilter ownerTokenFilter(Environment environment) throws IOException {
        return new OwnerTokenFilter(contentOf(Path.of(environment.getRequiredProperty(TOKEN_FILE))),
                environment.getProperty("management.endpoints.web.base-path", "/actuator"));
    }

    private static Supplier<String> contentOf(Path file) throws IOException {
        return Reloaded.onUse(System::nanoTime, List.of(file), () -> TextFile.read(file).strip(), log::info, log::warn);
    }

    /** Runs after Spring Boot's customizer, which sets the bundles. */
    @Bean
    @ConditionalOnProperty("server.ssl.bundle")
    WebServerFactoryCustomizer<ConfigurableWebServerFactory> verifyingSslBundles(SslBundles bundles) {
        return factory -> factory.setSslBundles(new VerifyingSslBundles(bundles));
    }

    @Bean
    @ConditionalOnBooleanProperty("myriad.management.plain-loopback")
    LoopbackServer loopbackServer() {
        return new LoopbackServer();
    }
}
