package io.myriad.apiserver.registry.conversion;

import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.kind.strategy.Strategy;

import static org.assertj.core.api.Assertions.assertThat;

/** The same objects as the real server v1.37.2 showed them in both versions. */
class DeviceConversionTest {
    private final DeviceConversion conversion = new DeviceConversion();

    private static ObjectNode recorded(String resource, String version) throws IOException {
        try (InputStream in = DeviceConversionTest.class.getResourceAsStream("devices.json")) {
            return (ObjectNode) JsonMapper.shared().readTree(in).path(resource).path(version);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"resourceclaims", "resourceclaimtemplates", "resourceslices"})
    void bothVersionsHaveTheSameContent(String resource) throws IOException {
        assertThat(conversion.toServed(recorded(resource, "v1"))).isEqualTo(recorded(resource, "v1beta1"));
        assertThat(conversion.toStored(recorded(resource, "v1beta1"))).isEqualTo(recorded(resource, "v1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"name": "a", "deviceClassName": ""}                           | spec.devices.requests[0]
            {"name": "a", "selectors": [{"cel": {"expression": "true"}}]}  | spec.devices.requests[0].exactly.deviceClassName
            {"name": "a", "deviceClassName": "x", "count": -1}             | spec.devices.requests[0].exactly.count
            """)
    void theRulesOfTheStoredVersionApply(String request, String wrong) {
        GroupVersionKind claims = new GroupVersionKind("resource.k8s.io", "v1beta1", "ResourceClaim");
        Strategy strategy = conversion.strategy(new Strategies(Clock.systemUTC()).of(claims, true));
        ObjectNode claim = JsonMapper.shared().createObjectNode();
        JsonNode sent = JsonMapper.shared().readTree(request);
        claim.putObject("spec").putObject("devices").putArray("requests").add(sent);
        strategy.applyDefaults(claim);
        List<FieldError> errors = strategy.validateCreate(claim);
        assertThat(errors).extracting(FieldError::field).containsExactly(wrong);
        assertThat(claim.findValue("exactly")).isNull();
    }
}
