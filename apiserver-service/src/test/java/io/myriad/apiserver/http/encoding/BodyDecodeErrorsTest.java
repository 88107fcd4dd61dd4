package io.myriad.apiserver.http.encoding;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/** The messages are those that kube-apiserver 1.37 answers to the same bodies. */
class BodyDecodeErrorsTest {
    private static final GroupVersionKind NAMESPACE = new GroupVersionKind("", "v1", "Namespace");
    private static final ObjectType TYPE = Schema.builtin().type("io.k8s.api.core.v1.Namespace");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            apiVersion: v1 | the object provided is unrecognized (must be of type Namespace): couldn't get version/kind; json parse error: invalid character 'a' looking for beginning of value (61706956657273696f6e3a207631)
            `` | the object provided is unrecognized (must be of type Namespace): couldn't get version/kind; json parse error: unexpected end of JSON input (<empty>)
            {"apiVersion":"v1","kind":"Pod","metadata":[}} | the object provided is unrecognized (must be of type Namespace): couldn't get version/kind; json parse error: invalid character '}' looking for beginning of value ({"apiVersion":"v1","kind":"Pod ...)
            {"kind":1} | the object provided is unrecognized (must be of type Namespace): couldn't get version/kind; json parse error: json: cannot unmarshal number into Go struct field .kind of type string ({"kind":1})
            [] | `the object provided is unrecognized (must be of type Namespace): couldn't get version/kind; json parse error: json: cannot unmarshal array into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" } (5b5d)`
            {"metadata":{"name":1}} | Namespace in version "v1" cannot be handled as a Namespace: json: cannot unmarshal number into Go struct field ObjectMeta.metadata.name of type string
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":1}} | Pod in version "v1" cannot be handled as a Namespace: json: cannot unmarshal number into Go struct field ObjectMeta.metadata.name of type string
            """)
    void isBlamedAsUpstreamDoes(String text, String message) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        StatusException failure = catchThrowableOfType(StatusException.class, () -> JsonReader.read(body, TYPE));
        assertThat(BodyDecodeErrors.ofJson(body, NAMESPACE, failure).status().message()).isEqualTo(message);
    }
}
