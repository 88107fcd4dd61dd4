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

    private Permissions() {}

    /** Call it after the other checks, whose runs may use further permissions. */
    static Result check(Runs runs, List<Grant> granted) throws IOException, InterruptedException {
        Evidence evidence = runs.evidence(Check.PERMISSIONS);
        // For this check, a denial is a finding.
        evidence.unknowns.removeIf(unknown -> unknown.kind() == Unknown.Kind.FORBIDDEN);
        Run first = runs.clean(false);
        evidence.add(evidence.repeated(repetition -> denials(runs.clean(repetition))), false);

        Set<String> inCleanRun = first.denied().stream().map(ApiCall::action).collect(Collectors.toSet());
        runs.denied().stream().filter(call -> !inCleanRun.contains(call.action()))
                .forEach(call -> evidence.unknowns.add(Unknown.Kind.FORBIDDEN.about(call.resource(),
                        "denied only in a later run: " + call.request())));
        Set<Grant> used = needed(runs);
        // A rule that is used through another role is left out, since the note names no roles.
        Map<String, String> unused = granted.stream()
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
        return evidence.result("The operator ran with the roles of its ServiceAccount.");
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
            findings.computeIfAbsent(call.action(), action -> Excerpts.suspicion(run, action,
                    "the operator may not " + action
                            + (call.object().namespace().isEmpty()
                                    ? " in the whole cluster"
                                    : " in " + call.object().namespace()),
                    call.has(ApiCall.Trait.DENIED)
                            ? List.of()
                            : List.of("it tries to grant permissions that it does not have"),
                    List.of(call)));
        }
        return List.copyOf(findings.values());
    }

    /** Returns the permissions of the operator's requests, and those that its writes imply. */
    static Set<Grant> needed(Runs runs) throws IOException, InterruptedException {
        Set<Grant> needed = new HashSet<>(runs.used());
        // Every user may ask about their own identity and permissions.
        needed.removeIf(grant -> grant.resource().startsWith("selfsubject"));
        // An informer that gets its initial objects from a watch lists them on servers that cannot do that.
        needed.addAll(needed.stream().filter(grant -> grant.verb().equals("watch"))
                .map(grant -> new Grant(grant.group(), grant.resource(), "list", grant.namespace())).toList());
        runs.clean(false).steps().forEach(step -> needed.addAll(step.implied()));
        return needed;
    }
}
