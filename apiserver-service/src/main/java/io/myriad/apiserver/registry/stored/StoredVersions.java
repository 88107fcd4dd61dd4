package io.myriad.apiserver.registry.stored;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.TableDefaults;
import io.myriad.apiserver.registry.conversion.Conversion;
import io.myriad.apiserver.registry.conversion.Conversions;
import io.myriad.apiserver.storage.StoredKind;

import static java.util.Map.entry;

/**
 * Converts the values that kube-apiserver can read to the storage version and encoding. It keeps an object as it was
 * last written, so the data of an old cluster has versions that are no longer served. Thread-safe.
 */
public final class StoredVersions implements StoredKind.Converter {
    private static final String EXTENSIONS = "extensions/v1beta1";
    private static final String EVENTS = "events.k8s.io";
    private static final Set<String> ROLES = Set.of("Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding");
    private static final Set<String> FLOW_CONTROL = Set.of("FlowSchema", "PriorityLevelConfiguration");
    /**
     * The stored kinds in upstream's scheme (its packages {@code install}) that the schema tables lack. They have the
     * fields of the storage version, except for the differences in {@link OldFields}.
     */
    private static final Map<String, Set<String>> UNSERVED = Map.ofEntries(
            entry("admissionregistration.k8s.io/v1alpha1",
                    Set.of("ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding")),
            entry("admissionregistration.k8s.io/v1beta1",
                    Set.of("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration",
                            "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding")),
            entry("apiregistration.k8s.io/v1beta1", Set.of("APIService")),
            entry("apps/v1beta1", Set.of("ControllerRevision", "Deployment", "StatefulSet")),
            entry("apps/v1beta2", Set.of("ControllerRevision", "DaemonSet", "Deployment", "ReplicaSet", "StatefulSet")),
            entry("batch/v1beta1", Set.of("CronJob")),
            entry("certificates.k8s.io/v1alpha1", Set.of("ClusterTrustBundle")),
            entry("certificates.k8s.io/v1beta1", Set.of("CertificateSigningRequest")),
            entry("coordination.k8s.io/v1beta1", Set.of("Lease")),
            entry("discovery.k8s.io/v1beta1", Set.of("EndpointSlice")), entry(EVENTS + "/v1beta1", Set.of("Event")),
            entry(EXTENSIONS, Set.of("DaemonSet", "Deployment", "Ingress", "NetworkPolicy", "ReplicaSet")),
            entry("flowcontrol.apiserver.k8s.io/v1beta1", FLOW_CONTROL),
            entry("flowcontrol.apiserver.k8s.io/v1beta2", FLOW_CONTROL),
            entry("flowcontrol.apiserver.k8s.io/v1beta3", FLOW_CONTROL),
            entry("networking.k8s.io/v1beta1", Set.of("IPAddress", "Ingress", "IngressClass", "ServiceCIDR")),
            entry("node.k8s.io/v1alpha1", Set.of("RuntimeClass")), entry("node.k8s.io/v1beta1", Set.of("RuntimeClass")),
            entry("policy/v1beta1", Set.of("PodDisruptionBudget")), entry("rbac.authorization.k8s.io/v1alpha1", ROLES),
            entry("rbac.authorization.k8s.io/v1beta1", ROLES),
            entry("scheduling.k8s.io/v1beta1", Set.of("PriorityClass")),
            entry("storage.k8s.io/v1alpha1", Set.of("CSIStorageCapacity", "VolumeAttachment", "VolumeAttributesClass")),
            entry("storage.k8s.io/v1beta1", Set.of("CSIDriver", "CSINode", "CSIStorageCapacity", "StorageClass",
                    "VolumeAttachment", "VolumeAttributesClass")));

    private final Schema schema = Schema.builtin();
    private final Function<GroupVersionKind, Strategy> strategies;

    /** @param strategies supply the defaults that were introduced after an object was written */
    public StoredVersions(Function<GroupVersionKind, Strategy> strategies) {
        this.strategies = strategies;
    }

    @Override
    public byte[] convert(byte[] value, StoredKind target, ObjectType type) {
        Envelope envelope = Envelope.isEnvelope(value) ? Envelope.parse(value) : null;
        ObjectNode object = envelope == null ? JsonReader.read(value, null).object() : JsonNodes.FACTORY.objectNode();
        GroupVersionKind found = envelope == null
                ? GroupVersionKind.of(object.path("apiVersion").asString(""), object.path("kind").asString(""))
                : GroupVersionKind.of(envelope.apiVersion(), envelope.kind());
        requireKnown(found, target.kind());
        GroupVersionKind shape = found.group().equals(EVENTS) ? new GroupVersionKind(EVENTS, "v1", "Event") : found;
        Conversion conversion = Conversions.between(target.kind(), shape);
        if (envelope != null && conversion == null && found.kind().equals("CustomResourceDefinition")) {
            // The schema tables lack the fields of its storage version, which kube-apiserver writes only as JSON.
            throw new MalformedException("a " + found.apiVersion() + " CRD must be stored as JSON");
        }
        ObjectType read = conversion == null ? type : Objects.requireNonNull(schema.kind(shape));
        object = envelope == null
                ? JsonReader.read(JsonWriter.write(OldFields.renamed(found, object)), read).object()
                : OldFields.read(found,
                        Arrays.copyOfRange(value, envelope.offset(), envelope.offset() + envelope.length()), read);
        OldSemantics.apply(found, object);
        ObjectNode stored = conversion == null ? object : conversion.toStored(object);
        if (target.encoding() == StoredKind.Encoding.JSON) {
            return JsonWriter
                    .write(stored.put("apiVersion", target.kind().apiVersion()).put("kind", target.kind().kind()));
        }
        TableDefaults.apply(stored, type);
        strategies.apply(target.kind()).applyDefaults(stored);
        return ProtobufWriter.write(stored, type);
    }

    private void requireKnown(GroupVersionKind found, GroupVersionKind target) {
        boolean sameObjects = found.kind().equals(target.kind()) && (found.group().equals(target.group())
                || found.apiVersion().equals(EXTENSIONS) || found.group().equals(EVENTS));
        if (!sameObjects || !(found.equals(target) || schema.kind(found) != null
                || UNSERVED.getOrDefault(found.apiVersion(), Set.of()).contains(found.kind()))) {
            throw new MalformedException(
                    "no kind \"" + found.kind() + "\" of this resource is registered for version \""
                            + found.apiVersion() + "\"");
        }
    }
}
