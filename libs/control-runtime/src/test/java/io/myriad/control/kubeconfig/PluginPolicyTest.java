package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThatIOException;

final class PluginPolicyTest {
    @Test
    void anInaccessiblePolicyIsNotAnAbsentOne(@TempDir Path home) throws IOException {
        Host host = new Host(Map.of("HOME", home.toString()), System::nanoTime, InstantSource.system());
        PluginPolicy.check("plugin", host);
        // Unlike missing permissions, a loop of links also stops root.
        Files.createSymbolicLink(home.resolve(".kube"), Path.of(".kube"));
        assertThatIOException().isThrownBy(() -> PluginPolicy.check("plugin", host)).withMessageContaining("kuberc");
    }
}
