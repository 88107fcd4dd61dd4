package io.myriad.allinone;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.dashboard.DashboardFlags;
import io.myriad.flags.Flag;
import io.myriad.starter.flags.ServiceFlags;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks everything that follows from the flag tables: the properties records, their metadata,
 * {@code docs/flags.md} and the chart's {@code flags.yaml}. With {@code -Dupdate=true} it rewrites the last three.
 */
final class FlagReferenceTest {
    static final List<Services.Entry> SERVICES = Stream.concat(Services.ALL.stream(),
            Stream.of(new Services.Entry("dashboard", List.of(), DashboardFlags::new, Void.class))).toList();

    private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).resolve("..").toAbsolutePath()
            .normalize();
    private static final Map<String, String> MODULES = Map.of("store", "store-service", "apiserver",
            "apiserver-service",
            "controller", "controller-service", "scheduler", "scheduler-service", "hollow-nodes",
            "hollow-node-service", "dashboard", "dashboard-service");
    /** These set Spring Boot's own properties, or replace the other flags. */
    private static final Set<String> WITHOUT_COMPONENT = Set.of("management-port", "logging-format", "v", "log-level",
            "config-file");
    private static final String INTRODUCTION = """
            # Flags

            <!-- Generated from the services' flags.txt by FlagReferenceTest; see CONTRIBUTING.md. -->

            Names, types and meanings are upstream's, except under "Myriad". Each flag is also a property and an environment
            variable: see [Configuration](configuration.md). `create cluster` passes flags on with `--apiserver-flag` and its
            siblings. A flag that is not listed is rejected.

            Some of upstream's flags are accepted only so that existing command lines work. Their descriptions begin with
            `[no effect]`, or with the values that are accepted: `[default only]` or `[only ...]`.
            """;

    @ParameterizedTest
    @FieldSource("SERVICES")
    void everyFlagIsBoundToAComponentThatIsRead(Services.Entry service) throws Exception {
        ServiceFlags flags = service.flags().get();
        Path sources = ROOT.resolve(MODULES.get(service.name())).resolve("src/main/java")
                .resolve(flags.getClass().getPackageName().replace('.', '/'));
        StringBuilder code = new StringBuilder();
        List<String> components = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString().replace(".java", "");
                code.append(Files.readString(file));
                if (file.getParent().equals(sources.resolve("properties")) && name.endsWith("Properties")) {
                    components.addAll(
                            componentsOf(Class.forName(flags.getClass().getPackageName() + ".properties." + name)));
                }
            }
        }
        assertThat(components).map(DataObjectPropertyName::toDashedForm)
                .filteredOn(name -> !WITHOUT_COMPONENT.contains(name))
                .containsExactlyInAnyOrderElementsOf(flags.table().flags().stream().filter(Flag::isUsed).map(Flag::name)
                        .filter(name -> !WITHOUT_COMPONENT.contains(name)).toList());
        assertThat(components).filteredOn(name -> code.indexOf("." + name + "()") < 0
                && code.indexOf(".get" + StringUtils.capitalize(name) + "()") < 0).as("components without a reader")
                .isSubsetOf("logger", "logOutputs"); // only validated: etcd's other values are not supported
    }

    /** Returns the components of a record, or the fields of a class that several services extend. */
    private static List<String> componentsOf(Class<?> properties) {
        return properties.isRecord()
                ? Stream.of(properties.getRecordComponents()).map(RecordComponent::getName).toList()
                : Stream.of(properties.getSuperclass().getDeclaredFields()).map(Field::getName).toList();
    }

    /** The annotation processor takes names and types from the records, and merges this file into them. */
    @ParameterizedTest
    @FieldSource("SERVICES")
    void theMetadataHasTheDescriptionsAndDefaultsOfTheTable(Services.Entry service) throws IOException {
        ServiceFlags flags = service.flags().get();
        String properties = flags.table().flags().stream().filter(Flag::isUsed).map(flag -> {
            ObjectNode property = JsonMapper.shared().createObjectNode().put("name", flags.prefix() + "." + flag.name())
                    .put("description", Character.toUpperCase(flag.text().charAt(0)) + flag.text().substring(1) + ".");
            if (WITHOUT_COMPONENT.contains(flag.name())) {
                property.put("type", flag.type().equals("string") ? "java.lang.String" : "java.lang.Integer");
            }
            String defaultValue = flag.byDefault().replaceAll("^\\[|]$", "");
            return "  " + (defaultValue.isEmpty() ? property : property.put("defaultValue", defaultValue));
        }).collect(Collectors.joining(",\n"));
        verify(MODULES.get(service.name())
                + "/src/main/resources/META-INF/additional-spring-configuration-metadata.json",
                "{\"properties\": [\n" + properties + "\n]}\n");
    }

    @Test
    void theReferenceHasEveryFlag() throws IOException {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        for (Services.Entry service : SERVICES) {
            ServiceFlags flags = service.flags().get();
            page.append("\n## %s\n\nProperties: `%s.*`.\n".formatted(service.name(), flags.prefix()));
            String section = "";
            for (Flag flag : flags.table().flags()) {
                if (!flag.section().equals(section)) {
                    section = flag.section();
                    page.append("\n### %s\n\n| flag | type | default | description |\n|---|---|---|---|\n"
                            .formatted(section));
                }
                page.append("| `--%s` | %s | %s | %s |\n".formatted(flag.name(), flag.type(),
                        flag.byDefault().isEmpty() ? "" : "`" + flag.byDefault() + "`",
                        flag.description().replace("|", "\\|").replace("<", "&lt;").replace("*", "\\*")));
            }
        }
        verify("docs/flags.md", page.toString());
    }

    @Test
    void theChartKnowsEveryFlag() throws IOException {
        StringBuilder names = new StringBuilder(
                "# The flags that extraFlags may have. Generated by FlagReferenceTest.\n");
        for (Services.Entry service : Services.ALL) {
            names.append(service.name()).append(":\n");
            service.flags().get().table().flags()
                    .forEach(flag -> names.append("  - ").append(flag.name()).append('\n'));
        }
        verify("helm/myriad/flags.yaml", names.toString());
    }

    private static void verify(String file, String expected) throws IOException {
        Path path = ROOT.resolve(file);
        if (Boolean.getBoolean("update")) {
            Files.createDirectories(path.getParent());
            Files.writeString(path, expected);
        }
        assertThat(path).as("%s, which -Dupdate=true updates", file).hasContent(expected);
    }
}
