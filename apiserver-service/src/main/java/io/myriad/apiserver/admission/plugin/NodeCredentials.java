package io.myriad.apiserver.admission.plugin;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Set;

import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.Pods;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Restricts the credentials that kubelets can request: service account tokens and certificates for themselves and
 * their pods.
 */
final class NodeCredentials {
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");
    private static final GroupVersionResource ACCOUNTS = new GroupVersionResource("", "v1", "serviceaccounts");
    private static final GroupVersionResource CLAIMS = new GroupVersionResource("", "v1", "persistentvolumeclaims");
    private static final GroupVersionResource VOLUMES = new GroupVersionResource("", "v1", "persistentvolumes");
    private static final GroupVersionResource DRIVERS = new GroupVersionResource("storage.k8s.io", "v1",
            "csidrivers");
    private static final Set<String> NODE_SIGNERS = Set.of("kubernetes.io/kubelet-serving",
            "kubernetes.io/kube-apiserver-client-kubelet");
    /** The CSI drivers that in-tree volume plugins were migrated to. */
    private static final Map<String, String> MIGRATED = Map.of("awsElasticBlockStore", "ebs.csi.aws.com",
            "azureDisk", "disk.csi.azure.com", "azureFile", "file.csi.azure.com", "cinder", "cinder.csi.openstack.org",
            "gcePersistentDisk", "pd.csi.storage.gke.io", "portworxVolume", "pxd.portworx.com", "vsphereVolume",
            "csi.vsphere.vmware.com");

    private final ObjectLookup lookup;
    private final Authorizer authorizer;

    NodeCredentials(ObjectLookup lookup, Authorizer authorizer) {
        this.lookup = lookup;
        this.authorizer = authorizer;
    }

    static String uid(JsonNode object) {
        return object.path("metadata").path("uid").stringValue("");
    }

    /** Requires that a token is bound to a pod on this node and has an audience that the pod references. */
    void token(AdmissionPlugin.Attributes attributes, String node) {
        if (!attributes.subresource().equals("token") || attributes.operation() != AdmissionPlugin.Operation.CREATE) {
            return;
        }
        JsonNode spec = NodeRestriction.object(attributes).path("spec");
        JsonNode bound = spec.path("boundObjectRef");
        String name = bound.path("name").stringValue("");
        if (!bound.path("apiVersion").stringValue("").equals("v1")
                || !bound.path("kind").stringValue("").equals("Pod") || name.isEmpty()) {
            throw attributes.forbidden("node requested token not bound to a pod");
        }
        String uid = bound.path("uid").stringValue("");
        if (uid.isEmpty()) {
            throw attributes.forbidden("node requested token with a pod binding without a uid");
        }
        ObjectNode pod = found(PODS, attributes.namespace(), name);
        if (!uid.equals(uid(pod))) {
            throw attributes.forbidden("the UID in the bound object reference (" + uid
                    + ") does not match the UID in record. The object might have been deleted and then recreated");
        }
        if (!pod.path("spec").path("nodeName").stringValue("").equals(node)) {
            throw attributes.forbidden(
                    "node requested token bound to a pod scheduled on a different node");
        }
        if (spec.path("audiences").size() > 1) {
            throw attributes.forbidden("node may only request 0 or 1 audiences");
        }
        String audience = spec.path("audiences").path(0).stringValue("");
        if (!mounts(pod, attributes.namespace(), audience)
                && !allowed(attributes, "request-serviceaccounts-token-audience", audience, attributes.name())) {
            throw attributes.forbidden(attributes.user().name()
                    + " is not authorized to request tokens for audience \"" + audience + "\"");
        }
    }

    /** Whether a projected volume of the pod, or the CSI driver of one of its volumes, requests this audience. */
    private boolean mounts(ObjectNode pod, String namespace, String audience) {
        for (JsonNode volume : pod.path("spec").path("volumes")) {
            for (JsonNode source : volume.path("projected").path("sources")) {
                JsonNode token = source.path("serviceAccountToken");
                if (token.isObject() && token.path("audience").stringValue("").equals(audience)) {
                    return true;
                }
            }
            ObjectNode driver = lookup.cached(DRIVERS, "", driver(pod, volume, namespace));
            if (driver != null && driver.path("spec").path("tokenRequests").valueStream()
                    .anyMatch(request -> request.path("audience").stringValue("").equals(audience))) {
                return true;
            }
        }
        return false;
    }

    private String driver(ObjectNode pod, JsonNode volume, String namespace) {
        String claim = volume.has("ephemeral")
                ? pod.path("metadata").path("name").stringValue("") + "-" + volume.path("name").stringValue("")
                : volume.path("persistentVolumeClaim").path("claimName").stringValue("");
        if (claim.isEmpty()) {
            return driver(volume);
        }
        ObjectNode object = lookup.cached(CLAIMS, namespace, claim);
        ObjectNode bound = object == null
                ? null
                : lookup.cached(VOLUMES, "", object.path("spec").path("volumeName").stringValue(""));
        return bound == null ? "" : driver(bound.path("spec"));
    }

    private static String driver(JsonNode source) {
        String csi = source.path("csi").path("driver").stringValue("");
        return source.propertyNames().stream().filter(MIGRATED::containsKey).findFirst()
                .map(builtIn -> MIGRATED.getOrDefault(builtIn, "")).orElse(csi);
    }

    /** Requires that a node's CertificateSigningRequest has the node's own identity as its common name. */
    void ofNode(AdmissionPlugin.Attributes attributes, String node) {
        if (attributes.operation() != AdmissionPlugin.Operation.CREATE) {
            return;
        }
        JsonNode spec = NodeRestriction.object(attributes).path("spec");
        if (!NODE_SIGNERS.contains(spec.path("signerName").stringValue(""))) {
            return;
        }
        String wanted = "system:node:" + node;
        if (!wanted.equals(commonName(spec.path("request").stringValue("")))) {
            throw attributes.forbidden("can only create a node CSR with CN=" + wanted);
        }
    }

    /** Returns the common name in a PEM certificate request, or null if it cannot be parsed. */
    private static @Nullable String commonName(String base64) {
        try (PEMParser parser = new PEMParser(
                new StringReader(new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1)))) {
            if (!(parser.readObject() instanceof PKCS10CertificationRequest request)) {
                return null;
            }
            String name = "";
            for (RDN part : request.getSubject().getRDNs()) {
                for (AttributeTypeAndValue attribute : part.getTypesAndValues()) {
                    if (attribute.getType().equals(BCStyle.CN)) {
                        name = IETFUtils.valueToString(attribute.getValue());
                    }
                }
            }
            return name;
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Requires that a PodCertificateRequest is for a pod on this node, its service account, and a signer it mounts. */
    void ofPod(AdmissionPlugin.Attributes attributes, String node) {
        if (attributes.operation() != AdmissionPlugin.Operation.CREATE || !attributes.subresource().isEmpty()) {
            throw attributes.forbidden("nodes can only create PodCertificateRequests");
        }
        String namespace = attributes.namespace();
        JsonNode spec = NodeRestriction.object(attributes).path("spec");
        if (!spec.path("nodeName").stringValue("").equals(node)) {
            throw attributes.forbidden("PodCertificateRequest.Spec.NodeName=\""
                    + spec.path("nodeName").stringValue("") + "\", which is not the requesting node \"" + node + "\"");
        }
        requireUid(spec, "nodeUID", found(NODES, "", node));
        ObjectNode pod = found(PODS, namespace, spec.path("podName").stringValue(""));
        requireUid(spec, "podUID", pod);
        String account = pod.path("spec").path("serviceAccountName").stringValue("");
        String wrong = !pod.path("spec").path("nodeName").stringValue("").equals(node)
                ? "is not running on node \"" + node + "\""
                : Pods.isMirror(pod)
                        ? "is a mirror pod"
                        : !spec.path("serviceAccountName").stringValue("").equals(account)
                                ? "runs as service account \"" + account + "\""
                                : "";
        String name = "pod \"" + namespace + "/" + spec.path("podName").stringValue("") + "\" ";
        if (!wrong.isEmpty()) {
            throw attributes.forbidden(name + wrong);
        }
        requireUid(spec, "serviceAccountUID", found(ACCOUNTS, namespace, account));
        String signer = spec.path("signerName").stringValue("");
        boolean mounted = pod.path("spec").path("volumes").valueStream()
                .flatMap(volume -> volume.path("projected").path("sources").valueStream())
                .anyMatch(source -> source.path("podCertificate").path("signerName").stringValue("").equals(signer));
        // RBAC resource names cannot contain slashes.
        if (!mounted && !allowed(attributes, "request-serviceaccounts-podcertificate-signer",
                signer.replace('/', ':'), account)) {
            throw attributes.forbidden(
                    name + "does not mount a podCertificate projected volume for signer \"" + signer + "\"");
        }
    }

    /** Fails on a UID mismatch with an internal error, because the node may be ahead of this server's cache. */
    private static void requireUid(JsonNode spec, String field, ObjectNode object) {
        if (!spec.path(field).stringValue("").equals(uid(object))) {
            throw new StatusException(Status.internal("PodCertificateRequest names " + field + " \""
                    + spec.path(field).stringValue("") + "\", but it is \"" + uid(object) + "\""));
        }
    }

    private ObjectNode found(GroupVersionResource resource, String namespace, String name) {
        ObjectNode object = name.isEmpty() ? null : lookup.current(resource, namespace, name);
        if (object == null) {
            throw new StatusException(Status.notFound(resource.groupResource(), name));
        }
        return object;
    }

    private boolean allowed(AdmissionPlugin.Attributes attributes, String verb, String resource, String name) {
        return authorizer.authorize(new Authorizer.Attributes(attributes.user(), verb, attributes.namespace(),
                attributes.resource().group(), attributes.resource().version(), resource, "", name, "", ""))
                .allowed();
    }
}
