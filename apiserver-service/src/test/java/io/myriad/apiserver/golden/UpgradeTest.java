package io.myriad.apiserver.golden;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.config.RecordedCase;

import static org.assertj.core.api.Assertions.assertThat;

/** Objects that the oldest version has stored can be updated and deleted after each upgrade, as with kube-apiserver. */
class UpgradeTest {
    private static final int INVALID = 422;

    @Test
    void storedObjectsStayUpdatable() throws Exception {
        List<String[]> servers = servers();
        List<JsonNode> cases = GoldenReplayTest.cases("upgrade");
        StringBuilder differences = new StringBuilder();
        try (GoldenServer server = GoldenServer.start("10.0.0.0/16", servers.getFirst())) {
            for (int number = 0; number < servers.size(); number++) {
                differences.append(server.differences(parts(cases, "before", number)));
            }
            for (int number = 0; number < servers.size(); number++) {
                if (number > 0) {
                    server.restart(servers.get(number));
                }
                differences.append(server.differences(parts(cases, "after", number)));
            }
        }

        assertThat(differences.toString()).isEmpty();
    }

    private static List<String[]> servers() throws IOException {
        return RecordedCase.resource(UpgradeTest.class, "/golden/upgrade.txt").lines()
                .filter(line -> !line.startsWith("#")).map(line -> ("--emulated-version=" + line).split(" ")).toList();
    }

    /** Returns one part of each case, with the objects and answers of a server. */
    private static List<JsonNode> parts(List<JsonNode> cases, String part, int number) {
        List<JsonNode> parts = new ArrayList<>();
        for (JsonNode recorded : cases) {
            ObjectNode own = JsonMapper.shared().readTree(recorded.toString().replace("$server", "" + number))
                    .asObject();
            ArrayNode steps = own.path(part).asArray();
            List<String> stranded = new ArrayList<>();
            for (JsonNode step : steps) {
                step.asObject().put("ignoreBody", true).set("expect", expected(step, number, stranded));
            }
            own.put("name", own.path("name").stringValue() + " " + part).put("keep", true).set("steps", steps);
            parts.add(own);
        }
        return parts;
    }

    /**
     * Returns the recorded answer, except for an object whose metadata kube-apiserver no longer lets anyone change. Myriad
     * answers as the first server does then, with a warning for each error.
     *
     * @param stranded the paths of such objects, to which this method adds
     */
    private static JsonNode expected(JsonNode step, int number, List<String> stranded) {
        JsonNode recorded = step.path("answers").path(number);
        String path = step.path("path").stringValue();
        if (step.has("metadataOnly") && recorded.path("code").intValue() == INVALID) {
            stranded.add(path);
            step.asObject().put("anyWarning", true);
            return step.path("answers").path(0).asObject().put("warnings", 1);
        }
        return stranded.contains(path) ? step.path("answers").path(0) : recorded;
    }
}
