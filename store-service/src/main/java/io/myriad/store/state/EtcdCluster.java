package io.myriad.store.state;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.myriad.store.api.Member;

/**
 * The cluster metadata in an etcd database. Restoring a snapshot replaces these members by those of the new cluster.
 *
 * @param appliedIndex index of the last applied Raft entry (etcd's consistent index)
 * @param appliedTerm term of that entry
 * @param membership the members of the cluster
 */
record EtcdCluster(long appliedIndex, long appliedTerm, Membership membership) {

    /** Returns the members as JSON, keyed by their hexadecimal IDs. */
    SortedMap<String, byte[]> members() {
        SortedMap<String, byte[]> members = new TreeMap<>();
        membership.list().forEach(member -> members.put(Long.toHexString(member.getID()),
                json(member).getBytes(StandardCharsets.UTF_8)));
        return members;
    }

    private static String json(Member member) {
        return "{\"id\":" + Long.toUnsignedString(member.getID()) + ",\"peerURLs\":" + array(member.getPeerURLsList())
                + (member.getIsLearner() ? ",\"isLearner\":true" : "") + ",\"name\":" + quoted(member.getName())
                + (member.getClientURLsCount() == 0 ? "" : ",\"clientURLs\":" + array(member.getClientURLsList()))
                + "}";
    }

    private static String array(List<String> texts) {
        return texts.stream().map(EtcdCluster::quoted).collect(Collectors.joining(",", "[", "]"));
    }

    private static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        text.chars().forEach(c -> {
            if (c < ' ' || c == '"' || c == '\\') {
                json.append(String.format("\\u%04x", c));
            } else {
                json.append((char) c);
            }
        });
        return json.append('"').toString();
    }

    byte[] confState() {
        String learners = membership.learners().isEmpty() ? "" : "\"learners\":[" + ids(membership.learners()) + "],";
        return ("{\"voters\":[" + ids(membership.voters()) + "]," + learners + "\"auto_leave\":false}")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String ids(List<Member> members) {
        return members.stream().map(member -> Long.toUnsignedString(member.getID())).collect(Collectors.joining(","));
    }
}
