package io.myriad.whatif.check;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.manifest.Charts;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Review;
import io.myriad.whatif.verdict.Backends;
import io.myriad.whatif.verdict.Unknown;

/** Turns the assessment of one deployment into findings, each with its object and place. */
public final class DeploymentFindings {
    /** A longer message of Helm quotes a whole object. */
    private static final int MESSAGE_LENGTH_MAX = 1_000;

    private final Deployment deployment;
    private final Subjects subjects;
    private final Dependencies dependencies;
    private final Set<String> changed;

    private DeploymentFindings(Deployment deployment) {
        this.deployment = deployment;
        this.subjects = new Subjects(deployment.manifests(), deployment.input());
        this.dependencies = deployment.dependencies();
        this.changed = deployment.changed();
    }

    /**
     * Returns the findings of a deployment.
     *
     * @param defaultNodes whether the user has not described the nodes
     */
    public static List<Finding> of(Deployment deployment, boolean defaultNodes) {
        DeploymentFindings all = new DeploymentFindings(deployment);
        return Stream.of(all.references(),
                new Problems(deployment, all.subjects, defaultNodes).findings()
                        .filter(finding -> !all.followsFromDeletion(finding)),
                all.helm(), all.unknowns(), all.untried(), all.warnings()).flatMap(some -> some).distinct().toList();
    }

    private Stream<Finding> references() {
        return Stream.concat(
                references(dependencies.deleted(), Finding.Severity.PROBLEM, Code.DELETED_REFERENCE,
                        "which the change deletes"),
                references(dependencies.unresolved(), Finding.Severity.UNKNOWN, Code.UNRESOLVED_REFERENCE,
                        "which neither the manifests nor the target have"));
    }

    /** Returns one finding for each object with such references, but only one for each Namespace. */
    private Stream<Finding> references(List<Need> needs, Finding.Severity severity, Code code, String why) {
        Set<Key> namespaces = new HashSet<>();
        return needs.stream().filter(need -> !need.object().kind().equals("Namespace") || namespaces.add(need.object()))
                .collect(Collectors.groupingBy(need -> Subjects.name(need.from()), LinkedHashMap::new,
                        Collectors.mapping(Need::target, Collectors.toCollection(TreeSet::new))))
                .entrySet().stream().map(entry -> subjects.finding(severity, code, entry.getKey(),
                        "it needs " + String.join(", ", entry.getValue()) + ", " + why));
    }

    private boolean followsFromDeletion(Finding finding) {
        return Set.of(Code.PENDING, Code.NOT_REPLACEABLE, Code.NO_ROUTE).contains(finding.code())
                && dependencies.deleted().stream().anyMatch(need -> Subjects.name(need.from()).equals(finding.object())
                        && finding.cause().contains(need.object().name()));
    }

    private Stream<Finding> helm() {
        String failure = deployment.helm().failure();
        if (failure.isEmpty()
                || deployment.outcome().review().with(ObjectChange.Result.REFUSED).findAny().isPresent()) {
            return Stream.empty();
        }
        String subject = deployment.manifests().stream()
                .filter(manifest -> failure.contains(manifest.kind()) && failure.contains(manifest.name()))
                .max(Comparator.comparingInt(manifest -> manifest.name().length() + manifest.kind().length()))
                .map(Subjects::name).orElse("");
        return Stream.of(subjects.finding(Finding.Severity.PROBLEM, Code.HELM_FAILED, subject,
                failure.length() > MESSAGE_LENGTH_MAX ? failure.substring(0, MESSAGE_LENGTH_MAX) + " ..." : failure)
                .signed(failure.replaceAll("\\d+", "")));
    }

    private Stream<Finding> unknowns() {
        return deployment.findings().unknowns().stream().flatMap(unknown -> unknown.subjects().isEmpty()
                ? Stream.of(subjects.finding(Finding.Severity.UNKNOWN, Code.of(unknown.kind()), "", unknown.message()))
                : unknown.subjects().stream().flatMap(subject -> unknown(unknown, subject).stream()));
    }

    private Optional<Finding> unknown(Unknown unknown, String subject) {
        Finding finding = subjects.finding(Finding.Severity.UNKNOWN, Code.of(unknown.kind()), subject, "");
        Optional<Manifest> manifest = subjects.manifest(subject);
        boolean itself = manifest.filter(one -> one.description().equals(subject)).isPresent();
        if (itself && finding.code() == Code.CONTROLLERS) {
            GroupVersionKind kind = manifest.orElseThrow().type();
            if (deployment.undefined().contains(Key.kindName(kind))) {
                return Optional.of(subjects.finding(Finding.Severity.UNKNOWN, Code.NO_DEFINITION, subject,
                        "neither the manifests nor the target define " + Key.kindName(kind)));
            }
            // The placeholder of its Secret stands for its controller.
            if (Dependencies.secretOf(manifest.orElseThrow().object()).isPresent()) {
                return Optional.empty();
            }
            return Optional
                    .of(warning(Code.CONTROLLERS, subject, "it is valid for its CRD, but its controller did not run"));
        }
        if (finding.code() == Code.PLACEHOLDERS && Stream
                .of(dependencies.assumed(), dependencies.unresolved(), dependencies.deleted())
                .flatMap(List::stream).anyMatch(need -> need.target().equals(subject)
                        || (need.object().kind().equals("Service") && Subjects.name(need.from()).equals(subject)))) {
            return Optional.empty();
        }
        return Optional.of(subjects.finding(Finding.Severity.UNKNOWN, finding.code(), subject,
                unknown.remark().text() + ": " + (itself ? finding.object() : subject)));
    }

    /** Returns the changed workloads for which no pod was tried. */
    private Stream<Finding> untried() {
        Outcome outcome = deployment.outcome();
        return outcome.after().controllers().values().stream()
                .filter(one -> changed.contains(Subjects.name(one.id()))
                        && !outcome.activity().newPods().containsKey(one.id()))
                .flatMap(one -> subjects.manifest(Subjects.name(one.id())).stream().flatMap(manifest -> {
                    JsonNode spec = manifest.object().path("spec");
                    if (one.id().kind().equals("DaemonSet") && one.desired() == 0) {
                        return Stream.of(
                                warning(Code.NO_NODES, Subjects.name(manifest), "no node of the target matches it"));
                    }
                    // The fresh installation of a chart tries the new pods.
                    return !deployment.isOfChart() && (spec.path("paused").asBoolean(false)
                            || spec.path("updateStrategy").path("type").asString("").equals("OnDelete"))
                                    ? Stream.of(subjects.finding(Finding.Severity.UNKNOWN, Code.NOT_ROLLED_OUT,
                                            Subjects.name(manifest),
                                            "it keeps its old pods"))
                                    : Stream.empty();
                }));
    }

    private Stream<Finding> warnings() {
        Review review = deployment.outcome().review();
        return Stream.of(
                review.cautions().entrySet().stream().flatMap(caution -> caution.getValue().stream()
                        .map(object -> warning(Code.of(caution.getKey()), Subjects.name(object),
                                caution.getKey().effect()))),
                Backends.scaledToZero(deployment.outcome())
                        .map(service -> warning(Code.SCALED_TO_ZERO, "Service " + service,
                                "it has no endpoints, since its workload is scaled to zero")),
                review.with(ObjectChange.Result.SKIPPED).map(change -> Subjects.name(change.object()))
                        .filter(name -> deployment.isOfChart()
                                && subjects.manifest(name).filter(Charts::isInstalledOnce).isPresent())
                        .map(name -> warning(Code.NOT_UPGRADED, name, "an upgrade ignores its change")),
                review.with(ObjectChange.Result.DELETED).filter(change -> change.object().kind().equals(Key.CLAIM))
                        .map(change -> warning(Code.DATA_LOSS, Subjects.name(change.object()),
                                "it is deleted, so its data is lost unless its volume is retained")),
                deployment.helm().warnings().stream().map(text -> warning(Code.SERVER_WARNING, "", text)))
                .flatMap(some -> some);
    }

    private Finding warning(Code code, String subject, String cause) {
        return subjects.finding(Finding.Severity.WARNING, code, subject, cause);
    }
}
