package io.myriad.whatif.copy;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class ManifestsTest {
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}}";

    private static List<String> read(String file, String text) {
        List<Manifests.Manifest> all = new ArrayList<>();
        Manifests.read(file, text, all);
        return all.stream().map(Manifests.Manifest::toString).toList();
    }

    @Test
    void knowsTheLineOfEachObject() {
        assertThat(read("a.yaml",
                "# maps\n" + MAP.formatted("one") + "\n---\n---\nkind: List\nitems:\n- " + MAP.formatted("two")))
                .containsExactly("a.yaml:2: ConfigMap one", "a.yaml:7: ConfigMap two");
        assertThat(read("a.json",
                "{\n\t\"apiVersion\": \"v1\", \"kind\": \"Secret\",\n\t\"metadata\": {\"name\": \"s\"}\n}"))
                .containsExactly("a.json:1: Secret s");
    }

    @Test
    void errorsNameFileAndLine() {
        assertThatThrownBy(() -> read("a.yaml", MAP.formatted("one") + "\n---\nkind: Pod\n"))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("a.yaml:3: the document has no apiVersion");
        assertThatThrownBy(() -> read("a.yaml", "a: 1\nb: 2\n c: 3\n")).isInstanceOf(UserError.class)
                .hasMessageStartingWith("a.yaml:3: ");
    }
}
