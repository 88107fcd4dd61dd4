package io.myriad.store.raft;

import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * A member of the cluster as given by flags.
 *
 * @param id 64 bits, unsigned, never 0
 * @param name its name in {@code --initial-cluster}
 * @param peerUrls its peer URLs
 */
public record Member(long id, String name, List<String> peerUrls) {

    /**
     * Returns a member of an initial cluster. As in etcd, its ID is the first eight bytes of the SHA-1 of its sorted
     * peer URLs and the cluster token, so that all members compute the same ID independently.
     */
    public static Member initial(String name, List<String> peerUrls, String clusterToken) {
        List<String> sorted = peerUrls.stream().sorted().toList();
        return new Member(firstEightBytes((String.join("", sorted) + clusterToken).getBytes(StandardCharsets.UTF_8)),
                name, sorted);
    }

    /**
     * Returns the ID of a member that is added to a running cluster. As in etcd, it is derived from the peer URLs and
     * the time, without the cluster token.
     */
    public static long addedId(List<String> peerUrls, long unixSeconds) {
        return firstEightBytes((String.join("", peerUrls.stream().sorted().toList()) + unixSeconds)
                .getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the cluster ID, which is derived from the IDs of the initial members. */
    public static long clusterId(List<Member> members) {
        long[] ids = members.stream().mapToLong(Member::id).map(id -> id ^ Long.MIN_VALUE).sorted()
                .map(id -> id ^ Long.MIN_VALUE).toArray();
        ByteBuffer bytes = ByteBuffer.allocate(ids.length * Long.BYTES);
        for (long id : ids) {
            bytes.putLong(id);
        }
        return firstEightBytes(bytes.array());
    }

    private static long firstEightBytes(byte[] input) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(input)).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-1 is not available", e);
        }
    }

    /** Converts an API message. */
    public static Member of(io.myriad.store.api.Member message) {
        return new Member(message.getID(), message.getName(), message.getPeerURLsList());
    }

    /** Returns the API message of a member that has never started, and therefore has no name. */
    public io.myriad.store.api.Member unstarted() {
        return io.myriad.store.api.Member.newBuilder().setID(id).addAllPeerURLs(peerUrls).build();
    }

    /** Host of the first peer URL. */
    public String host() {
        return URI.create(peerUrls.getFirst()).getHost();
    }

    /** Port of the first peer URL. */
    public int port() {
        return URI.create(peerUrls.getFirst()).getPort();
    }
}
