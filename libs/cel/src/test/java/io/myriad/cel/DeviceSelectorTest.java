package io.myriad.cel;

import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class DeviceSelectorTest {
    @ParameterizedTest
    @ValueSource(strings = {"device.driver == 'd.example'", "device.attributes['d.example'].model == 'a'",
            "device.attributes['d.example'].healthy", "device.allowMultipleAllocations",
            "device.capacity['d.example'].memory.compareTo(quantity('1Gi')) >= 0",
            "cel.bind(d, device.attributes['d.example'], d.version.isGreaterThan(semver('1.0.0')))"})
    void whatSelectsDevicesIsTaken(String selector) {
        assertThat(DeviceSelector.compile(selector).error()).isEmpty();
    }

    /** Upstream's estimates. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', value = {
            "device.attributes[\"no-such-domain\"].noSuchAttr.isGreaterThan(quantity(\"0\")) # 6",
            "\"dra.example.com\" in device.attributes # 3", "device.driver == \"\" # 2",
            "device.driver == \"dra.example.com\" # 4", "device.attributes[\"dra.example.com\"].name # 4",
            "cel.bind(dra, device.attributes[\"dra.example.com\"], dra.name) # 15",
            "device.attributes[\"dra.example.com\"].name > 0 # 5",
            "device.attributes[\"dra.example.com\"].name == \"fish\" # 5",
            "device.attributes[\"dra.example.com\"].name.isGreaterThan(semver(\"0.0.1\")) # 6",
            "device.capacity[\"dra.example.com\"].name.isGreaterThan(quantity(\"1Ki\")) # 6",
            "\"name\" in device.capacity[\"dra.example.com\"] && device.capacity[\"dra.example.com\"].name.isGreaterThan(quantity(\"1Ki\")) # 10",
            "!(\"name\" in device.capacity[\"dra.example.com\"]) || device.capacity[\"dra.example.com\"].name.isGreaterThan(quantity(\"1Ki\")) # 11",
            "device.attributes.exists_one(x, x == \"dra.example.com\") # 164",
            "device.attributes[\"dra.example.com\"].exists_one(x, x == \"services\") # 133",
            "device.attributes[\"dra.example.com\"].services.split(\"example\").size() >= 2 # 19",
            "device.attributes[\"dra.example.com\"].services.matches(\"[^a]?sym\") # 18",
            "device.capacity.exists_one(x, x == \"dra.example.com\") # 164",
            "device.allowMultipleAllocations == true # 3"})
    void costsAreThoseOfUpstream(String selector, double cost) {
        assertThat(DeviceSelector.compile(selector).cost()).isEqualTo(cost);
    }

    private static final SelectableDevice DEVICE = SelectableDevice.of("d.example", JsonMapper.shared().readTree("""
            {"name": "gpu-0", "allowMultipleAllocations": true,
             "attributes": {"model": {"string": "a"}, "cores": {"int": 8}, "other.example/healthy": {"bool": true},
                            "driver": {"version": "1.2.3"}},
             "capacity": {"memory": {"value": "2Gi"}}}"""));

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', value = {"device.driver == 'd.example' # true",
            "device.attributes['d.example'].model == 'a' # true", "device.attributes['d.example'].cores > 8 # false",
            "device.attributes['other.example'].healthy # true", "device.allowMultipleAllocations # true",
            "device.attributes['d.example'].driver.isGreaterThan(semver('1.0.0')) # true",
            "device.capacity['d.example'].memory.compareTo(quantity('1Gi')) >= 0 # true",
            "'d.example' in device.attributes # true", "'none.example' in device.attributes # false",
            "'model' in device.attributes['none.example'] # false",
            "has(device.attributes['none.example'].model) # false",
            "device.attributes['d.example'].?none.orValue('x') == 'x' # true"})
    void devicesAreSelected(String selector, boolean selected) {
        assertThat(DeviceSelector.compile(selector).matches(DEVICE)).isEqualTo(selected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', value = {
            "device.attributes['none.example'].model == 'a' # no such key: model",
            "device.attributes['d.example'].nope == 'a' # no such key: nope",
            "device.attributes['d.example'].model # CEL result"})
    void failuresAreExplained(String selector, String message) {
        assertThatThrownBy(() -> DeviceSelector.compile(selector).matches(DEVICE))
                .isInstanceOf(IllegalStateException.class).hasMessageStartingWith(message);
    }

    @Test
    void whatCostsTooMuchIsRefused() {
        String list = "[1, 2, 3, 4, 5, 6, 7, 8, 9, 10].all(%s, ";
        String selector = "abcdefg".chars().mapToObj(name -> list.formatted((char) name)).collect(
                Collectors.joining()) + "int('1'.find('[0-9]*')) < 100" + ")".repeat(7);
        assertThat(DeviceSelector.compile(selector).isTooComplex()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nope(", "a b", "device.none == 1", "device.driver", "device.driver == 1", "object.a == 1",
            "device.capacity['d.example'].memory > 1",
            "device.attributes['d.example'].ids.exists(id, id == 1)"})
    void whatCannotBeCompiledIsRefused(String selector) {
        assertThat(DeviceSelector.compile(selector).error()).isNotEmpty();
    }
}
