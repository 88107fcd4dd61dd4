package io.myriad.whatif.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.throwaway.Manifest;
import io.myriad.whatif.manifest.HelmResult;
import io.myriad.whatif.manifest.Revision;

/**
 * Weighs the findings of the new revision against those of the old one's installation.
 *
 * @param old the findings of that installation; empty if there is no old revision
 * @param oldInstalled whether it has succeeded
 * @param edited the objects whose manifests differ between the revisions
 * @param defaultNodes whether the user has not described the nodes
 */
public record Comparison(List<Finding> old, boolean oldInstalled, Set<String> edited, boolean defaultNodes) {
    /** Returns the objects of a revision whose manifests are new, or differ in more than their version labels. */
    public static Set<String> edited(List<Manifest> old, List<Manifest> current) {
        Map<String, Manifest> before = new HashMap<>();
        old.forEach(manifest -> before.put(Subjects.name(manifest), manifest));
        return current.stream()
                .filter(manifest -> Optional.ofNullable(before.get(Subjects.name(manifest)))
                        .map(one -> !one.object().equals(manifest.object())
                                && Revision.differ(one.object(), manifest.object()))
                        .orElse(true))
                .map(Subjects::name).collect(Collectors.toSet());
    }

    /** Returns why the old revision could not be installed; empty if it was. */
    public String obstacle() {
        return oldInstalled
                ? ""
                : old.stream().filter(finding -> finding.severity() == Finding.Severity.PROBLEM)
                        .map(finding -> (finding.object().isEmpty() ? "" : finding.object() + ": ") + finding.cause())
                        .findFirst().orElse("Helm did not finish");
    }

    /** Returns the findings of an upgrade, or of an installation of the new revision. */
    public List<Finding> of(Deployment deployment, boolean upgrade) {
        Set<List<Object>> known = old.stream().map(Finding::identity).collect(Collectors.toSet());
        Set<String> changed = deployment.changed();
        List<Finding> findings = new ArrayList<>();
        for (Finding finding : DeploymentFindings.of(deployment, defaultNodes)) {
            // The upgrade has shown which fields are removed.
            boolean had = known.contains(finding.identity())
                    || (oldInstalled && !upgrade && finding.code() == Code.LAST_APPLIED);
            if (had && finding.code() == Code.REFUSED && edited.contains(finding.object())) {
                findings.add(finding.as(Finding.Severity.UNKNOWN).explained(
                        finding.cause() + " (as in the old revision, so its change was not checked)",
                        finding.resolution()));
            } else if (had && finding.severity() == Finding.Severity.PROBLEM) {
                findings.add(asOld(finding));
            } else if (!had || !oldInstalled || finding.code() == Code.UNSETTLED
                    || (upgrade && bearsOn(finding, changed))) {
                findings.add(finding);
            } else if (finding.code() == Code.TARGET) {
                findings.add(asOld(finding));
            }
        }
        HelmResult helm = deployment.helm();
        if (helm.incomplete() || (!helm.succeeded()
                && findings.stream().noneMatch(finding -> finding.severity() == Finding.Severity.PROBLEM))) {
            findings.add(new Finding(Finding.Severity.UNKNOWN, Code.INCOMPLETE, "", deployment.input(),
                    helm.failure().isEmpty() ? "Helm waits for a hook that does not start" : "Helm fails"));
        }
        return findings;
    }

    /**
     * Whether an upgrade raises a finding that the old revision had too. The assessment reports only what bears on the
     * change, except for the pods that still wait.
     */
    private static boolean bearsOn(Finding finding, Set<String> changed) {
        return finding.code() != Code.TARGET || changed.contains(finding.object());
    }

    /** Returns a finding as a warning, since the old revision had it too. */
    static Finding asOld(Finding finding) {
        return finding.as(Finding.Severity.WARNING).explained(finding.cause() + " (as in the old revision)",
                finding.resolution());
    }
}
