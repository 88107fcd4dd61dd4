package io.myriad.apiserver.authorization;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.Features;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.bootstrap.BootstrapTable;
import io.myriad.apiserver.storage.KnownObjects;

import static org.assertj.core.api.Assertions.assertThat;

class NodeAuthorizerTest {
    private static final JsonMapper JSON = JsonMapper.shared();

    /** What nodes ask for in a cluster of two, and what the real authorizer says. */
    @Test
    void decidesAsTheRealOne() throws IOException {
        SoftAssertions verdicts = new SoftAssertions();
        KnownObjects objects = new KnownObjects();
        NodeAuthorizer authorizer = new NodeAuthorizer(objects,
                BootstrapTable.defaultClusterRole("system:node", Features.LATEST));
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(
                NodeAuthorizerTest.class.getResourceAsStream("/access/node-authorizer.jsonl"),
                StandardCharsets.UTF_8))) {
            JsonNode known = JSON.readTree(reader.readLine()).path("objects");
            known.forEachEntry((resource, all) -> all.forEach(one -> objects.add(resource, (ObjectNode) one)));
            for (JsonNode volume : known.path("persistentvolumes")) {
                JsonNode claim = volume.path("spec").path("claimRef");
                objects.add("persistentvolumeclaims", (ObjectNode) JSON.readTree("""
                        {"metadata": {"namespace": "%s", "name": "%s"}, "spec": {"volumeName": "%s"}}""".formatted(
                        claim.path("namespace").stringValue(), claim.path("name").stringValue(),
                        volume.path("metadata").path("name").stringValue())));
            }
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                JsonNode asked = JSON.readTree(line);
                verdicts.assertThat(authorizer.authorize(request(asked)).allowed()).as(line)
                        .isEqualTo(asked.path("allowed").booleanValue());
            }
        }
        verdicts.assertAll();
    }

    private static Authorizer.Attributes request(JsonNode asked) {
        List<String> groups = asked.path("groups").valueStream().map(JsonNode::stringValue).toList();
        return new Authorizer.Attributes(new User(text(asked, "user"), "", groups, Map.of()), text(asked, "verb"),
                text(asked, "namespace"), text(asked, "group"), "v1", text(asked, "resource"),
                text(asked, "subresource"), text(asked, "name"), "", text(asked, "fields"));
    }

    private static String text(JsonNode asked, String field) {
        return asked.path(field).stringValue("");
    }

    private static Authorizer.Decision list(String node, String selector) {
        NodeAuthorizer authorizer = new NodeAuthorizer(new KnownObjects(),
                BootstrapTable.defaultClusterRole("system:node", Features.LATEST));
        User user = new User("system:node:" + node, "", List.of("system:nodes"), Map.of());
        return authorizer.authorize(
                new Authorizer.Attributes(user, "list", "", "", "v1", "pods", "", "", "", selector));
    }

    @Test
    void aNodeIsMeantByItsWholeName() {
        assertThat(list("node-1", "spec.nodeName=node-1").allowed()).isTrue();
        assertThat(list("node-1", "status.phase=Running,spec.nodeName==node-1").allowed()).isTrue();
        assertThat(list("node-1", "spec.nodeName=node-10").allowed()).isFalse();
        assertThat(list("node-1", "spec.nodeName!=node-1").allowed()).isFalse();
        assertThat(list("node-1", "metadata.name=spec.nodeName\\=node-1").allowed()).isFalse();
        assertThat(list("", "spec.nodeName=").allowed()).isFalse();
    }
}
