package io.myriad.controller.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectView;
import io.myriad.control.events.ObjectReference;

/**
 * The fields of a pod that concern ResourceClaims.
 *
 * @param terminating whether it is being deleted
 * @param done whether none of its containers is running or will run
 * @param scheduled whether it is bound to a node
 * @param claims its {@code spec.resourceClaims}
 * @param extendedClaim the claim that the scheduler created for its extended resources, or empty
 */
public record ClaimingPod(ObjectReference reference, boolean terminating, boolean done, boolean scheduled,
        List<Claim> claims,
        String extendedClaim) {
    /**
     * An entry of a pod's {@code spec.resourceClaims}.
     *
     * @param name the name by which containers reference it
     * @param template the ResourceClaimTemplate from which it is generated; empty for a user-created claim
     * @param object the name of the ResourceClaim; empty if not yet generated, null if none is needed
     */
    public record Claim(String name, String template, @Nullable String object) {
        public boolean isGenerated() { return !template.isEmpty(); }
    }

    /** Returns null for a pod without resource claims. */
    public static @Nullable ClaimingPod of(ObjectView pod) {
        ObjectView spec = pod.at("spec");
        ObjectView status = pod.at("status");
        String more = status.at("extendedResourceClaimStatus").at("resourceClaimName").text();
        if (spec.at("resourceClaims").isEmpty() && more.isEmpty()) {
            return null;
        }
        Map<String, ObjectView> generated = new HashMap<>();
        status.at("resourceClaimStatuses").forEach(one -> generated.put(one.at("name").text(), one));
        List<Claim> claims = new ArrayList<>();
        for (ObjectView claim : spec.at("resourceClaims")) {
            String name = claim.at("name").text();
            String template = claim.at("resourceClaimTemplateName").text();
            ObjectView known = generated.get(name);
            claims.add(new Claim(name, template, template.isEmpty()
                    ? claim.at("resourceClaimName").text()
                    : known == null ? "" : textOrNull(known.at("resourceClaimName"))));
        }
        ObjectView metadata = pod.at("metadata");
        String phase = status.at("phase").text();
        boolean terminating = metadata.at("deletionTimestamp").isPresent();
        boolean scheduled = !spec.at("nodeName").text().isEmpty();
        return new ClaimingPod(
                ObjectReference.of("v1", "Pod", metadata.at("namespace").text(),
                        metadata.at("name").text(), metadata.at("uid").text(), ""),
                terminating, phase.equals("Succeeded") || phase.equals("Failed") || terminating && !scheduled,
                scheduled, List.copyOf(claims), more);
    }

    private static @Nullable String textOrNull(ObjectView value) {
        return value.isPresent() ? value.text() : null;
    }

    public String uid() {
        return reference.uid();
    }

    /** Returns the names of the pod's ResourceClaims. */
    public Set<String> claimNames() {
        Set<String> names = new HashSet<>();
        claims.forEach(claim -> {
            if (claim.object != null && !claim.object.isEmpty()) {
                names.add(claim.object);
            }
        });
        if (!extendedClaim.isEmpty()) {
            names.add(extendedClaim);
        }
        return names;
    }
}
