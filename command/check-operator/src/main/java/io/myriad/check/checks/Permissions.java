package io.myriad.check.checks;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.myriad.check.input.Installation;
import io.myriad.check.launch.Check;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Grant;
import io.myriad.check.model.Listing;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;

/** Finds denied requests, and notes the grants that no request has used. */
final class Permissions {
    private static final int SHOWN_RESOURCES = 12;
    private static final String LEASE_GROUP = "coordination.k8s.io";
    private static final String LEASES = "leases";
    private static final List<String> LEADER_ELECTION_VERBS = List.of("get", "create", "update");

    private Permissions() {}

    /** Call it after the other checks, whose runs may use further permissions. */
    static Result check(Runs runs, Installation installation) throws IOException, InterruptedException {
        Evidence evidence = runs.evidence(Check.PERMISSIONS);
        // For this check, a denial is a finding.
        evidence.unknowns.removeIf(unknown -> unknown.kind() == Unknown.Kind.FORBIDDEN);
        installation.doubt().ifPresent(doubt -> evidence.unknowns.add(Unknown.Kind.UNTRIED.about("account", doubt)));
        evidence.add(evidence.repeated(repetition -> denials(runs.clean(repetition))), false);

        evidence.unknowns.addAll(runs.laterDenials());
        Set<Grant> used = needed(runs, installation);
        // A rule that is used through another role is left out, since the note names no roles.
        Map<String, String> unused = installation.grants().stream()
                .filter(grant -> !(isLease(grant) && skipsLeaderElection(runs, installation)))
                .filter(grant -> used.stream().noneMatch(grant.everywhere()::covers))
                .collect(Collectors.groupingBy(Grant::groupResource, TreeMap::new, Collectors.collectingAndThen(
                        Collectors.mapping(Grant::verb, Collectors.toCollection(TreeSet::new)),
                        verbs -> String.join(" ", verbs))));
        // An operator that is blocked has not reached the requests that would use them.
        if (!unused.isEmpty() && !runs.obstacles().blocked()) {
            evidence.notes.add("granted, but not used for these samples: " + Listing.of(
                    unused.entrySet().stream().map(entry -> entry.getKey() + " (" + entry.getValue() + ")").toList(),
                    SHOWN_RESOURCES));
        }
        return evidence.result("The operator ran with the roles of the ServiceAccount " + installation.namespace() + "/"
                + installation.serviceAccount() + ".");
    }

    private static boolean isLease(Grant grant) {
        return grant.group().equals(LEASE_GROUP) && grant.resource().equals(LEASES);
    }

    private static boolean skipsLeaderElection(Runs runs, Installation installation) {
        return installation.electsLeader() && runs.used().stream().noneMatch(Permissions::isLease);
    }

    /** Explains that the container has a leader election that no run has seen; empty otherwise. */
    static Optional<String> leaderElectionNote(Runs runs, Installation installation) {
        return Optional.of("the container's arguments enable leader election, but the operator has used no Lease, so"
                + " those permissions were not checked; --deployment-args adds the arguments")
                .filter(_ -> skipsLeaderElection(runs, installation));
    }

    /** Explains the permissions that owner references need on some clusters; empty if none is missing. */
    static Optional<String> ownerNote(Set<Grant> missing) {
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("on OpenShift, and wherever the admission plugin"
                        + " OwnerReferencesPermissionEnforcement is enabled, the operator also needs to "
                        + missing.stream()
                                .map(grant -> grant.verb() + " " + grant.groupResource()
                                        + (grant.verb().equals("delete")
                                                ? " (to change their owner references)"
                                                : " (to set blockOwnerDeletion)"))
                                .distinct().sorted().collect(Collectors.joining(", "))
                        + ". Kubernetes disables that plugin by default, so the writes were accepted");
    }

    private static List<Finding> denials(Run run) {
        Map<String, Finding> findings = new LinkedHashMap<>();
        for (ApiCall call : run.denied()) {
            findings.computeIfAbsent(call.action() + " " + call.object().namespace(), _ -> Excerpts.suspicion(run,
                    call.action(), "the operator may not " + call.action()
                            + (call.object().namespace().isEmpty()
                                    ? " in the whole cluster"
                                    : " in " + call.object().namespace()),
                    call.has(ApiCall.Trait.DENIED)
                            ? List.of()
                            : List.of("it tries to grant permissions that it does not have"),
                    List.of(call)).about(call.object().named("")));
        }
        return List.copyOf(findings.values());
    }

    /** Returns the permissions of the operator's requests, those that its writes imply, and those of a skipped leader election. */
    static Set<Grant> needed(Runs runs, Installation installation) throws IOException, InterruptedException {
        Set<Grant> needed = new HashSet<>(runs.used());
        // Every user may ask about their own identity and permissions.
        needed.removeIf(grant -> grant.resource().startsWith("selfsubject"));
        // An informer that gets its initial objects from a watch lists them on servers that cannot do that.
        needed.addAll(needed.stream().filter(grant -> grant.verb().equals("watch"))
                .map(grant -> new Grant(grant.group(), grant.resource(), "list", grant.namespace())).toList());
        runs.clean(false).steps().forEach(step -> needed.addAll(step.implied()));
        if (skipsLeaderElection(runs, installation)) {
            LEADER_ELECTION_VERBS
                    .forEach(verb -> needed.add(new Grant(LEASE_GROUP, LEASES, verb, installation.namespace())));
        }
        return needed;
    }
}
