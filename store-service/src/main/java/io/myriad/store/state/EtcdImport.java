package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.MalformedException;
import io.myriad.store.api.AlarmMember;
import io.myriad.store.api.auth.Role;
import io.myriad.store.api.auth.User;
import io.myriad.store.api.mvcc.KeyValue;
import io.myriad.store.bolt.BoltReader;
import io.myriad.store.disk.ByteSource;
import io.myriad.store.mvcc.MvccStore;
import io.myriad.store.state.auth.AuthState;

/**
 * Imports an etcd database: keys with their history, leases, users, roles and alarms. Cluster metadata is skipped,
 * because the snapshot starts a new cluster. Memory is needed only for leases, users, roles and one key-value at a
 * time: both formats are ordered by revision.
 *
 * <p>Leases keep their IDs and restart with their full TTL, or with the remaining time of their last checkpoint.
 * Simple tokens become invalid, because etcd keeps them only in memory.
 */
final class EtcdImport {

    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\..*");
    private static final int BUFFER_BYTES = 64 << 10;

    private final BoltReader database;
    private final long raisedRevision;
    private final StateExport.Sink entries;
    private final Set<Long> leases = new HashSet<>();
    /**
     * Keys whose newest version so far is attached to a missing lease, with the lease ID. In a valid database these are
     * few, and none remain at the end.
     */
    private final Map<ByteString, Long> withoutLease = new HashMap<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

    private EtcdImport(BoltReader database, long raisedRevision, StateExport.Sink entries) {
        this.raisedRevision = raisedRevision;
        this.database = database;
        this.entries = entries;
    }

    /**
     * Reads a database file and passes its state to the sink as page file entries, the versions in order. They are
     * valid only if this returns normally; otherwise the exception says what is wrong with the file.
     *
     * @param revision the revision to raise the store and its last compaction to; 0 keeps those of the database
     */
    static void read(ByteSource file, long revision, StateExport.Sink entries) throws IOException {
        try {
            new EtcdImport(EtcdFile.open(file), revision, entries).read();
        } catch (InvalidProtocolBufferException | MalformedException e) {
            throw new IOException("file is corrupt: " + e.getMessage(), e);
        }
    }

    private void read() throws IOException {
        Map<String, byte[]> meta = small(EtcdBuckets.META);
        checkVersion(meta.get(EtcdBuckets.STORAGE_VERSION));
        readLeases();
        readVersions(meta);
        new StateSections(alarms(), auth(), Membership.UNKNOWN)
                .forEach((number, bytes) -> put(StateEntries.sectionKey(number), ByteBuffer.wrap(bytes)));
    }

    private void put(byte[] key, ByteBuffer value) throws IOException {
        entries.accept(ByteBuffer.wrap(key), value);
    }

    private Map<String, byte[]> small(String bucket) throws IOException {
        Map<String, byte[]> entries = new TreeMap<>();
        database.visit(bucket, (key, value) -> entries.put(StandardCharsets.UTF_8.decode(key).toString(),
                bytes(value)));
        return entries;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    /** Checks the storage version. etcd before 3.6 did not write one. */
    private static void checkVersion(byte @Nullable [] stored) throws IOException {
        if (stored == null) {
            return;
        }
        String version = new String(stored, StandardCharsets.UTF_8);
        Matcher parts = VERSION.matcher(version);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) != EtcdBuckets.MAJOR_VERSION
                || Integer.parseInt(parts.group(2)) > EtcdBuckets.MINOR_VERSION) {
            throw new IOException("unsupported storage version " + version + ", expected at most " + EtcdBuckets.VERSION
                    + " are known");
        }
    }

    private void readLeases() throws IOException {
        database.visit(EtcdBuckets.LEASE, (key, value) -> {
            StoredLease lease = StoredLease.read(bytes(value));
            if (key.remaining() != Long.BYTES || key.duplicate().getLong() != lease.id() || lease.id() == 0
                    || lease.ttlSeconds() <= 0) {
                throw new IOException("invalid lease in bucket " + EtcdBuckets.LEASE);
            }
            leases.add(lease.id());
            put(StateEntries.leaseKey(lease.id()), ByteBuffer.wrap(StateEntries.lease(lease)));
        });
    }

    private void readVersions(Map<String, byte[]> meta) throws IOException {
        // Treat a scheduled compaction as finished, as etcd would finish it on startup.
        long compacted = Math.max(revision(meta.get(EtcdBuckets.FINISHED_COMPACTION)),
                revision(meta.get(EtcdBuckets.SCHEDULED_COMPACTION)));
        long[] newest = {Math.max(MvccStore.FIRST_REVISION, compacted)};
        database.visit(EtcdBuckets.KEY, (key, value) -> {
            EtcdBuckets.Revision revision = EtcdBuckets.Revision.of(key);
            newest[0] = Math.max(newest[0], revision.main());
            // Skip empty values, which `etcdutl snapshot restore --bump-revision` writes only to raise the revision.
            if (value.hasRemaining()) {
                readVersion(revision, value);
            }
        });
        if (!withoutLease.isEmpty()) {
            throw new IOException(
                    "keys are attached to lease " + Long.toHexString(withoutLease.values().iterator().next())
                            + ", which does not exist");
        }
        if (raisedRevision != 0 && raisedRevision <= newest[0]) {
            throw new IOException("revision " + raisedRevision + " does not exceed the snapshot's, " + newest[0]);
        }
        put(StateEntries.revisionsKey(), ByteBuffer.wrap(
                StateEntries.revisions(Math.max(newest[0], raisedRevision), Math.max(compacted, raisedRevision))));
    }

    private static long revision(byte @Nullable [] stored) throws IOException {
        return stored == null ? 0 : EtcdBuckets.Revision.of(ByteBuffer.wrap(stored)).main();
    }

    private void readVersion(EtcdBuckets.Revision revision, ByteBuffer value) throws IOException {
        KeyValue keyValue = KeyValue.parseFrom(bytes(value));
        if (keyValue.getKey().isEmpty()
                || !revision.tombstone() && (keyValue.getModRevision() != revision.main()
                        || keyValue.getCreateRevision() <= 0 || keyValue.getVersion() <= 0)) {
            throw new IOException("invalid key-value at revision " + revision.main() + "." + revision.sub());
        }
        // Re-encode with fields in order, and give a tombstone its mod revision, as watchers receive it.
        byte[] bytes = revision.tombstone()
                ? KeyValue.newBuilder().setKey(keyValue.getKey()).setModRevision(revision.main()).build().toByteArray()
                : keyValue.toByteArray();
        put(StateEntries.versionKey(revision.main(), revision.sub()),
                StateEntries.version(bytes, revision.tombstone(), buffer));
        long lease = revision.tombstone() ? 0 : keyValue.getLease();
        if (lease != 0 && !leases.contains(lease)) {
            withoutLease.put(keyValue.getKey(), lease);
        } else {
            withoutLease.remove(keyValue.getKey());
        }
    }

    private List<Alarms.Alarm> alarms() throws IOException {
        List<Alarms.Alarm> alarms = new ArrayList<>();
        database.visit(EtcdBuckets.ALARM, (key, value) -> {
            AlarmMember alarm = AlarmMember.parseFrom(bytes(key));
            Alarms.Type type = Alarms.Type.of(alarm.getAlarmValue());
            if (type == null || alarms.size() == Alarms.MAX_ALARMS) {
                throw new IOException(
                        "invalid alarm in bucket " + EtcdBuckets.ALARM + ", or too many alarms");
            }
            alarms.add(new Alarms.Alarm(alarm.getMemberID(), type, false));
        });
        return alarms;
    }

    private AuthState auth() throws IOException {
        if (database.buckets().contains(EtcdBuckets.AUTH_USERS) && !database.buckets().contains(EtcdBuckets.AUTH)) {
            throw new IOException("file is corrupt: it has no bucket " + EtcdBuckets.AUTH
                    + ", which says whether authentication is enabled");
        }
        Map<String, byte[]> auth = small(EtcdBuckets.AUTH);
        byte[] enabled = auth.getOrDefault(EtcdBuckets.AUTH_ENABLED, new byte[0]);
        byte[] stored = auth.getOrDefault(EtcdBuckets.AUTH_REVISION, new byte[0]);
        long revision = stored.length == Long.BYTES ? ByteBuffer.wrap(stored).getLong() : AuthState.EMPTY.revision();
        SortedMap<String, AuthState.Account> users = new TreeMap<>();
        database.visit(EtcdBuckets.AUTH_USERS, (key, value) -> {
            User user = User.parseFrom(bytes(value));
            users.put(user.getName().toStringUtf8(), new AuthState.Account(user, revision));
        });
        SortedMap<String, Role> roles = new TreeMap<>();
        database.visit(EtcdBuckets.AUTH_ROLES, (key, value) -> {
            Role role = Role.parseFrom(bytes(value));
            roles.put(role.getName().toStringUtf8(), role);
        });
        boolean counts = enabled.length == 1 && enabled[0] == 1;
        // The token secret is left empty, because one derived from the file would not be secret. The members agree on
        // one once they have a leader.
        return new AuthState(counts, revision, ByteString.EMPTY, users, roles);
    }
}
