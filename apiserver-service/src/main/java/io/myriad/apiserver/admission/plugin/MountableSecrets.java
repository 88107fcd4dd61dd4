package io.myriad.apiserver.admission.plugin;

import java.util.HashSet;
import java.util.Set;

import tools.jackson.databind.JsonNode;

/**
 * Restricts the pods of a service account annotated with {@code kubernetes.io/enforce-mountable-secrets} to the
 * secrets that the account lists.
 */
final class MountableSecrets {
    private static final String ENFORCED = "kubernetes.io/enforce-mountable-secrets";
    /** The strings that Go's {@code strconv.ParseBool} accepts as true. */
    private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");

    private final String account;
    private final Set<String> secrets;
    private final Set<String> pullSecrets;

    private MountableSecrets(JsonNode account) {
        this.account = account.path("metadata").path("name").stringValue("");
        this.secrets = names(account.path("secrets"));
        this.pullSecrets = names(account.path("imagePullSecrets"));
    }

    private static Set<String> names(JsonNode references) {
        Set<String> names = new HashSet<>();
        references.forEach(reference -> names.add(reference.path("name").stringValue("")));
        return names;
    }

    /** Returns an error message if a new pod references a secret that its service account does not list; else empty. */
    static String violation(JsonNode account, JsonNode spec) {
        return enforced(account) ? new MountableSecrets(account).ofPod(spec) : "";
    }

    /** Like {@link #violation}, for ephemeral containers added to an existing pod. */
    static String ephemeralViolation(JsonNode account, JsonNode spec) {
        return enforced(account)
                ? new MountableSecrets(account).ofContainers(spec.path("ephemeralContainers"), "ephemeral container")
                : "";
    }

    private static boolean enforced(JsonNode account) {
        return TRUE.contains(account.path("metadata").path("annotations").path(ENFORCED).stringValue(""));
    }

    private String ofPod(JsonNode spec) {
        for (JsonNode volume : spec.path("volumes")) {
            JsonNode secret = volume.path("secret");
            String name = secret.path("secretName").stringValue("");
            if (secret.isObject() && !secrets.contains(name)) {
                return "volume with secret.secretName=\"" + name + unlisted("secret");
            }
        }
        String found = ofContainers(spec.path("initContainers"), "init container");
        found = found.isEmpty() ? ofContainers(spec.path("containers"), "container") : found;
        if (!found.isEmpty()) {
            return found;
        }
        int index = 0;
        for (JsonNode reference : spec.path("imagePullSecrets")) {
            String name = reference.path("name").stringValue("");
            if (!pullSecrets.contains(name)) {
                return "imagePullSecrets[" + index + "].name=\"" + name + unlisted("imagePullSecret");
            }
            index++;
        }
        return "";
    }

    private String ofContainers(JsonNode containers, String kind) {
        for (JsonNode container : containers) {
            String which = kind + " " + container.path("name").stringValue("") + " with ";
            for (JsonNode variable : container.path("env")) {
                JsonNode key = variable.path("valueFrom").path("secretKeyRef");
                if (key.isObject() && !secrets.contains(key.path("name").stringValue(""))) {
                    return which + "envVar " + variable.path("name").stringValue("")
                            + " referencing secret.secretName=\""
                            + key.path("name").stringValue("") + unlisted("secret");
                }
            }
            for (JsonNode source : container.path("envFrom")) {
                JsonNode secret = source.path("secretRef");
                if (secret.isObject() && !secrets.contains(secret.path("name").stringValue(""))) {
                    return which + "envFrom referencing secret.secretName=\"" + secret.path("name").stringValue("")
                            + unlisted("secret");
                }
            }
        }
        return "";
    }

    private String unlisted(String what) {
        return "\" is not allowed because service account " + account + " does not reference that " + what;
    }
}
