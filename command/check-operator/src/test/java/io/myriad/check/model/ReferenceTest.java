package io.myriad.check.model;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.check.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

class ReferenceTest {
    private static String shop(String fields) {
        return "{apiVersion: example.com/v1, kind: Shop, metadata: {name: books}, " + fields + "}";
    }

    private static String secret(String metadata, String password) {
        return "{apiVersion: v1, kind: Secret, metadata: {" + metadata + "}, data: {password: " + password + "}}";
    }

    private static List<String> differences(Snapshot state, Snapshot... clean) {
        return new Reference(List.of(clean), new SecretValues()).differences(state).stream()
                .map(Reference.Difference::text).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status: {at: "2026-01-01T10:00:00Z"}                       | status: {at: "2026-01-01T10:00:07Z"}
            status: {id: 0b0e5e54-59d3-4b1b-9d5b-0a4f6f3f9c11}         | status: {id: 7c1d2f00-1111-4b1b-9d5b-0a4f6f3f9c22}
            status: {address: "10.96.0.7:80"}                          | status: {address: "10.96.3.9:80"}
            status: {observedGeneration: 2}                            | status: {observedGeneration: 3}
            spec: {flags: [a, b]}                                      | spec: {flags: [b, a]}
            spec: {env: [{name: a}, {name: b}]}                        | spec: {env: [{name: b}, {name: a}]}
            status: {conditions: [{type: Ready, reason: Created}]}     | status: {conditions: [{type: Ready, reason: Updated}]}
            status: {conditions: [{type: Degraded, status: "False"}]}  | status: {}
            """)
    void whatVariesByDesignIsNoDifference(String clean, String faulty) {
        assertThat(differences(Yaml.snapshot(shop(faulty)), Yaml.snapshot(shop(clean)))).isEmpty();
    }

    @Test
    void onlyFieldsOnWhichTheCleanRunsAgreeAreCompared() {
        assertThat(differences(Yaml.snapshot(shop("status: {token: c, size: 1}")),
                Yaml.snapshot(shop("status: {token: a, size: 2}")),
                Yaml.snapshot(shop("status: {token: b, size: 2}"))))
                .containsExactly("shops/books: status.size is \"1\" instead of \"2\"");
    }

    @Test
    void aConditionThatStaysTrueIsADifference() {
        assertThat(differences(Yaml.snapshot(shop("status: {conditions: [{type: Degraded, status: 'True'}]}")),
                Yaml.snapshot(shop("status: {conditions: [{type: Degraded, status: 'False'}]}"))))
                .contains("shops/books: status.conditions[Degraded].status is \"True\" instead of unset");
    }

    @Test
    void generatedNamesAreComparedByTheirPrefix() {
        Snapshot clean = Yaml.snapshot(secret("name: s-abcde, generateName: s-", "x"));
        String other = secret("name: s-fghij, generateName: s-", "x");

        assertThat(differences(Yaml.snapshot(other), clean)).isEmpty();
        assertThat(differences(Yaml.snapshot(other, secret("name: s-klmno, generateName: s-", "x")), clean))
                .containsExactly("secrets/s-*: 2 objects instead of 1");
        assertThat(differences(Yaml.snapshot(), clean)).containsExactly("secrets/s-*: 0 objects instead of 1");
    }

    @Test
    void objectsWithRandomNamesAreCounted() {
        Snapshot[] clean = {Yaml.snapshot(secret("name: a", "x")), Yaml.snapshot(secret("name: b", "x"))};

        assertThat(differences(Yaml.snapshot(secret("name: c", "x")), clean)).isEmpty();
        assertThat(differences(Yaml.snapshot(secret("name: c", "x"), secret("name: d", "x")), clean))
                .containsExactly("secrets: 2 objects instead of 1");
    }

    @Test
    void theValuesOfSecretsAreNotShown() {
        assertThat(
                differences(Yaml.snapshot(secret("name: a", "hunter2")), Yaml.snapshot(secret("name: a", "letmein"))))
                .singleElement().asString().contains("data.password").doesNotContain("hunter2", "letmein");
    }
}
