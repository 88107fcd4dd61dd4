package io.myriad.apiserver.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.myriad.apiserver.admission.plugin.AdmissionSettings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** The files of {@code files.txt} are accepted and refused as kube-apiserver has done. */
class RecordedConfigFilesTest {
    static final String TABLE = "files.txt";

    @TempDir
    private Path directory;

    static List<RecordedCase> cases() throws IOException {
        return RecordedCase.read(RecordedConfigFilesTest.class, TABLE);
    }

    private Path write(RecordedCase one) throws IOException {
        return Files.writeString(directory.resolve("settings.yaml"), ConfigType.document(one));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aRefusalIsOneLineWithFileAndField(RecordedCase one) throws IOException {
        Path file = write(one);
        ConfigType type = ConfigType.of(one);
        String message = one.columns().get(1);

        boolean stricter = type == ConfigType.AUDIT && message.startsWith("unknown field");
        assertThat(one.verdict()).isEqualTo(message.isEmpty() || stricter ? "accepted" : "refused");
        if (message.isEmpty()) {
            ConfigFile.read(file, type.decoder(file));
        } else {
            assertThatIOException().isThrownBy(() -> ConfigFile.read(file, type.decoder(file)))
                    .withMessageStartingWith(file + ": ").withMessageContaining(message)
                    .withMessageNotContainingAny("\n", "c2VjcmV0");
        }
    }

    @Test
    void anErrorInAPluginsFileNamesThatFile() throws IOException {
        Path pods = Files.writeString(directory.resolve("pods.yaml"), """
                {apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration, default: {}}""");
        Path file = write(new RecordedCase("admission | | plugins: [{name: PodSecurity, path: pods.yaml}]", ""));

        assertThatIOException().isThrownBy(() -> AdmissionSettings.read(file))
                .withMessageStartingWith(pods + ": unknown field \"default\"");
    }

    @Test
    @Tag("peers")
    void theVerdictsAreThoseOfKubeApiserver() throws Exception {
        try (RealApiServer real = new RealApiServer(directory)) {
            RecordedCase.record(getClass(), TABLE,
                    one -> real.start(ConfigType.of(one).flag + "=" + write(one)) ? "accepted" : "refused");
        }
    }
}
