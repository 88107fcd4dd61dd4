package io.myriad.store.server.admin;

import java.util.Map;

import io.grpc.ServerServiceDefinition;

import io.myriad.store.api.upgrade.UpgradeGrpc;
import io.myriad.store.api.upgrade.UpgradeRequest;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Methods;

/** Implements {@code myriadpb.Upgrade}. While authentication is enabled, it requires the role {@code root}. */
public final class UpgradeService {

    private UpgradeService() {}

    public static ServerServiceDefinition definition(StoreMember member) {
        BlockingAdminCalls calls = new BlockingAdminCalls(member, "upgrade");
        return Methods.service(UpgradeGrpc.getServiceDescriptor(), Map.of(
                "Status", calls.handler(UpgradeRequest.parser(), _ -> member.upgrade().status(), () -> {}),
                "Finalize", calls.handler(UpgradeRequest.parser(), _ -> member.upgrade().finalizeUpgrade(), () -> {})));
    }
}
