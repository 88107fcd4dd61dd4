package io.myriad.system.faults;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import static io.myriad.system.faults.Waits.require;

/**
 * The store's members at a moment when they agree on the cluster.
 *
 * @param revision one that all of them have applied
 * @param hashes of each member's data up to that revision
 */
record Members(String clusterId, long revision, Map<Instance, String> ids, Map<Instance, String> hashes) {
    /** Throws unless all three vote in one cluster, have a leader, and have no alarm. */
    static Members of(FaultyCluster cluster) throws IOException, InterruptedException {
        Map<Instance, String> ids = new EnumMap<>(Instance.class);
        List<JsonNode> statuses = new ArrayList<>();
        for (Instance member : Instance.STORES) {
            JsonNode status = cluster.gateway(member).send("POST", "/maintenance/status", "{}");
            require(status.has("leader") && !status.has("errors"), member + " has the status " + status);
            ids.put(member, status.at("/header/member_id").asString());
            statuses.add(status);
        }
        require(distinct(statuses, "/header/cluster_id").size() == 1, "different clusters: " + statuses);
        JsonNode list = cluster.gateway(Instance.STORE_1).send("POST", "/cluster/member/list",
                "{\"linearizable\": true}");
        List<JsonNode> listed = list.path("members").valueStream().toList();
        require(distinct(listed, "/ID").equals(Set.copyOf(ids.values()))
                && listed.stream().noneMatch(member -> member.has("isLearner")), ids + " are not the voters: " + list);
        long revision = statuses.stream().mapToLong(status -> status.at("/header/revision").asLong()).min()
                .orElseThrow();
        Map<Instance, String> hashes = new EnumMap<>(Instance.class);
        List<JsonNode> answers = new ArrayList<>();
        for (Instance member : Instance.STORES) {
            answers.add(
                    cluster.gateway(member).send("POST", "/maintenance/hashkv", "{\"revision\": " + revision + "}"));
            hashes.put(member, answers.getLast().path("hash").asString());
        }
        require(distinct(answers, "/compact_revision").size() == 1, "different compactions: " + answers);
        return new Members(statuses.getFirst().at("/header/cluster_id").asString(), revision, ids, hashes);
    }

    private static Set<String> distinct(List<JsonNode> nodes, String pointer) {
        return nodes.stream().map(node -> node.at(pointer).asString("")).collect(Collectors.toSet());
    }

    /** Returns the violations of these members, given the members before an episode. */
    List<String> violationsAfter(Members before, Episode episode) {
        List<String> found = new ArrayList<>();
        if (Set.copyOf(hashes.values()).size() > 1) {
            found.add("different data: the hashes at revision " + revision + " are " + hashes);
        }
        episode.find(Fault.FileLoss.class).ifPresent(loss -> loss.damage().forEach((member, damage) -> {
            if (damage.losesState() && clusterId.equals(before.clusterId)
                    && before.ids.containsValue(ids.get(member))) {
                found.add("old identity: " + member + " votes with its cluster and member ID after " + damage);
            }
        }));
        return found;
    }
}
