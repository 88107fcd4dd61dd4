package io.myriad.whatif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.scheduler.core.Plugin;

import static org.assertj.core.api.Assertions.assertThat;

class ScreeningProfilesTest {
    @Test
    void areThoseOfTheCopysVersion(@TempDir Path directory) throws IOException {
        Path configured = Files.writeString(directory.resolve("scheduling.yaml"),
                "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n");

        for (Path file : List.of(configured, directory.resolve("absent.yaml"))) {
            assertThat(Question.profiles(file, KubernetesVersion.parse("1.34", "version")).getFirst().filters())
                    .doesNotContain(Plugin.NODE_DECLARED_FEATURES);
            assertThat(Question.profiles(file, KubernetesVersion.LATEST).getFirst().filters())
                    .contains(Plugin.NODE_DECLARED_FEATURES);
        }
    }
}
