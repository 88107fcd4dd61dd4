package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.difference.Difference;
import io.myriad.api.value.JsonValues;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.TreeComparison;

/** Validates updates of a pod's spec, most of which is immutable. */
final class PodUpdateValidation {
    /** The mutable fields, which are validated separately. */
    private static final Set<String> MUTABLE = Set.of("activeDeadlineSeconds", "tolerations", "schedulingGates");

    private PodUpdateValidation() {}

    static void validate(Check spec, JsonNode old) {
        for (String list : new String[]{"containers", "initContainers"}) {
            if (spec.at(list).size() != old.path(list).size()) {
                spec.at(list).forbidden("pod updates may not add or remove containers");
                return;
            }
        }
        if (!deadline(spec.at("activeDeadlineSeconds"), old.path("activeDeadlineSeconds"))) {
            return;
        }
        TolerationValidation.onlyAdded(spec.at("tolerations"), old.path("tolerations"));
        gates(spec.at("schedulingGates"), old.path("schedulingGates"));
        boolean gated = !old.path("schedulingGates").isEmpty();
        if (gated) {
            nodeSelector(spec.at("nodeSelector"), old.path("nodeSelector"));
            nodeAffinity(spec.at("affinity").at("nodeAffinity"), old.path("affinity").path("nodeAffinity"));
        }
        Set<String> fields = new HashSet<>(spec.value().propertyNames());
        fields.addAll(old.propertyNames());
        fields.removeAll(MUTABLE);
        for (String field : fields) {
            if (!unchanged(field, spec.value().path(field), old.path(field), gated)) {
                ObjectNode forbidden = onlyForbidden((ObjectNode) spec.value(), (ObjectNode) old, gated);
                spec.forbidden("pod updates may not change fields other than `spec.containers[*].image`,"
                        + "`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,"
                        + "`spec.tolerations` (only additions to existing tolerations),"
                        + "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)\n"
                        + Difference.between("PodSpec", old, forbidden));
                return;
            }
        }
    }

    /** Returns the new spec with all allowed changes reverted, so that any remaining difference is forbidden. */
    private static ObjectNode onlyForbidden(ObjectNode now, ObjectNode old, boolean gated) {
        ObjectNode result = now.deepCopy();
        MUTABLE.forEach(field -> Defaults.keep(result, old, field));
        if (unchanged("terminationGracePeriodSeconds", now.path("terminationGracePeriodSeconds"),
                old.path("terminationGracePeriodSeconds"), gated)) {
            Defaults.keep(result, old, "terminationGracePeriodSeconds");
        }
        for (String list : new String[]{"containers", "initContainers"}) {
            for (int i = 0; i < result.path(list).size(); i++) {
                Defaults.keep((ObjectNode) result.path(list).path(i), old.path(list).path(i), "image");
            }
        }
        if (gated) {
            Defaults.keep(result, old, "nodeSelector");
            if (unchanged("affinity", now.path("affinity"), old.path("affinity"), true)) {
                Defaults.keep(result, old, "affinity");
            } else if (result.path("affinity") instanceof ObjectNode affinity) {
                Defaults.keep(affinity, old.path("affinity"), "nodeAffinity");
            }
        }
        return result;
    }

    private static boolean unchanged(String field, JsonNode now, JsonNode before, boolean gated) {
        return switch (field) {
            case "containers", "initContainers" -> JsonValues.equal(withoutImages(now), withoutImages(before));
            case "nodeSelector" -> gated || JsonValues.equal(now, before);
            case "affinity" -> gated
                    ? TreeComparison.same(withoutNodes(now), withoutNodes(before))
                    : JsonValues.equal(now, before);
            case "terminationGracePeriodSeconds" ->
                now.equals(before) || before.longValue(0) < 0 && now.longValue(0) == 1;
            default -> JsonValues.equal(now, before);
        };
    }

    /** Validates that {@code activeDeadlineSeconds} is not increased or removed. Returns whether it is valid. */
    private static boolean deadline(Check now, JsonNode before) {
        if (before.isNumber() && !now.present()) {
            now.add(FieldError.invalid(now.path(), NullNode.getInstance(),
                    "must not update from a positive integer to nil value"));
        } else if (before.isNumber() && now.number() > before.longValue()) {
            now.invalid("must be less than or equal to previous value");
            return false;
        }
        return true;
    }

    private static void gates(Check now, JsonNode before) {
        Map<String, Check> added = new LinkedHashMap<>();
        now.items(gate -> added.put(gate.at("name").text(), gate.at("name")));
        before.forEach(gate -> added.remove(gate.path("name").stringValue("")));
        added.forEach((name, place) -> place.forbidden(
                "only deletion is allowed, but found new scheduling gate '" + name + "'"));
    }

    /** Allows only additions to the node selector of a pod with scheduling gates. */
    private static void nodeSelector(Check now, JsonNode before) {
        for (Map.Entry<String, JsonNode> label : before.properties()) {
            if (!label.getValue().equals(now.value().path(label.getKey()))) {
                now.invalid("only additions to spec.nodeSelector are allowed (no mutations or deletions)");
            }
        }
    }

    private static void nodeAffinity(Check now, JsonNode before) {
        JsonNode oldTerms = before.path(SchedulingValidation.REQUIRED).path("nodeSelectorTerms");
        Check terms = now.at(SchedulingValidation.REQUIRED).at("nodeSelectorTerms");
        if (!oldTerms.isEmpty() && oldTerms.size() != terms.size()) {
            terms.invalid("no additions/deletions to non-empty NodeSelectorTerms list are allowed");
            return;
        }
        for (int i = 0; i < oldTerms.size(); i++) {
            if (!onlyAdded(terms.item(i).value(), oldTerms.get(i))) {
                terms.item(i).invalid("only additions are allowed (no mutations or deletions)");
            }
        }
    }

    private static boolean onlyAdded(JsonNode now, JsonNode before) {
        List<String> lists = List.of("matchExpressions", "matchFields");
        if (lists.stream().allMatch(list -> before.path(list).isEmpty())) {
            return lists.stream().allMatch(list -> now.path(list).isEmpty()); // A term without requirements selects nothing.
        }
        return lists.stream().allMatch(list -> {
            List<JsonNode> old = before.path(list).valueStream().toList();
            return now.path(list).valueStream().limit(old.size()).toList().equals(old);
        });
    }

    private static JsonNode withoutNodes(JsonNode affinity) {
        return affinity instanceof ObjectNode object ? object.deepCopy().without("nodeAffinity") : affinity;
    }

    private static JsonNode withoutImages(JsonNode containers) {
        JsonNode copy = containers.deepCopy();
        copy.forEach(container -> ((ObjectNode) container).remove("image"));
        return copy;
    }
}
