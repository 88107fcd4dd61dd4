package io.myriad.allinone;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.version.Features;
import io.myriad.hollow.BehaviorFile;
import io.myriad.scheduler.config.ConfigurationFile;
import io.myriad.testing.DocExample;

import static org.assertj.core.api.Assertions.assertThat;

/** The configuration files that the manual shows load as they are shown. {@code DocExamplesTest} runs clusters with them. */
final class DocumentedFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"stages.md", "simulated-pods.md", "scheduler.md"})
    void everyExampleIsACommandOrAFileThatLoads(String page, @TempDir Path directory) throws IOException {
        List<DocExample> examples = DocExample.of(page);
        assertThat(examples).anyMatch(example -> example.file().isPresent());
        for (DocExample example : examples) {
            if (example.file().isEmpty()) {
                assertThat(example.text()).containsPattern("^(\\$ )?(kubectl|\\./myriad) ");
                continue;
            }
            DocExample.File file = example.file().orElseThrow();
            Path saved = Files.writeString(directory.resolve(file.name()), example.text());
            if (file.command().endsWith("--scheduling " + file.name())) {
                assertThat(ConfigurationFile.read("--scheduling", saved).scheduling(Features.LATEST)).isNotNull();
            } else {
                assertThat(file.command()).endsWith("--behavior " + file.name());
                assertThat(BehaviorFile.read("--behavior", saved).rules().warnings()).isEmpty();
            }
        }
    }
}
