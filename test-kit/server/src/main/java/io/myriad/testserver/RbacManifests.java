package io.myriad.testserver;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;

/** Adapts an operator's RBAC manifests to a test's namespace, so that tests share no roles or bindings. */
final class RbacManifests {
    private static final String SERVICE_ACCOUNT = "ServiceAccount";

    private RbacManifests() {}

    /** Returns a ServiceAccount in the namespace, the bindings that name it, and all roles. */
    static List<Manifest> relocate(List<Manifest> manifests, String account, String namespace) {
        List<Manifest> roles = ofKinds(manifests, "Role", "ClusterRole");
        List<Manifest> allBindings = ofKinds(manifests, "RoleBinding", "ClusterRoleBinding");
        List<Manifest> bindings = allBindings.stream().filter(binding -> accounts(binding).anyMatch(account::equals))
                .toList();
        if (bindings.isEmpty() && !manifests.isEmpty()) {
            throw new UserError("no binding in the manifests names the ServiceAccount " + account
                    + "; add the file with its bindings, or use one of "
                    + allBindings.stream().flatMap(RbacManifests::accounts).distinct().toList());
        }
        for (Manifest binding : bindings) {
            binding.object().putArray("subjects").addObject().put("kind", SERVICE_ACCOUNT).put("name", account)
                    .put("namespace", namespace);
            ObjectNode reference = binding.object().withObjectProperty("roleRef");
            roles.stream().filter(role -> refersTo(binding, role)).findFirst()
                    .ifPresent(role -> reference.put("name", uniqueName(role, account, namespace)));
        }
        List<Manifest> relocated = new ArrayList<>(roles);
        relocated.addAll(bindings);
        for (Manifest manifest : relocated) {
            manifest.metadata().put("name", uniqueName(manifest, account, namespace));
            if (!manifest.namespace().startsWith("kube-")) {
                manifest.metadata().remove("namespace");
            }
        }
        relocated.add(new Manifest("its name", Manifest.newObject("v1", SERVICE_ACCOUNT, account)));
        return relocated;
    }

    private static boolean refersTo(Manifest binding, Manifest role) {
        JsonNode reference = binding.object().path("roleRef");
        return role.kind().equals(reference.path("kind").stringValue(""))
                && role.name().equals(reference.path("name").stringValue(""))
                && (role.kind().equals("ClusterRole") || role.namespace().isEmpty() || binding.namespace().isEmpty()
                        || role.namespace().equals(binding.namespace()));
    }

    private static String uniqueName(Manifest manifest, String account, String namespace) {
        return Stream.of(manifest.name(), manifest.namespace(), namespace, account).filter(part -> !part.isEmpty())
                .collect(Collectors.joining(":"));
    }

    private static List<Manifest> ofKinds(List<Manifest> manifests, String... kinds) {
        return manifests.stream().filter(manifest -> List.of(kinds).contains(manifest.kind())).map(Manifest::copy)
                .toList();
    }

    private static Stream<String> accounts(Manifest binding) {
        return binding.object().path("subjects").valueStream()
                .filter(subject -> subject.path("kind").stringValue("").equals(SERVICE_ACCOUNT))
                .map(subject -> subject.path("name").stringValue(""));
    }
}
