package io.myriad.scheduler;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Futures;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceGrant;
import io.myriad.scheduler.device.ExtendedClaim;
import io.myriad.scheduler.model.Pod;

/**
 * Writes allocations and reservations to ResourceClaims. Each write is conditional on the claim's resource version at
 * the scheduling decision; after a conflict, the claim is read and checked again. Thread-safe.
 */
final class ClaimWriter {
    private static final GroupVersionResource CLAIMS = new GroupVersionResource("resource.k8s.io", "v1",
            "resourceclaims");
    private static final int ATTEMPTS_MAX = 5;

    private final ApiClient client;
    private final InstantSource clock;

    ClaimWriter(ApiClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
    }

    private static ApiPath path(DeviceClaim claim) {
        return ApiPath.of(CLAIMS).in(claim.namespace()).named(claim.name());
    }

    /** Updates a pod's claims sequentially. The future returns the updated claims. */
    CompletableFuture<List<DeviceClaim>> reserve(Pod pod, List<DeviceGrant> grants) {
        CompletableFuture<List<DeviceClaim>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (DeviceGrant grant : grants) {
            all = all.thenCompose(done -> write(pod, grant).thenApply(claim -> {
                done.add(claim);
                return done;
            }));
        }
        return all;
    }

    private CompletableFuture<DeviceClaim> write(Pod pod, DeviceGrant grant) {
        ExtendedClaim extended = grant.extended();
        return extended == null
                ? reserve(pod, grant, 1)
                : client.createAsync(ApiPath.of(CLAIMS).in(pod.namespace()), extended.spec())
                        .thenCompose(made -> reserve(pod, grant.with(DeviceClaim.read(made)), 1))
                        .thenCompose(claim -> writeExtendedClaimStatus(pod, claim, extended).thenApply(done -> claim));
    }

    /** Writes the pod's {@code extendedResourceClaimStatus}. */
    private CompletableFuture<?> writeExtendedClaimStatus(Pod pod, DeviceClaim claim, ExtendedClaim extended) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("uid", pod.uid());
        patch.putObject("status").putObject("extendedResourceClaimStatus").put("resourceClaimName", claim.name())
                .set("requestMappings", extended.mappings());
        return client.patchAsync(ApiPath.of(Resources.PODS).in(pod.namespace()).named(pod.name()).sub("status"),
                PatchType.STRATEGIC, patch);
    }

    private CompletableFuture<DeviceClaim> reserve(Pod pod, DeviceGrant grant, int attempt) {
        return protect(grant).thenCompose(claim -> client.patchAsync(path(claim).sub("status"), PatchType.STRATEGIC,
                reservation(pod, claim, grant))).thenApply(DeviceClaim::read).exceptionallyCompose(failure -> {
                    Throwable cause = Futures.cause(failure);
                    if (attempt < ATTEMPTS_MAX && cause instanceof StatusException status
                            && status.status().reason() == StatusReason.CONFLICT) {
                        return again(pod, grant, attempt + 1);
                    }
                    return CompletableFuture.failedFuture(failure);
                });
    }

    private CompletableFuture<DeviceClaim> again(Pod pod, DeviceGrant grant, int attempt) {
        return client.sendAsync(ApiRequest.of("GET", path(grant.claim()).text())).thenCompose(answer -> {
            DeviceClaim now = DeviceClaim.read(answer.tree());
            String problem = now.terminating() || !now.uid().equals(grant.claim().uid())
                    ? "deleted"
                    : grant.allocation() != null && now.allocation() != null
                            ? "allocated elsewhere"
                            : grant.allocation() == null && now.allocation() == null ? "deallocated elsewhere" : "";
            return problem.isEmpty()
                    ? reserve(pod, grant.with(now), attempt)
                    : CompletableFuture.failedFuture(new IllegalStateException(
                            "claim " + now.key() + " got " + problem + " in the meantime"));
        });
    }

    /** Adds the finalizer before the allocation is written, so that an allocated claim cannot be deleted. */
    private CompletableFuture<DeviceClaim> protect(DeviceGrant grant) {
        DeviceClaim claim = grant.claim();
        if (grant.allocation() == null || claim.protectedFromDeletion()) {
            return CompletableFuture.completedFuture(claim);
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        version(patch, claim).putArray("finalizers").add(DeviceClaim.FINALIZER);
        return client.patchAsync(path(claim), PatchType.STRATEGIC, patch).thenApply(DeviceClaim::read);
    }

    private static ObjectNode version(ObjectNode patch, DeviceClaim claim) {
        return patch.putObject("metadata").put("uid", claim.uid()).put("resourceVersion", claim.resourceVersion());
    }

    private ObjectNode reservation(Pod pod, DeviceClaim claim, DeviceGrant grant) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        version(patch, claim);
        ObjectNode status = patch.putObject("status");
        if (grant.allocation() != null) {
            status.set("allocation",
                    grant.allocation().deepCopy().put("allocationTimestamp", Timestamps.format(clock.instant())));
        }
        status.putArray("reservedFor").addObject().put("resource", "pods").put("name", pod.name()).put("uid",
                pod.uid());
        return patch;
    }

    /** Removes the pod from a claim's {@code reservedFor}. An extended resource claim is deleted instead. */
    CompletableFuture<?> unreserve(Pod pod, DeviceClaim claim) {
        if (claim.extended()) {
            return delete(claim);
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("uid", claim.uid());
        patch.putObject("status").putArray("reservedFor").addObject().put("$patch", "delete").put("uid", pod.uid());
        return client.patchAsync(path(claim).sub("status"), PatchType.STRATEGIC, patch);
    }

    private CompletableFuture<?> delete(DeviceClaim claim) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("uid", claim.uid()).putArray("$deleteFromPrimitiveList/finalizers")
                .add(DeviceClaim.FINALIZER);
        return client.patchAsync(path(claim), PatchType.STRATEGIC, patch)
                .thenCompose(done -> client.deleteAsync(path(claim), DeleteOptions.ofUid(claim.uid())));
    }

    /** Deallocates a claim unless it has changed. An extended resource claim is deleted instead. */
    CompletableFuture<?> deallocate(DeviceClaim claim) {
        if (claim.extended()) {
            return delete(claim);
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        version(patch, claim);
        patch.putObject("status").putNull("allocation").putNull("reservedFor").putNull("devices");
        return client.patchAsync(path(claim).sub("status"), PatchType.MERGE, patch);
    }
}
