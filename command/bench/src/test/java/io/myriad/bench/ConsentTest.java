package io.myriad.bench;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.net.URI;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** No server is contacted here. */
final class ConsentTest {
    private static final URI ELSEWHERE = URI.create("https://api.example:6443");

    private final ByteArrayOutputStream questions = new ByteArrayOutputStream();

    private Consent consent(boolean given, String answers) {
        return new Consent(given, new PrintStream(questions, true, UTF_8),
                new BufferedReader(new StringReader(answers)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://127.0.0.1:6443", "https://127.1.2.3", "https://[::1]:6443",
            "https://localhost:6443"})
    void loadsTheLoopbackWithoutAQuestion(String server) throws IOException {
        consent(false, "").require(URI.create(server), false);

        assertThat(questions.toString(UTF_8)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://api.example:6443", "https://192.0.2.10:6443", "https://0.0.0.0:6443",
            "https://[2001:db8::1]:6443", "https://localhost.example", "https://127.0.0.1.example"})
    void asksBeforeItLoadsAnotherServer(String server) {
        assertThatThrownBy(() -> consent(false, "\n").require(URI.create(server), false)).isInstanceOf(UserError.class)
                .hasMessageContaining("nothing was sent to " + server).hasMessageContaining("--yes");
        assertThat(questions.toString(UTF_8)).contains(server);
    }

    @Test
    void takesYesForAnAnswer() throws IOException {
        consent(false, "yes\n").require(ELSEWHERE, false);
        consent(false, "Y\n").require(ELSEWHERE, false);
        assertThatThrownBy(() -> consent(false, "").require(ELSEWHERE, false)).isInstanceOf(UserError.class);
        assertThatThrownBy(() -> consent(false, "yesterday\n").require(ELSEWHERE, false)).isInstanceOf(UserError.class);
    }

    @Test
    void doesNotAskWhoHasAgreed() throws IOException {
        consent(true, "").require(ELSEWHERE, false);

        assertThat(questions.toString(UTF_8)).isEmpty();
    }

    @Test
    void asksBeforeItLoadsTheLoopbackOfAProxy() {
        assertThatThrownBy(() -> consent(false, "").require(URI.create("https://127.0.0.1:6443"), true))
                .isInstanceOf(UserError.class);
    }
}
