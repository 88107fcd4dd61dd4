package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.apiserver.kind.core.volume.VolumeSourceValidation;
import io.myriad.apiserver.kind.validation.Check;

import static io.myriad.apiserver.kind.core.pod.PodSpecDefaults.CONTAINER_LISTS;

/** Validates the well-known annotations of pods and pod templates. */
final class PodAnnotationValidation {
    static final String APP_ARMOR_PREFIX = "container.apparmor.security.beta.kubernetes.io/";
    static final String SECCOMP_POD = "seccomp.security.alpha.kubernetes.io/pod";
    static final String SECCOMP_PREFIX = "container.seccomp.security.alpha.kubernetes.io/";
    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";
    private static final String MIRROR = "kubernetes.io/config.mirror";
    private static final String SECCOMP = "seccomp";
    private static final String LOCALHOST = "localhost/";

    private PodAnnotationValidation() {}

    /** Validates the value of each well-known annotation. */
    static void validate(Check annotations, JsonNode spec) {
        if (annotations.empty()) {
            return;
        }
        // Most pods have no annotation that needs the containers, which then stay encoded.
        Set<String> containers = namesProfile(annotations.value()) ? containerNames(spec) : Set.of();
        annotations.entries((key, annotation) -> {
            String text = annotation.text();
            if (key.equals(MIRROR) && spec.path("nodeName").stringValue("").isEmpty()) {
                annotation.invalid("must set spec.nodeName if mirror pod annotation is set");
            } else if (key.equals(TolerationsAnnotation.KEY) && !text.isEmpty()) {
                TolerationsAnnotation.validate(annotations, text);
            } else if (key.equals(DELETION_COST) && !isCost(text)) {
                annotation.invalid("must be a 32bit integer");
            } else if (key.equals(SECCOMP_POD) || key.startsWith(SECCOMP_PREFIX)) {
                seccomp(annotations.at(key));
            } else if (key.startsWith(APP_ARMOR_PREFIX)) {
                String container = key.substring(APP_ARMOR_PREFIX.length());
                if (!containers.contains(container)) {
                    annotation.on(StringNode.valueOf(container)).invalid("container not found");
                }
                if (!List.of("", "runtime/default", "unconfined").contains(text) && !text.startsWith(LOCALHOST)) {
                    annotation.fresh().invalid("invalid AppArmor profile name: " + annotation.value());
                }
            }
        });
    }

    /** Whether any annotation sets a seccomp or AppArmor profile. */
    private static boolean namesProfile(JsonNode annotations) {
        for (String key : annotations.propertyNames()) {
            if (key.equals(SECCOMP_POD) || key.startsWith(SECCOMP_PREFIX) || key.startsWith(APP_ARMOR_PREFIX)) {
                return true;
            }
        }
        return false;
    }

    private static Set<String> containerNames(JsonNode spec) {
        Set<String> names = new HashSet<>();
        CONTAINER_LISTS.forEach(list -> spec.path(list).forEach(one -> names.add(one.path("name").stringValue(""))));
        return names;
    }

    private static boolean isCost(String text) {
        try {
            Integer.parseInt(text);
            return text.matches("-.*|0|[1-9].*");
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static void seccomp(Check profile) {
        if (profile.text().startsWith(LOCALHOST)) {
            VolumeSourceValidation
                    .descending(profile.on(StringNode.valueOf(profile.text().substring(LOCALHOST.length()))));
        } else if (!List.of("runtime/default", "docker/default", "unconfined").contains(profile.text())) {
            profile.invalid("must be a valid seccomp profile");
        }
    }

    /** Rejects updates that add, change or remove immutable annotations. */
    static void unchanged(Check annotations, JsonNode before) {
        Set<String> keys = new HashSet<>(before.propertyNames());
        keys.addAll(annotations.value().propertyNames());
        for (String key : keys) {
            boolean fixed = key.equals(MIRROR) || key.startsWith(APP_ARMOR_PREFIX);
            if (fixed && !annotations.value().path(key).equals(before.path(key))) {
                annotations.key(key).forbidden((before.has(key) ? "may not remove or update " : "may not add ")
                        + (key.equals(MIRROR) ? "mirror pod annotation" : "AppArmor annotations"));
            }
        }
    }

    /** Requires that a profile set by both an annotation and a field has the same value in both. */
    static void matchFields(JsonNode annotations, Check spec) {
        if (!namesProfile(annotations)) {
            return;
        }
        Check ofPod = spec.at("securityContext");
        match(SECCOMP, annotations.path(SECCOMP_POD), ofPod.at("seccompProfile"), ofPod.at("seccompProfile").value());
        boolean windows = spec.at("os").at("name").is("windows");
        for (String list : CONTAINER_LISTS) {
            spec.at(list).items(container -> {
                String name = container.at("name").text();
                Check context = container.at("securityContext");
                match(SECCOMP, annotations.path(SECCOMP_PREFIX + name), context.at("seccompProfile"),
                        context.at("seccompProfile").value());
                if (!windows) {
                    Check profile = context.at("appArmorProfile");
                    match("apparmor", annotations.path(APP_ARMOR_PREFIX + name), profile,
                            profile.present() ? profile.value() : ofPod.at("appArmorProfile").value());
                }
            });
        }
    }

    private static void match(String kind, JsonNode annotation, Check place, JsonNode profile) {
        if (!annotation.isString() || !profile.isObject()) {
            return;
        }
        String text = annotation.stringValue();
        boolean sameType = switch (profile.path("type").stringValue("")) {
            case "Unconfined" -> text.equals("unconfined");
            case "RuntimeDefault" ->
                text.equals("runtime/default") || (kind.equals(SECCOMP) && text.equals("docker/default"));
            case "Localhost" -> text.startsWith(LOCALHOST);
            default -> true;
        };
        if (!sameType) {
            place.at("type").forbidden(kind + " type in annotation and field must match");
        } else if (text.startsWith(LOCALHOST)
                && !text.substring(LOCALHOST.length()).equals(profile.path("localhostProfile").stringValue(""))) {
            place.at("localhostProfile").forbidden(kind + " profile in annotation and field must match");
        }
    }
}
