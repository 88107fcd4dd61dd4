package io.myriad.apiserver.registry.hooks;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.Features;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.registry.FieldValidation;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.storage.KnownObjects;

import static org.assertj.core.api.Assertions.assertThat;

class DeviceAccessHooksTest {
    private static final String ALLOCATION = """
            "allocation": {"nodeSelector": {"nodeSelectorTerms": [{"matchFields":
              [{"key": "metadata.name", "operator": "In", "values": ["one"]}]}]}}""";

    private final User driver = new User("system:serviceaccount:x:driver", "", List.of(),
            Map.of("authentication.kubernetes.io/node-name", List.of("one")));

    /** The fields that the driver may not change so, with rights such as {@code update binding}. */
    private List<String> refused(String before, String after, String... rights) {
        Set<String> granted = Set.of(rights);
        Authorizer authorizer = new Authorizer() {
            @Override
            public Decision authorize(Attributes asked) {
                return new Decision(granted.contains((asked.verb() + " " + asked.subresource() + " " + asked.name())
                        .strip()), "", "");
            }

            @Override
            public List<Rule> rulesFor(User user, String namespace) {
                return List.of();
            }
        };
        WriteRequest request = new WriteRequest(driver, "update", "x", "claim", "status", "test", false,
                FieldValidation.IGNORE, warning -> {});
        return new DeviceAccessHooks(new KnownObjects(), authorizer, Features.LATEST)
                .check(claim(after), claim(before), request)
                .stream().map(FieldError::field).toList();
    }

    private static ObjectNode claim(String status) {
        return (ObjectNode) JsonMapper.shared().readTree("{\"status\": {" + status + "}}");
    }

    private static String with(String... devices) {
        return ALLOCATION + ", \"devices\": [" + String.join(",", devices) + "]";
    }

    private static String device(String driver, String name, String data) {
        return "{\"driver\": \"%s\", \"pool\": \"p\", \"device\": \"%s\", \"data\": \"%s\"}".formatted(driver, name,
                data);
    }

    @Test
    void whoAllocatesNeedsTheRightToBind() {
        assertThat(refused("", ALLOCATION)).containsExactly("status.allocation");
        assertThat(refused(ALLOCATION, ALLOCATION + ", \"reservedFor\": [{\"name\": \"a\"}]", "patch binding"))
                .containsExactly("status.allocation");
        assertThat(refused("", ALLOCATION, "update binding")).isEmpty();
        assertThat(refused(ALLOCATION, ALLOCATION)).isEmpty();
    }

    @Test
    void aDriverReportsOnItsOwnDevices() {
        String before = with(device("a.io", "1", ""), device("b.io", "1", ""));
        String after = with(device("a.io", "1", "new"), device("b.io", "1", ""));
        assertThat(refused(before, after)).containsExactly("status.devices");
        assertThat(refused(before, after, "arbitrary-node:update driver a.io")).isEmpty();
        assertThat(refused(before, after, "associated-node:update driver a.io")).isEmpty();
        assertThat(refused(before, after, "associated-node:update driver b.io")).containsExactly("status.devices");
        assertThat(refused(before, with(device("b.io", "1", "")), "associated-node:update driver b.io"))
                .as("a device that is gone").containsExactly("status.devices");
        assertThat(refused(before.replace("one", "two"), after.replace("one", "two"),
                "associated-node:update driver a.io")).as("on another node").containsExactly("status.devices");
    }
}
