package io.myriad.store.server.rpc;

import io.myriad.store.api.ResponseHeader;
import io.myriad.store.server.member.StoreMember;

/** Response headers as protobuf messages, for calls that are not performance-critical. */
public final class Headers {

    private Headers() {}

    public static ResponseHeader of(StoreMember member) {
        return withoutRevision(member).toBuilder().setRevision(member.view().revision()).build();
    }

    /** Returns a header without a revision, as etcd sends for calls that do not involve keys. */
    public static ResponseHeader withoutRevision(StoreMember member) {
        return ResponseHeader.newBuilder().setClusterId(member.bootstrap().clusterId())
                .setMemberId(member.bootstrap().self().id()).setRaftTerm(member.term()).build();
    }
}
