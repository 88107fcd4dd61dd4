package io.myriad.check.checks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.check.Yaml;
import io.myriad.check.launch.Fault;
import io.myriad.check.model.LogLine;
import io.myriad.check.model.Run;
import io.myriad.check.run.Plan;
import io.myriad.check.run.Runner;
import io.myriad.check.run.SavingRunner;
import io.myriad.terminal.Progress;

import static org.assertj.core.api.Assertions.assertThat;

class SavedRunsTest {
    @Test
    void theFilesOfARunHaveItsFaultAndNoSecrets(@TempDir Path directory) throws Exception {
        Script script = new Script().faulty().calls("5 update sets/a 422 Invalid value: hunter2").applied();
        script.secrets
                .add(Yaml.manifests("{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: hunter2}}")
                        .getFirst().object());
        script.log.add(new LogLine(105_010, "the password is hunter2\u0007"));
        Runner scripted = new Runner() {
            @Override
            public Run run(Plan plan) {
                return script.run();
            }

            @Override
            public void addUnrelatedObjects(Progress.Step progress) {}
        };

        new SavingRunner(scripted, directory).run(
                Plan.measuring(List.of(), Plan.Deletion.NONE, Duration.ZERO)
                        .with(Fault.parse("conflict:sets/status:1")));

        assertThat(directory.resolve("001-conflict-sets-status-1.log")).content()
                .containsSubsequence("[conflict:sets/status:1]", "105.01s the password is [secret]\\x07");
        assertThat(directory.resolve("001-conflict-sets-status-1.requests")).content()
                .contains("update sets/a: 422, Invalid value: [secret]");
    }
}
