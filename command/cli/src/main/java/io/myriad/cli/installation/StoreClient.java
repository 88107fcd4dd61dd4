package io.myriad.cli.installation;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelOption;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.store.api.ClusterGrpc;
import io.myriad.store.api.DeleteRangeRequest;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.MaintenanceGrpc;
import io.myriad.store.api.Member;
import io.myriad.store.api.MemberListRequest;
import io.myriad.store.api.MemberRemoveRequest;
import io.myriad.store.api.MoveLeaderRequest;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.SnapshotRequest;
import io.myriad.store.api.SnapshotResponse;
import io.myriad.store.api.StatusRequest;
import io.myriad.store.api.StatusResponse;
import io.myriad.store.api.restore.PrepareRequest;
import io.myriad.store.api.restore.RecoverRequest;
import io.myriad.store.api.restore.RestoreGrpc;
import io.myriad.store.api.restore.RestoreRequest;
import io.myriad.store.api.restore.UploadRequest;
import io.myriad.store.api.upgrade.UpgradeGrpc;
import io.myriad.store.api.upgrade.UpgradeRequest;
import io.myriad.store.api.upgrade.UpgradeStatus;
import io.myriad.terminal.UserError;

/** A connection to one store member, as the API server's user. Failures are reported as {@link IOException}. */
public final class StoreClient implements AutoCloseable {
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(20);
    /** The limit for calls whose duration depends on the size of the data. */
    private static final Duration TRANSFER_LIMIT = Duration.ofHours(1);
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    /** Secrets have up to a mebibyte each. */
    private static final int PAGE_KEYS = 32;

    private final String name;
    private final ManagedChannel channel;

    /** Receives the parts of an etcd snapshot in order. */
    public interface Download {
        void accept(byte[] part, long remainingBytes);
    }

    private StoreClient(String name, ManagedChannel channel) {
        this.name = name;
        this.channel = channel;
    }

    /**
     * Returns the members of an installation's store.
     *
     * @throws UserError if it has none
     */
    public static List<Installation.Instance> members(ClusterAccess installation) {
        List<Installation.Instance> members = installation.instances(ServiceKind.STORE);
        if (members.isEmpty()) {
            throw new UserError(installation.description() + " has no store of its own; use etcd's tools for an"
                    + " external etcd");
        }
        return members;
    }

    public static StoreClient connect(ClusterAccess installation, Installation.Instance member, Pki pki)
            throws IOException, InterruptedException {
        InetSocketAddress address = installation.address(member);
        return new StoreClient(member.name(), NettyChannelBuilder.forAddress(address.getHostString(),
                address.getPort(), TlsChannelCredentials.newBuilder()
                        .keyManager(SingleKeyManager.of(CredentialChain.read(pki.certificate(Pki.Identity.STORE_CLIENT),
                                pki.key(Pki.Identity.STORE_CLIENT))))
                        .trustManager(TrustedAuthorities.read(pki.certificate(Pki.Authority.STORE))).build())
                // The command's default allocator is unpooled, and would allocate a direct buffer for each TLS record.
                .withOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .proxyDetector(target -> null).build());
    }

    /** Returns what the user can do about a failure of this class. */
    public static String remedy(IOException failure) {
        return (String.valueOf(failure.getMessage()).contains("disk") ? "free some disk space there" : "see its log")
                + ", and repeat the command";
    }

    public String name() {
        return name;
    }

    public StatusResponse status() throws IOException {
        return call(() -> MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_LIMIT)
                .status(StatusRequest.getDefaultInstance()));
    }

    /**
     * Counts the keys.
     *
     * @param linearizable whether the member must first apply all acknowledged writes, which needs a quorum
     */
    public RangeResponse count(boolean linearizable) throws IOException {
        return call(() -> KVGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_LIMIT)
                .range(RangeRequest.newBuilder().setKey(ALL_KEYS).setRangeEnd(ALL_KEYS).setCountOnly(true)
                        .setSerializable(!linearizable).build()));
    }

    /** Returns the keys below a prefix whose values do not begin with a text. */
    public List<String> keysWithout(String prefix, String valuePrefix) throws IOException {
        List<String> found = new ArrayList<>();
        ByteString end = ByteString.copyFromUtf8(prefix).concat(ByteString.copyFrom(new byte[]{(byte) 0xff}));
        RangeRequest.Builder page = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(prefix)).setRangeEnd(end)
                .setLimit(PAGE_KEYS);
        while (true) {
            RangeResponse response = call(() -> KVGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_LIMIT)
                    .withMaxInboundMessageSize(Integer.MAX_VALUE).range(page.build()));
            response.getKvsList().stream()
                    .filter(entry -> !entry.getValue().startsWith(ByteString.copyFromUtf8(valuePrefix)))
                    .forEach(entry -> found.add(entry.getKey().toStringUtf8()));
            if (!response.getMore()) {
                return found;
            }
            page.setKey(response.getKvsList().getLast().getKey().concat(ALL_KEYS));
        }
    }

    /** Returns the members that a quorum agrees on. */
    public List<Member> memberList() throws IOException {
        return call(() -> ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_LIMIT)
                .memberList(MemberListRequest.newBuilder().setLinearizable(true).build())).getMembersList();
    }

    public void removeMember(long id) throws IOException {
        call(() -> ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_LIMIT)
                .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build()));
    }

    /** Makes another member the leader instead of this one. */
    public void moveLeader(long id) throws IOException {
        call(() -> MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_LIMIT)
                .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(id).build()));
    }

    public void delete(String key) throws IOException {
        call(() -> KVGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_LIMIT)
                .deleteRange(DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build()));
    }

    public void download(Download download) throws IOException {
        call(() -> {
            Iterator<SnapshotResponse> parts = MaintenanceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TRANSFER_LIMIT).snapshot(SnapshotRequest.getDefaultInstance());
            parts.forEachRemaining(part -> download.accept(part.getBlob().toByteArray(), part.getRemainingBytes()));
            return parts;
        });
    }

    public void upload(long clusterId, long size, long offset, byte[] chunk) throws IOException {
        call(() -> restore(REQUEST_LIMIT).upload(UploadRequest.newBuilder().setClusterId(clusterId).setSize(size)
                .setOffset(offset).setBlob(ByteString.copyFrom(chunk)).build()));
    }

    public void prepare(long clusterId, long revision, int members) throws IOException {
        call(() -> restore(TRANSFER_LIMIT).prepare(
                PrepareRequest.newBuilder().setClusterId(clusterId).setRevision(revision).setMembers(members).build()));
    }

    public void commit(long clusterId) throws IOException {
        call(() -> restore(REQUEST_LIMIT).commit(RestoreRequest.newBuilder().setClusterId(clusterId).build()));
    }

    public void abort(long clusterId) throws IOException {
        call(() -> restore(REQUEST_LIMIT).abort(RestoreRequest.newBuilder().setClusterId(clusterId).build()));
    }

    /** Restarts the member as the only one of its cluster. */
    public void recover() throws IOException {
        call(() -> restore(REQUEST_LIMIT).recover(RecoverRequest.getDefaultInstance()));
    }

    public UpgradeStatus upgradeStatus() throws IOException {
        return call(() -> UpgradeGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_LIMIT)
                .status(UpgradeRequest.getDefaultInstance()));
    }

    public UpgradeStatus finalizeUpgrade() throws IOException {
        return call(() -> UpgradeGrpc.newBlockingStub(channel).withDeadlineAfter(REQUEST_LIMIT)
                .finalize(UpgradeRequest.getDefaultInstance()));
    }

    private RestoreGrpc.RestoreBlockingStub restore(Duration limit) {
        return RestoreGrpc.newBlockingStub(channel).withDeadlineAfter(limit);
    }

    private <T> T call(Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            throw new IOException(switch (status.getCode()) {
                case UNIMPLEMENTED -> "its version does not support this command";
                case DEADLINE_EXCEEDED -> "it does not respond";
                case RESOURCE_EXHAUSTED -> String.valueOf(status.getDescription()).contains("space")
                        ? "its disk is too full for a copy of the data"
                        : String.valueOf(status.getDescription());
                default -> status.getCause() != null && status.getCause().getMessage() != null
                        ? status.getCause().getMessage()
                        : String.valueOf(status.getDescription());
            }, e);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
