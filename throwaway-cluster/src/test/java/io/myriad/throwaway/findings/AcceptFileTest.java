package io.myriad.throwaway.findings;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.terminal.UserError;
import io.myriad.throwaway.findings.Acceptance.Subject;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class AcceptFileTest {
    private static final AcceptFile MANIFESTS = new AcceptFile(
            List.of("refused", "pending", "controllers", "unsettled"), Set.of("unsettled"));
    private static final AcceptFile OPERATOR = new AcceptFile(List.of("operator/settles"), Set.of());
    private static final Subject IMMUTABLE = new Subject("refused", "Deployment shop/web",
            "spec.selector: Invalid value: x: field is immutable");

    private static List<Acceptance> entries(AcceptFile command, String entries) {
        return command.parse("a.yaml",
                "{apiVersion: config.myriad.io/v1alpha1, kind: AcceptedFindings, findings: [%s]}".formatted(entries));
    }

    @Test
    void aFileOfAnEarlierVersionKeepsItsMeaning() throws Exception {
        List<Acceptance> entries = MANIFESTS
                .read(Path.of(AcceptFileTest.class.getResource("accept-0.5.0.yaml").toURI()).toString());
        List<Subject> accepted = List.of(IMMUTABLE, new Subject("pending", "Job shop/migrate", "no room"),
                new Subject("controllers", "", "a cause"));

        assertThat(Stream.concat(accepted.stream(),
                Stream.of(new Subject("refused", "Deployment test/web", ""),
                        new Subject("pending", "Deployment shop/web", ""),
                        new Subject("controllers", "Application argocd/shop", "")))
                .filter(finding -> entries.stream().anyMatch(entry -> entry.covers(finding)))).isEqualTo(accepted);
        assertThat(entries.getFirst().reason()).isEqualTo("The release notes ask to delete it first.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            kind: Deployment                                    | true
            kind: Deploy                                        | false
            name: '*'                                           | true
            name: 'w*b'                                         | true
            name: 'we*eb'                                       | false
            name: 'w.b'                                         | false
            name: 's*'                                          | false
            name: 'shop/*'                                      | true
            kind: Service, name: web                            | false
            cause: 'spec.selector: *: field is immutable'       | true
            cause: '*immutable*selector*'                       | false
            cause: immutable                                    | false
            object: Deployment web, cause: '*containerPort*'    | false
            """)
    void allFieldsOfAnEntryMustMatch(String fields, boolean covers) {
        assertThat(entries(MANIFESTS, "{code: refused, " + fields + "}").getFirst().covers(IMMUTABLE))
                .isEqualTo(covers);
    }

    @Test
    void aCauseDoesNotAcceptAFurtherOneInTheSameMessage() {
        Acceptance entry = entries(MANIFESTS, "{code: refused, cause: 'spec.selector: *: field is immutable'}")
                .getFirst();

        assertThat(entry.covers(new Subject("refused", IMMUTABLE.object(),
                IMMUTABLE.cause() + ", containerPort: Invalid value: 80800"))).isFalse();
    }

    @Test
    void unusedEntriesAreListedWithAdvice() {
        assertThat(Acceptance.unused(entries(MANIFESTS, """
                {code: refused, kind: Deployment}, {code: pending, kind: Job}, {code: refused, object: Deployment *},
                {code: refused, object: Deployment}, {code: refused}, {code: refused, cause: immutable}"""),
                List.of(IMMUTABLE))).containsExactly("a.yaml: finding 2 (pending) matches nothing",
                        "a.yaml: finding 3 (refused) matches nothing; object names one object, so use kind and name for several",
                        "a.yaml: finding 4 (refused) matches nothing; object names one object, so use kind and name for several",
                        "a.yaml: finding 5 (refused) matches nothing; add a kind, or name: \"*\" for all objects",
                        "a.yaml: finding 6 (refused) matches nothing; cause must match the whole text, and * stands for any part of it");
    }

    @Test
    void eachCommandReadsItsOwnEntries() {
        String both = "{code: pending}, {code: operator/settles}";

        assertThat(entries(MANIFESTS, both)).map(Acceptance::code).containsExactly("pending");
        assertThat(entries(OPERATOR, both)).map(Acceptance::place).containsExactly("a.yaml: finding 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{code: operator/setles}", "{code: settles}", "{kind: pods}"})
    void aWrongCodeOfAnOperatorsFindingIsRejected(String entry) {
        assertThatThrownBy(() -> entries(OPERATOR, entry)).isInstanceOf(UserError.class)
                .hasMessageEndingWith("must be one of operator/settles");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\r\n", "---\n# none yet\n"})
    void anEmptyFileAcceptsNothing(String text) {
        assertThat(MANIFESTS.parse("a.yaml", text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{code: pendng}|finding 1: the code 'pendng' must be one of refused",
            "{code: unsettled}|cannot be accepted",
            "{code: pending}, {code: pending, objekt: a}|finding 2 may have only", "3|finding 1 may have only",
            "{code: [}|a.yaml: "})
    void rejectsInvalidEntries(String entries, String message) {
        assertThatThrownBy(() -> entries(MANIFESTS, entries)).isInstanceOf(UserError.class)
                .hasMessageContaining(message);
    }
}
