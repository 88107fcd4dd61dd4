package io.myriad.apiserver.admission.plugin;

import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.value.Names;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.Pods;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.model.pod.PodReferences;

/**
 * Assigns a service account to pods and mounts a projected volume with its token, the cluster's certificate authority
 * and the namespace.
 */
final class ServiceAccountAdmission implements AdmissionPlugin {
    private static final GroupVersionResource ACCOUNTS = new GroupVersionResource("", "v1", "serviceaccounts");
    private static final String DEFAULT_ACCOUNT = "default";
    private static final String MOUNT_PATH = "/var/run/secrets/kubernetes.io/serviceaccount";
    /** One hour plus seven seconds: upstream's marker for the expiration of automatically mounted tokens. */
    private static final long TOKEN_SECONDS = 3607;
    private static final int SUFFIX_LENGTH = 5;
    private static final String SUFFIX_ALPHABET = "bcdfghjklmnpqrstvwxz2456789";
    private static final int MODE = 0644;

    private final ObjectLookup lookup;
    private final RandomGenerator random;

    ServiceAccountAdmission(ObjectLookup lookup, RandomGenerator random) {
        this.lookup = lookup;
        this.random = random;
    }

    @Override
    public String name() {
        return "ServiceAccount";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = Pods.created(attributes);
        if (pod == null || Pods.isMirror(pod)) {
            return;
        }
        ObjectNode spec = pod.withObjectProperty("spec");
        if (spec.path("serviceAccountName").stringValue("").isEmpty()) {
            spec.put("serviceAccountName", DEFAULT_ACCOUNT);
        }
        String name = spec.path("serviceAccountName").stringValue("");
        // Also set the deprecated alias of serviceAccountName, for old clients.
        spec.put("serviceAccount", name);
        ObjectNode account = requiredAccount(attributes, pod);
        if (mountsToken(account, spec)) {
            mountToken(spec);
        }
        if (spec.path("imagePullSecrets").isEmpty() && !account.path("imagePullSecrets").isEmpty()) {
            ArrayNode secrets = spec.putArray("imagePullSecrets");
            account.path("imagePullSecrets").forEach(secret -> secrets.add(secret.deepCopy()));
        }
    }

    private @Nullable ObjectNode account(String namespace, String name) {
        ObjectNode cached = lookup.cached(ACCOUNTS, namespace, name);
        return cached != null ? cached : lookup.current(ACCOUNTS, namespace, name);
    }

    private static boolean mountsToken(JsonNode account, JsonNode spec) {
        JsonNode ofPod = spec.path("automountServiceAccountToken");
        return ofPod.isBoolean()
                ? ofPod.booleanValue()
                : account.path("automountServiceAccountToken").booleanValue(true);
    }

    private void mountToken(ObjectNode spec) {
        String volume = existingVolume(spec);
        boolean needed = false;
        String name = volume == null ? Names.TOKEN_VOLUME_PREFIX + suffix() : volume;
        for (String list : new String[]{"initContainers", "containers"}) {
            for (JsonNode container : spec.path(list)) {
                needed |= mount((ObjectNode) container, name);
            }
        }
        if (needed && volume == null) {
            ArrayNode volumes = spec.withArrayProperty("volumes");
            volumes.add(tokenVolume(volumes.objectNode(), name));
        }
    }

    private static @Nullable String existingVolume(JsonNode spec) {
        for (JsonNode volume : spec.path("volumes")) {
            String name = volume.path("name").stringValue("");
            if (name.startsWith(Names.TOKEN_VOLUME_PREFIX)) {
                return name;
            }
        }
        return null;
    }

    private static boolean mount(ObjectNode container, String volume) {
        for (JsonNode mount : container.path("volumeMounts")) {
            if (mount.path("mountPath").stringValue("").equals(MOUNT_PATH)) {
                return false;
            }
        }
        ArrayNode mounts = container.withArrayProperty("volumeMounts");
        mounts.addObject().put("mountPath", MOUNT_PATH).put("name", volume).put("readOnly", true);
        return true;
    }

    private static ObjectNode tokenVolume(ObjectNode volume, String name) {
        volume.put("name", name);
        ObjectNode projected = volume.putObject("projected");
        projected.put("defaultMode", MODE);
        ArrayNode sources = projected.putArray("sources");
        sources.addObject().putObject("serviceAccountToken").put("expirationSeconds", TOKEN_SECONDS).put("path",
                "token");
        ObjectNode authority = sources.addObject().putObject("configMap");
        authority.putArray("items").addObject().put("key", "ca.crt").put("path", "ca.crt");
        authority.put("name", "kube-root-ca.crt");
        ObjectNode item = sources.addObject().putObject("downwardAPI").putArray("items").addObject();
        item.putObject("fieldRef").put("apiVersion", "v1").put("fieldPath", "metadata.namespace");
        item.put("path", "namespace");
        return volume;
    }

    private String suffix() {
        StringBuilder suffix = new StringBuilder(SUFFIX_LENGTH);
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            suffix.append(SUFFIX_ALPHABET.charAt(random.nextInt(SUFFIX_ALPHABET.length())));
        }
        return suffix.toString();
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (pod == null || !attributes.resource().groupResource().equals("pods")) {
            return;
        }
        String reason = switch (attributes.subresource()) {
            case "" -> attributes.operation() == Operation.CREATE ? forbidden(attributes, pod) : "";
            case "ephemeralcontainers" -> MountableSecrets.ephemeralViolation(
                    requiredAccount(attributes, pod), pod.path("spec"));
            default -> "";
        };
        if (!reason.isEmpty()) {
            throw attributes.forbidden(reason);
        }
    }

    private String forbidden(Attributes attributes, ObjectNode pod) {
        if (!Pods.isMirror(pod)) {
            return MountableSecrets.violation(requiredAccount(attributes, pod), pod.path("spec"));
        }
        if (!pod.path("spec").path("serviceAccountName").stringValue("").isEmpty()) {
            return "a mirror pod may not reference service accounts";
        }
        if (!PodReferences.of(pod, PodReferences.Kind.SECRET).isEmpty()) {
            return "a mirror pod may not reference secrets";
        }
        boolean mountsToken = pod.path("spec").path("volumes").valueStream()
                .flatMap(volume -> volume.path("projected").path("sources").valueStream())
                .anyMatch(source -> source.has("serviceAccountToken"));
        return mountsToken ? "a mirror pod may not use ServiceAccountToken volume projections" : "";
    }

    /** Returns the pod's service account. Looked up in both phases, because a later plugin may have changed it. */
    private ObjectNode requiredAccount(Attributes attributes, ObjectNode pod) {
        String name = pod.path("spec").path("serviceAccountName").stringValue("");
        String namespace = attributes.namespace();
        ObjectNode account = account(namespace, name);
        if (account == null) {
            throw attributes.forbidden(
                    "error looking up service account " + namespace + "/" + name + ": serviceaccount \"" + name
                            + "\" not found");
        }
        return account;
    }
}
