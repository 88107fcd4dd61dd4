package io.myriad.apiserver.http.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.apiserver.storage.ContinueToken;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/** Which parameters go together: the verdicts are those of upstream's tests, and of a kube-apiserver that was asked. */
class VersionParametersTest {
    private static final String NOT_OLDER = "&resourceVersionMatch=NotOlderThan";
    private static final String TOKEN = new ContinueToken(100, "a").encode();

    private static VersionParameters parse(String query) {
        return VersionParameters.parse(QueryParameters.parse(query));
    }

    private static @Nullable Status refusal(String query) {
        StatusException refused = catchThrowableOfType(StatusException.class, () -> parse(query).check());
        return refused == null ? null : refused.status();
    }

    private static List<String> errors(String query) {
        Status status = refusal(query);
        return status == null || status.details() == null
                ? List.of()
                : status.details().causes().stream().map(cause -> cause.field() + ": " + cause.message()).toList();
    }

    @ParameterizedTest
    @CsvSource({"''", "resourceVersion=1&resourceVersionMatch=Exact",
            "resourceVersion=0&resourceVersionMatch=NotOlderThan",
            "watch=true",
            "watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true",
            "watch=true&sendInitialEvents=false&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true",
            "watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan", "watch=true&resourceVersion=5"})
    void goesTogether(String query) {
        assertThat(refusal(query)).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "resourceVersion=0&resourceVersionMatch=Exact | resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"",
            "resourceVersion=0&resourceVersionMatch=foo | supported values: \"Exact\", \"NotOlderThan\", \"\"",
            "resourceVersionMatch=Exact | resourceVersionMatch is forbidden unless resourceVersion is provided",
            "sendInitialEvents=true | sendInitialEvents is forbidden for list",
            "watch=true&resourceVersionMatch=NotOlderThan | forbidden for watch unless sendInitialEvents is provided",
            "watch=true&sendInitialEvents=true | requires setting resourceVersionMatch to NotOlderThan",
            "watch=true&sendInitialEvents=false | requires setting resourceVersionMatch to NotOlderThan",
            "watch=true&continue=123 | resourceVersionMatch is forbidden when continue is provided",
            "watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&continue=123 | forbidden when continue is provided"})
    void contradictsItself(String query, String error) {
        assertThat(refusal(query)).isNotNull().extracting(Status::code).isEqualTo(422);
        assertThat(errors(query)).singleElement().asString().contains(error);
    }

    @ParameterizedTest
    @CsvSource({"Exact", "incorrect"})
    void initialEventsOfAnotherMatch(String match) {
        assertThat(errors("watch=true&sendInitialEvents=true&resourceVersionMatch=" + match)).hasSize(2)
                .anyMatch(error -> error.contains("requires setting resourceVersionMatch to NotOlderThan"))
                .anyMatch(error -> error.contains("supported values: \"NotOlderThan\""));
    }

    @Test
    void aContinueTokenBringsItsOwnVersion() {
        assertThat(refusal("continue=" + TOKEN)).isNull();
        assertThat(refusal("continue=" + TOKEN + "&resourceVersion=0")).isNull();
        for (String version : List.of("5", "abc")) {
            assertThat(refusal("continue=" + TOKEN + "&resourceVersion=" + version)).isEqualTo(
                    Status.badRequest("specifying resource version is not allowed when using continue"));
        }
        assertThat(refusal("continue=" + TOKEN + "&resourceVersion=5&resourceVersionMatch=Exact")).isNotNull()
                .extracting(Status::code).isEqualTo(422);
        assertThat(refusal("continue=abc&resourceVersion=5")).isNotNull()
                .satisfies(status -> assertThat(status.message()).startsWith("invalid continue token: "));
    }

    @Test
    void aWatchFromAnyVersionBeginsWithWhatThereIs() {
        for (String query : List.of("watch=true", "watch=true&resourceVersion=", "watch=true&resourceVersion=0")) {
            assertThat(parse(query).initialEvents()).as(query).isTrue();
        }
        assertThat(parse("watch=true&resourceVersion=1").initialEvents()).isNull();
        assertThat(parse("watch=true&sendInitialEvents=false" + NOT_OLDER).initialEvents()).isFalse();
        assertThat(parse("resourceVersion=0").initialEvents()).isNull();
    }
}
