package io.myriad.starter.example;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.flags.FlagTable;
import io.myriad.flags.FlagValues;
import io.myriad.starter.MyriadService;
import io.myriad.starter.Service;
import io.myriad.starter.ServiceApplication;
import io.myriad.starter.ServiceConfiguration;
import io.myriad.starter.actuator.Readiness;
import io.myriad.starter.flags.PropertyConversion;
import io.myriad.starter.flags.ServiceFlags;

/** A service whose health and startup the tests control. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@MyriadService(flags = ExampleApplication.ExampleFlags.class)
@Import(ExampleApplication.Wiring.class)
public final class ExampleApplication {
    public static void main(String... arguments) {
        ServiceApplication.run(ExampleApplication.class, arguments);
    }

    public static final class ExampleFlags extends ServiceFlags {
        public ExampleFlags() {
            super("example", FlagTable.of(ExampleFlags.class, "example", "Serves."));
        }

        @Override
        protected List<String> variables(Map<String, String> environment) {
            return table().variables("UPSTREAM_", environment);
        }
    }

    @ConfigurationProperties("myriad.example")
    public record ExampleProperties(int port, Duration timeout, boolean secure, List<String> hosts, List<String> issuer,
            Path dataDir, String valueStore) {
        public ExampleProperties {
            FlagValues.requirePort("--port", port);
        }
    }

    public static final class ExampleService implements Service {
        public final List<String> events = new CopyOnWriteArrayList<>();
        public volatile boolean live = true;
        public volatile boolean failsToStart;
        public volatile Callable<Health> health = () -> Health.up().withDetail("leader", "me").build();

        @Override
        public void start() throws IOException {
            events.add("start");
            if (failsToStart) {
                throw new IOException("no such file");
            }
            Logger log = LoggerFactory.getLogger(ExampleApplication.class);
            log.debug("debugging https://me:s3cr3t@host");
            log.error("two\nlines \u001b[2J",
                    new IllegalStateException("why", new IOException("https://me:s3cr3t@host")));
            log.info("started");
        }

        @Override
        public boolean isLive() { return live; }

        @Override
        public void close() {
            events.add("stop");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import({ServiceConfiguration.class, PropertyConversion.class})
    @EnableConfigurationProperties(ExampleProperties.class)
    public static final class Wiring {
        @Bean(destroyMethod = "")
        ExampleService service() {
            return new ExampleService();
        }

        @Bean
        Readiness exampleHealthIndicator(ExampleService service) {
            return new Readiness(() -> {
                try {
                    return service.health.call();
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
            });
        }
    }
}
