package io.myriad.whatif.input;

import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.terminal.UserError;
import io.myriad.whatif.check.Acceptance;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.manifest.Caution;
import io.myriad.whatif.verdict.Problem;
import io.myriad.whatif.verdict.Unknown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class AcceptFileTest {
    private static final String FILE = "{apiVersion: config.myriad.io/v1alpha1, kind: AcceptedFindings, findings: [%s]}";

    @Test
    void readsCodesObjectsAndReasons() {
        assertThat(AcceptFile.parse("a.yaml",
                FILE.formatted("{code: no-port, object: Service shop/web, reason: known}, {code: absent}")))
                .containsExactly(new Acceptance(Code.NO_PORT, "Service shop/web", "known"),
                        new Acceptance(Code.ABSENT, "", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{code: pendng}|finding 1: the code 'pendng' must be one of refused",
            "{code: unsettled}|cannot be accepted",
            "{code: pending}, {code: pending, objekt: a}|finding 2 may have only", "3|finding 1 may have only",
            "{code: [}|a.yaml: "})
    void rejectsInvalidEntries(String entries, String message) {
        assertThatThrownBy(() -> AcceptFile.parse("a.yaml", FILE.formatted(entries))).isInstanceOf(UserError.class)
                .hasMessageContaining(message);
    }

    @Test
    void aCodeStandsForEachKindOfWhatIfThatADeploymentCanHave() {
        assertThat(Stream.of(Unknown.Kind.values(), Problem.State.values(), Caution.values())
                .<Enum<?>>flatMap(Stream::of).map(Enum::name)
                .filter(name -> Stream.of(Code.values()).noneMatch(code -> code.name().equals(name))))
                .containsExactly("NO_QUORUM", "BLOCKED");
    }
}
