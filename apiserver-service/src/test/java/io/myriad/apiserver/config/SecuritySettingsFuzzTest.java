package io.myriad.apiserver.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** Authentication, encryption, audit and admission configuration files. */
class SecuritySettingsFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        ConfigType type;
        try {
            var document = YamlReader.read(input);
            if (document.path("plugins").findValue("path") != null) {
                return; // It could name any file of this machine.
            }
            type = switch (document.path("kind").stringValue("")) {
                case "AuthenticationConfiguration" -> ConfigType.AUTHENTICATION;
                case "AdmissionConfiguration" -> ConfigType.ADMISSION;
                case "Policy" -> ConfigType.AUDIT;
                default -> ConfigType.ENCRYPTION;
            };
        } catch (StatusException malformed) {
            type = ConfigType.AUDIT;
        }
        try {
            ConfigFile.decode("settings.yaml", input, type.decoder(Path.of("settings.yaml")));
        } catch (IOException invalid) {
            assertThat(invalid.getMessage()).startsWith("settings.yaml: ").doesNotContain("\n");
        }
    }

    @Override
    protected List<String> examples() {
        try {
            List<RecordedCase> cases = new ArrayList<>(RecordedConfigFilesTest.cases());
            cases.add(new RecordedCase("audit | | rules: [{level: None, resources: [{group: " + "a.".repeat(30_000)
                    + "a}]}]", ""));
            cases.add(new RecordedCase("encryption | | resources: [{providers: [{identity: {}}], resources: ["
                    + IntStream.range(0, 5_000).mapToObj(i -> "'*.g" + i + "'").collect(Collectors.joining(","))
                    + "]}]", ""));
            return cases.stream().map(ConfigType::document).toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
