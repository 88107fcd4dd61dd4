package io.myriad.store.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.myriad.store.api.Member;

/**
 * The members of the cluster: replicated state, which the Raft configuration follows.
 *
 * @param known whether the initial members are in the log; until then there is only what members have published about
 *             themselves
 * @param members by ID, in etcd's order
 * @param removed IDs of removed members, which are never reused
 */
public record Membership(boolean known, SortedMap<Long, Member> members, SortedSet<Long> removed) {

    /** The membership before the initial members have been applied. */
    public static final Membership UNKNOWN = new Membership(false, new TreeMap<>(Long::compareUnsigned),
            new TreeSet<>(Long::compareUnsigned));

    /** Takes ownership of the sorted collections, which must not be modified afterwards. */
    public Membership {
        members = Collections.unmodifiableSortedMap(members);
        removed = Collections.unmodifiableSortedSet(removed);
    }

    /** Returns the member with an ID, or null if there is none. */
    public @Nullable Member get(long id) {
        return members.get(id);
    }

    /** Returns all members, ordered by ID. */
    public List<Member> list() {
        return List.copyOf(members.values());
    }

    /** Returns the voting members. */
    public List<Member> voters() {
        return matching(member -> !member.getIsLearner());
    }

    /** Returns the learners, which replicate the log but do not vote. */
    public List<Member> learners() {
        return matching(Member::getIsLearner);
    }

    private List<Member> matching(Predicate<Member> condition) {
        return members.values().stream().filter(condition).toList();
    }

    /** Whether the member with an ID is a learner. */
    public boolean isLearner(long id) {
        Member member = members.get(id);
        return member != null && member.getIsLearner();
    }

    /**
     * Returns a copy with the initial members, unless they are already set. Attributes that members have published are
     * kept.
     */
    public Membership begin(Collection<Member> initial) {
        if (known) {
            return this;
        }
        SortedMap<Long, Member> next = new TreeMap<>(Long::compareUnsigned);
        for (Member member : initial) {
            Member published = members.get(member.getID());
            next.put(member.getID(), published == null ? member : withAttributes(member, published));
        }
        return new Membership(true, next, removed);
    }

    /** Returns a copy with a member added, or replacing the one with the same ID. */
    Membership with(Member member) {
        SortedMap<Long, Member> next = new TreeMap<>(members);
        next.put(member.getID(), member);
        return new Membership(known, next, removed);
    }

    /**
     * Returns a copy with the attributes (name and client URLs) that a member has published; unchanged if it was
     * removed.
     */
    Membership withAttributesOf(Member published) {
        Member member = members.get(published.getID());
        return removed.contains(published.getID()) || known && member == null
                ? this
                : with(withAttributes(member == null ? published : member, published));
    }

    private static Member withAttributes(Member member, Member published) {
        return member.toBuilder().setName(published.getName()).clearClientURLs()
                .addAllClientURLs(published.getClientURLsList())
                .build();
    }

    /** Returns a copy in which a member is removed. */
    public Membership without(long id) {
        SortedMap<Long, Member> next = new TreeMap<>(members);
        next.remove(id);
        SortedSet<Long> gone = new TreeSet<>(removed);
        gone.add(id);
        return new Membership(known, next, gone);
    }

    /** The membership with one member only, as a voter, and all others removed. Its known attributes are kept. */
    Membership only(Member survivor) {
        long id = survivor.getID();
        SortedSet<Long> gone = new TreeSet<>(removed);
        gone.addAll(members.keySet());
        gone.remove(id);
        return new Membership(true, new TreeMap<>(Long::compareUnsigned), gone)
                .with(members.getOrDefault(id, survivor).toBuilder().setIsLearner(false).build());
    }

    /** Encodes the membership for storage: the {@code known} flag, the members, and the removed IDs. */
    public byte[] toBytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        try {
            out.writeBoolean(known);
            out.writeInt(members.size());
            for (Member member : members.values()) {
                byte[] message = member.toByteArray();
                out.writeInt(message.length);
                out.write(message);
            }
            out.writeInt(removed.size());
            for (long id : removed) {
                out.writeLong(id);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cannot happen with an in-memory stream
        }
        return bytes.toByteArray();
    }

    /** Decodes the output of {@link #toBytes}. */
    public static Membership read(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        boolean known = in.readBoolean();
        List<Member> members = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            int length = in.readInt();
            if (length < 0 || length > in.available()) {
                throw new IOException("invalid member length " + length);
            }
            members.add(Member.parseFrom(in.readNBytes(length)));
        }
        SortedMap<Long, Member> byId = new TreeMap<>(Long::compareUnsigned);
        members.forEach(member -> byId.put(member.getID(), member));
        SortedSet<Long> removed = new TreeSet<>(Long::compareUnsigned);
        for (int left = in.readInt(); left > 0; left--) {
            removed.add(in.readLong());
        }
        return new Membership(known, byId, removed);
    }
}
