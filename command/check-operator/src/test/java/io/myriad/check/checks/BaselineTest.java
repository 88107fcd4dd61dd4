package io.myriad.check.checks;

import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.check.launch.Fault;
import io.myriad.check.model.Reference;

import static org.assertj.core.api.Assertions.assertThat;

class BaselineTest {
    private static final String SECRET = "{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {password: p%d}}";

    private static List<String> differences(String fault, Script faulty, IntFunction<Script> clean) {
        return new Baseline(List.of(clean.apply(1).run(), clean.apply(2).run()))
                .deviation(faulty.run(), Fault.parse(fault))
                .stream().flatMap(deviation -> deviation.differences().stream()).map(Reference.Difference::text)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | kind: Secret, data: {password: p%d}
            1 | kind: ConfigMap, data: {id: 0b0e5e54-59d3-4b1b-9d5b-0a4f6f3f9c1%d}
            0 | kind: ConfigMap, data: {at: "2026-01-01T10:00:0%dZ"}
            0 | kind: Shop, status: {leader: process-%d}
            """)
    void aRestartMustKeepGeneratedValues(int expected, String fields) {
        IntFunction<String> object = number -> "{apiVersion: example.com/v1, metadata: {name: a}, "
                + fields.formatted(number) + "}";
        IntFunction<Script> clean = run -> new Script().applied(object.apply(run));

        assertThat(differences("crash:1", new Script().restarted(object.apply(3)).applied(object.apply(4)), clean))
                .hasSize(expected);
        assertThat(differences("crash:1", new Script().restarted(object.apply(3)).applied(object.apply(3)), clean))
                .isEmpty();
        assertThat(differences("crash:1", new Script().restarted().applied(object.apply(3)), clean)).isEmpty();
    }

    @Test
    void aValueThatCleanRunsRotateMayChange() {
        assertThat(differences("crash:1", new Script().restarted(SECRET.formatted(3)).applied(SECRET.formatted(4)),
                run -> new Script().calls("1 update secrets/a 200 data.password").applied(SECRET.formatted(run))))
                .isEmpty();
    }

    @Test
    void anIntermediateValueIsNotGenerated() {
        assertThat(differences("crash:1", new Script().restarted(SECRET.formatted(3)).applied(SECRET.formatted(0)),
                _ -> new Script().applied(SECRET.formatted(0)))).isEmpty();
    }

    @Test
    void theOperatorMayRenewItsOwnCertificate() {
        IntFunction<String> certificate = number -> SECRET.formatted(number).replace("password", "tls.crt");
        Script renewed = new Script().restarted(certificate.apply(3)).applied(certificate.apply(4));

        assertThat(differences("down:1", renewed,
                run -> new Script(certificate.apply(run)).applied(certificate.apply(run)))).isEmpty();
        assertThat(differences("down:1", renewed, run -> new Script().applied(certificate.apply(run))))
                .containsExactly("secrets/a: data.tls.crt has another value than before the restart");
    }

    @Test
    void aDeletionDeviatesUnlessCleanRunsHaveOneLikeIt() {
        Script deletes = new Script().faulty()
                .calls("1 delete pods/a-3 200", "2 delete pods/a-3 200", "3 delete pods/b 404").applied();

        assertThat(differences("delay:pods", deletes, _ -> new Script().applied()))
                .containsExactly("pods/a-3 was deleted");
        assertThat(differences("delay:pods", deletes,
                run -> new Script().calls("1 delete pods/a-" + run + " 200").applied())).isEmpty();
        assertThat(differences("crash:1", deletes, _ -> new Script().applied())).isEmpty();
    }

    @Test
    void anExpiredWatchMustBeReopenedIfItIsPermanent() {
        Script blind = new Script().faulty().with(script -> script.watched = Set.of()).applied();

        assertThat(differences("expire:shops", blind, _ -> new Script().applied())).singleElement().asString()
                .contains("no longer watches shops");
        assertThat(differences("expire:pods", blind, _ -> new Script().applied())).isEmpty();
    }
}
