package io.myriad.cli.command;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class SpellingTest {
    private static final List<String> KNOWN = List.of("create", "get", "start", "status", "stop", "restart", "kubectl");

    @Test
    void findsWhatWasMeant() {
        assertThat(Spelling.question("creat", KNOWN)).isEqualTo("; did you mean 'create'?");
        assertThat(Spelling.question("craete", KNOWN)).contains("'create'");
        assertThat(Spelling.question("statsu", KNOWN)).contains("'status'");
        assertThat(Spelling.question("kube", KNOWN)).contains("'kubectl'");
        assertThat(Spelling.question("gte", KNOWN)).contains("'get'");
    }

    @Test
    void doesNotGuess() {
        assertThat(Spelling.question("pods", KNOWN)).isEmpty();
        assertThat(Spelling.question("x", KNOWN)).isEmpty();
        assertThat(Spelling.question("", KNOWN)).isEmpty();
    }
}
