package io.myriad.starter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.myriad.starter.example.ExampleApplication;
import io.myriad.starter.example.ExampleApplication.ExampleProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Flags, variables, configuration files and profiles set the same options, in Spring Boot's order. */
final class FlagPropertiesTest {
    @TempDir
    private Path directory;
    private final Map<String, Object> variables = new HashMap<>();

    private ConfigurableApplicationContext run(String... arguments) {
        StandardEnvironment environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
        SpringApplication application = new SpringApplication(ExampleApplication.class);
        application.setEnvironment(environment);
        application.setDefaultProperties(Map.of("spring.config.location", "optional:" + directory.toUri(),
                "spring.boot.enableautoconfiguration", false, "spring.main.web-application-type", "none",
                "logging.threshold.console", "off"));
        return application.run(arguments);
    }

    private ExampleProperties bind(String... arguments) {
        try (ConfigurableApplicationContext context = run(arguments)) {
            return context.getBean(ExampleProperties.class);
        }
    }

    private String property(String name, String... arguments) {
        try (ConfigurableApplicationContext context = run(arguments)) {
            return context.getEnvironment().getProperty(name);
        }
    }

    @Test
    void defaultsComeFromTheTable() {
        assertThat(bind()).isEqualTo(
                new ExampleProperties(80, Duration.ofMinutes(1), true, List.of("a", "b"), List.of(), null, ""));
    }

    @Test
    void eachSourceOverridesThePreviousOne() throws IOException {
        Files.writeString(directory.resolve("application.yaml"), "myriad.example.port: 1");
        assertThat(bind().port()).isEqualTo(1);
        Files.writeString(directory.resolve("application-large.yaml"), "myriad.example.port: 2");
        assertThat(bind("--spring.profiles.active=large").port()).isEqualTo(2);
        variables.put("SPRING_PROFILES_ACTIVE", "large");
        variables.put("UPSTREAM_PORT", "3");
        assertThat(bind().port()).isEqualTo(3);
        variables.put("MYRIAD_EXAMPLE_PORT", "4");
        assertThat(bind().port()).isEqualTo(4);
        assertThat(bind("--port", "5").port()).isEqualTo(5);
        assertThat(bind("--myriad.example.port=6").port()).isEqualTo(6);
    }

    @Test
    void valuesHaveUpstreamsSyntaxInEverySource() throws IOException {
        Files.writeString(directory.resolve("application.yaml"), """
                myriad:
                  example:
                    timeout: 1h30m
                    hosts: [x, "y,z"]
                    dataDir: io
                    value-store: ${HOST}/0
                """);
        variables.putAll(Map.of("MYRIAD_EXAMPLE_SECURE", "F", "HOST", "redis://h"));
        assertThat(bind("--issuer=a,b", "--issuer", "c"))
                .isEqualTo(new ExampleProperties(80, Duration.ofMinutes(90), false,
                        List.of("x", "y", "z"), List.of("a,b", "c"), Path.of("io"), "redis://h/0"));
        variables.put("MYRIAD_EXAMPLE_DATA_DIR", "d");
        assertThat(bind().dataDir()).isEqualTo(Path.of("d"));
        assertThat(bind("--hosts=").hosts()).isEmpty();
    }

    @Test
    void theVariablesOfKubernetesServicesBindToNothing() {
        variables.putAll(Map.of("MYRIAD_EXAMPLE_PORT", "tcp://10.0.0.1:443", "MYRIAD_EXAMPLE_SERVICE_HOST", "10.0.0.1",
                "MYRIAD_EXAMPLE_PORT_443_TCP_PORT", "443", "MANAGEMENT_SERVER_PORT", "tcp://10.0.0.2:80", "SERVER_PORT",
                "tcp://10.0.0.3:80"));
        assertThat(bind().port()).isEqualTo(80);
        assertThat(property("management.server.port")).isEqualTo("-1");
    }

    @Test
    void flagsForSpringBootsFeaturesHaveThePrecedenceOfTheirSource() throws IOException {
        Files.writeString(directory.resolve("application.yaml"), "myriad.example: {management-port: 1, v: 4}");
        String level = "logging.level.io.myriad.starter.example";
        assertThat(property("server.port")).isEqualTo("1");
        assertThat(property(level)).isEqualTo("debug");
        variables.putAll(Map.of("MANAGEMENT_SERVER_PORT", "2", "LOGGING_LEVEL_IO_MYRIAD_STARTER_EXAMPLE", "warn"));
        assertThat(property("server.port")).isEqualTo("2");
        assertThat(property(level)).isEqualTo("warn");
        assertThat(property("server.port", "--management-port=3")).isEqualTo("3");
        assertThat(property(level, "-v=6")).isEqualTo("trace");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --prot=1 | | unknown flag: --prot
            --sprong.profiles.active=a | | unknown flag: --sprong.profiles.active
            --port=x | | invalid value "x" for --port: a whole number is expected
            --port=70000 | | invalid value "70000" for --port: a number from 0 to 65535 is expected
            --port=7000000000 | | invalid value "7000000000" for myriad.example.port: a value of type int is expected
            --management-port=70000 | | invalid value "70000" for --management-port
            --management.server.port=x | | invalid value "x" for management.server.port
            --logging-format=xml | | invalid value "xml" for --logging-format: text or json is expected
            --logging.level.root=loud | | invalid value "loud" for logging.level.root
            --secure | myriad.example.prot: 1 | unknown property myriad.example.prot in
            --secure | myriad.example.hosts.a: 1 | unknown property myriad.example.hosts.a in
            --secure | myriad.example.timeout: 60 | invalid value "60" for --timeout: a duration like 10m
            --secure | myriad.example.storage-backend: etcd2 | --storage-backend=etcd2 is not supported: there is no other
            --secure | 'myriad: [' | invalid application.yaml:
            """)
    void invalidInputIsDescribedInOneLine(String argument, String file, String message) throws IOException {
        Files.writeString(directory.resolve("application.yaml"), file == null ? "" : file);
        assertThatThrownBy(() -> bind(argument)).satisfies(failure -> {
            assertThat(StartupFailures.describe(failure)).startsWith(message).hasLineCount(1);
            assertThat(new StartupFailures().reportException(failure)).as("the stack trace is suppressed").isTrue();
        });
    }

    @Test
    void programmingErrorsKeepTheirStackTrace() {
        assertThat(new StartupFailures().reportException(new NullPointerException())).isFalse();
    }
}
