package io.myriad.check.checks;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.check.Yaml;
import io.myriad.check.model.LogLine;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;
import io.myriad.check.run.Plan;

import static org.assertj.core.api.Assertions.assertThat;

class RejectionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | 1 update sets/a 422 immutable
            true  | 1 create pods/a 403 exceeded quota
            true  | 1 update sets/a 200; 2 update sets/a 422 immutable; 3 update sets/a/status 200
            true  | 1 update sets/a 409; 61 update sets/a 409
            true  | 1 update sets/a/status 404; 9 update sets/a/status 404
            false | 1 update sets/a 409; 2 update sets/a 409
            false | 1 patch sets/a 422 the server rejected our request due to an error in our request
            false | 1 create pods/a 403 exceeded quota; 61 create pods/a 201
            false | 1 update sets/a 422 immutable; 2 delete sets/a 200; 3 create sets/a 201
            false | 1 update sets/a 422 immutable; 2 patch sets/a 200
            false | 1 create sets/a 409; 30 create sets/a 409
            false | 1 create sets/a 403 denied; 30 create sets/a 403 denied
            """)
    void aWriteStandsRejectedUntilAnotherReplacesIt(boolean stands, String requests) {
        Run run = new Script().calls(requests.split(";", -1)).applied().run();

        assertThat(Rejections.in(run)).hasSize(stands ? 1 : 0);
        assertThat(Goals.clean(run)).isEqualTo(stands ? Plan.Status.OUTSTANDING : Plan.Status.OPEN);
    }

    @Test
    void aFailureDuringACompleteDeletionIsHarmless() {
        assertThat(Rejections
                .in(new Script().applied().calls("1 update sets/a 422", "9 update sets/a 422").deleted().run()))
                .isEmpty();
    }

    @Test
    void theEvidenceHasTheMessageAndTheLogOfThatTimeWithoutSecrets() {
        Script script = new Script().calls("5 update sets/a 422 Invalid value: hunter2").applied();
        script.secrets
                .add(Yaml.manifests("{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: hunter2}}")
                        .getFirst().object());
        script.log.addAll(List.of(new LogLine(10, "error at the start"),
                new LogLine(105_010, "attempt 1 failed for aHVudGVyMg=="),
                new LogLine(105_020, "attempt 2 failed for aHVudGVyMg==")));

        Finding finding = Rejections.in(script.run()).getFirst();

        assertThat(finding.excerpt().requests()).containsExactly("105.00s update sets/a: 422, Invalid value: [secret]");
        assertThat(finding.excerpt().log()).containsExactly("105.01s attempt 1 failed for [secret]");
    }
}
