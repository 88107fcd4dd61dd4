package io.myriad.check.checks;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.output.YamlText;
import io.myriad.check.model.Grant;
import io.myriad.throwaway.Manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Writes permissions as roles and bindings. */
final class RbacFile {
    private static final String HEADER = """
            # The permissions that the operator used for the checked samples. Other samples, leader election and
            # error handling may need more.
            """;

    private RbacFile() {}

    /**
     * Returns a Role for what was needed only in the operator's own namespace, and a ClusterRole for the rest.
     *
     * @param sampleNamespaces the operator is assumed to need in every namespace what it needs in these
     */
    static String of(Set<Grant> needed, String account, String namespace, Set<String> sampleNamespaces) {
        Predicate<Grant> local = grant -> grant.namespace().equals(namespace) && !sampleNamespaces.contains(namespace);
        List<Grant> everywhere = needed.stream().filter(local.negate())
                .map(Grant::everywhere).toList();
        List<Grant> own = needed.stream().filter(grant -> everywhere.stream().noneMatch(wide -> wide.covers(grant)))
                .toList();
        return Stream.concat(role("ClusterRole", everywhere, account, namespace), role("Role", own, account, namespace))
                .map(object -> new String(YamlText.write(object), UTF_8))
                .collect(Collectors.joining("---\n", HEADER, ""));
    }

    private static Stream<ObjectNode> role(String kind, List<Grant> grants, String account, String namespace) {
        if (grants.isEmpty()) {
            return Stream.empty();
        }
        ObjectNode role = Manifest.newObject(Grant.RBAC_GROUP + "/v1", kind, account);
        ObjectNode binding = Manifest.newObject(Grant.RBAC_GROUP + "/v1", kind + "Binding", account);
        if (kind.equals("Role")) {
            Stream.of(role, binding)
                    .forEach(object -> object.withObjectProperty("metadata").put("namespace", namespace));
        }
        ArrayNode rules = role.putArray("rules");
        for (List<Grant> same : grants.stream()
                .collect(Collectors.groupingBy(grant -> grant.group() + " " + grant.resource(),
                        TreeMap::new, Collectors.toList()))
                .values()) {
            ObjectNode rule = rules.addObject();
            rule.putArray("apiGroups").add(same.getFirst().group());
            rule.putArray("resources").add(same.getFirst().resource());
            same.stream().map(Grant::verb).distinct().sorted().forEach(rule.putArray("verbs")::add);
        }
        binding.putObject("roleRef").put("apiGroup", Grant.RBAC_GROUP).put("kind", kind).put("name", account);
        binding.putArray("subjects").addObject().put("kind", "ServiceAccount").put("name", account).put("namespace",
                namespace);
        return Stream.of(role, binding);
    }
}
