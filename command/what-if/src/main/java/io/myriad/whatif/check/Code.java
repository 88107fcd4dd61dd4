package io.myriad.whatif.check;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.throwaway.findings.AcceptFile;

/** The kinds of findings. Their names are stable, and those of problems and unknowns are the same in {@code what-if}. */
public enum Code {
    REFUSED("The API server refuses an object.", "Correct the manifest."),
    HELM_FAILED("Helm fails for another reason than a refused manifest.", "Correct what Helm's message names."),
    DELETED_REFERENCE("An object needs another that the change deletes or renames.",
            "Keep that object, or change the reference."),
    DOWN("A workload loses all its ready pods.", "Make its new pods start, or keep the old ones until they do."),
    DEGRADED("A workload loses ready pods.", "Make its new pods start, or keep the old ones until they do."),
    PENDING("A pod is refused, fits on no node, or does not start.",
            "Correct the pod template, or provide what it lacks."),
    NOT_REPLACEABLE("The next pod of a running workload would fail.",
            "Adapt the workload in the same change, or keep what it depends on."),
    NO_ENDPOINTS("A Service has no endpoints.", "Make its selector match the labels of pods that start."),
    NO_PORT("No pod of a Service has its named target port.", "Use the same name in the Service and in the container."),
    NO_ROUTE("An Ingress names a Service or a port that does not exist.", "Name a Service and one of its ports."),
    NO_BACKEND("A fail-closed webhook or an APIService has no backend.", "Keep pods behind its Service."),
    NOT_RENDERED("A chart, kustomization or manifest cannot be read.",
            "Correct what the message names, or render it yourself and check the result."),

    NOT_EXAMINED("A changed file may bear on objects, but was not examined.",
            "Check it with the values or the kustomization that use it, or accept the finding."),
    NOT_FOLLOWED("A changed object installs manifests that were not read.",
            "Render these manifests and check the result, or accept the finding."),
    NOT_PULLED("A chart or one of its dependencies is in a chart repository.",
            "Pass --pull-charts to let Helm download it."),
    UNRESOLVED_REFERENCE("An object newly refers to one that neither the manifests nor the target have.",
            "Correct the name, add the object to --cluster, or accept the finding if it exists elsewhere."),
    NO_DEFINITION("A changed custom resource has no CRD, so it is not validated.",
            "Add its CustomResourceDefinition to the repository or to --cluster, or accept the finding for its kind."),
    TARGET("A pod waits for a kind of node, volume or device that the default target lacks.",
            "Describe the nodes and classes of the real cluster with --cluster."),
    NOT_ROLLED_OUT("A workload is paused or is updated only on deletion, so its new pods were not tried.",
            "Check the manifests without an old revision too, and accept the finding."),
    INCOMPLETE("Helm did not finish, so a part of the chart is unchecked.", "Correct what stops Helm."),
    CONTROLLERS("A controller that does not run here would act on the change.",
            "Check what it does, and accept the finding."),
    WEBHOOKS("A webhook or extension server that is not called would act on the change.",
            "Check what it does with kubectl apply --dry-run=server, and accept the finding."),
    PLACEMENT("Pods share a ReadWriteOnce volume, and may get different nodes.",
            "Use the strategy Recreate, or keep these pods on one node with an affinity."),
    FORBIDDEN("The context of --cluster may not list something that matters.",
            "Use a context that may list these resources in all namespaces."),
    ABSENT("The dump of --cluster lacks something that matters.",
            "Add it with 'kubectl get RESOURCE -A -o json > DUMP/RESOURCE.json'."),
    LEFT_OUT("An object or file of --cluster could not be used.", "Correct it, or create the dump again."),
    PLACEHOLDERS("An object or key that matters was not read.", "Add it to --cluster, or accept the finding."),
    LAST_APPLIED("It is unknown which fields of the target's object the change removes.",
            "Name the old revision, or dump the cluster with --show-managed-fields."),
    UNHEALTHY("Ready pods are replaced while others of their workload fail.", "Repair the failing pods first."),
    UNSETTLED("The cluster was still changing at the time limit.", "Raise --wait."),

    FIRST_INSTALLATION("The old revision cannot be installed, so no upgrade was checked.",
            "Name an old revision that works, to check the upgrade from it."),
    REMOVED("The change removes a whole chart, kustomization or directory.",
            "Make sure that nothing else needs its objects."),
    DATA_LOSS("The change deletes a claim, and with it the data of its volume.",
            "Keep the claim, or copy its data first."),
    TOO_LARGE("An object is too large for client-side apply.", "Deploy it with kubectl apply --server-side."),
    REPLICAS_REMOVED("A workload loses the field replicas.", "Deploy the autoscaler first, and expect a short drop."),
    SCALED_TO_ZERO("A Service's workload is scaled to zero.", "Remove the Service too, if that is intended."),
    NO_EVICTION("A budget allows no eviction.", "Allow one unavailable pod."),
    NETWORK_POLICY("A NetworkPolicy is created or changed.", "Test the traffic in a real cluster."),
    NO_NODES("A changed DaemonSet selects no node, so its pods were not tried.", "Add such a node to --cluster."),
    NOT_UPGRADED("Helm does not upgrade a changed object of the directory crds.", "Apply it before the upgrade."),
    SERVER_WARNING("The API server has warned Helm.", "Correct what the warning names.");

    private final String meaning;
    private final String resolution;

    Code(String meaning, String resolution) {
        this.meaning = meaning;
        this.resolution = resolution;
    }

    /** Returns the code of a state of problems, a kind of unknowns or a caution. */
    static Code of(Enum<?> kind) {
        return valueOf(kind.name());
    }

    /** Returns the reader of accepted findings. Accepting an unfinished check would hide all that it has not reached. */
    public static AcceptFile acceptFile() {
        return new AcceptFile(Stream.of(values()).map(Code::text).toList(),
                Set.of(UNSETTLED.text(), INCOMPLETE.text()));
    }

    @JsonValue
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String meaning() {
        return meaning;
    }

    /** Returns the usual way out. */
    public String resolution() {
        return resolution;
    }
}
