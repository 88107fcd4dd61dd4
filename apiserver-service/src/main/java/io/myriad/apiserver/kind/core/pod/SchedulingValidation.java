package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;

/** Validates the scheduling constraints of pods: node selectors, affinity, topology spread, and gates. */
public final class SchedulingValidation {
    static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    private SchedulingValidation() {}

    static void validate(Check spec) {
        TolerationValidation.validate(spec.at("tolerations"));
        Check affinity = spec.at("affinity");
        nodeAffinity(affinity.at("nodeAffinity"));
        podAffinity(affinity.at("podAffinity"));
        podAffinity(affinity.at("podAntiAffinity"));
        spread(spec.at("topologySpreadConstraints"));
        Check gates = spec.at("schedulingGates");
        gates.items(gate -> gate.on(gate.at("name").plain().value()).matches(Names::qualifiedName));
        gates.unique("", gate -> gate.path("name").stringValue(""));
    }

    private static void nodeAffinity(Check affinity) {
        Check required = affinity.at(REQUIRED);
        if (required.present()) {
            nodeSelector(required);
        }
        affinity.at(PREFERRED).items(term -> {
            weight(term.at("weight"));
            nodeSelectorTerm(term.at("preference"));
        });
    }

    /** Validates a {@code NodeSelector} of a pod or PersistentVolume. */
    public static void nodeSelector(Check selector) {
        selector.at("nodeSelectorTerms").required("must have at least one node selector term")
                .items(term -> {
                    nodeSelectorTerm(term);
                    term.at("matchExpressions").items(
                            expression -> expression.at("values").items(value -> value.matches(Names::labelValue)));
                });
    }

    private static void nodeSelectorTerm(Check term) {
        term.at("matchExpressions").items(expression -> {
            Check values = expression.at("values");
            switch (expression.at("operator").text()) {
                case "In", "NotIn" -> values.required("must be specified when `operator` is 'In' or 'NotIn'");
                case "Exists", "DoesNotExist" -> {
                    if (!values.empty()) {
                        values.forbidden("may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
                    }
                }
                case "Gt", "Lt" -> {
                    if (values.size() != 1) {
                        values.add(FieldError.required(values.path(),
                                "must be specified single value when `operator` is 'Lt' or 'Gt'"));
                    }
                }
                default -> expression.at("operator").invalid("not a valid selector operator");
            }
            expression.at("key").plain().matches(Names::qualifiedName);
        });
        term.at("matchFields").items(field -> {
            if (field.at("key").is("metadata.name")) {
                field.at("values").items(name -> name.matches(Names::dns1123Subdomain));
            } else {
                field.at("key").invalid("not a valid field selector key");
            }
            if (!List.of("In", "NotIn").contains(field.at("operator").text())) {
                field.at("operator").invalid("not a valid selector operator");
            } else if (field.at("values").size() != 1) {
                field.at("values").add(FieldError.required(field.at("values").path(),
                        "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"));
            }
        });
    }

    private static void weight(Check weight) {
        if (weight.number() < 1 || weight.number() > 100) {
            weight.invalid("must be in the range 1-100");
        }
    }

    private static void podAffinity(Check affinity) {
        affinity.at(REQUIRED).items(SchedulingValidation::podAffinityTerm);
        affinity.at(PREFERRED).items(term -> {
            weight(term.at("weight"));
            podAffinityTerm(term.at("podAffinityTerm"));
        });
    }

    private static void podAffinityTerm(Check term) {
        LabelValidation.selector(term.at("labelSelector"));
        labelKeys(term);
        LabelValidation.selector(term.at("namespaceSelector"));
        // Upstream reports these errors under "namespace", a field that does not exist.
        term.at("namespaces").items(
                namespace -> term.at("namespace").on(namespace.value()).matches(Names::dns1123Label));
        Check topology = term.at("topologyKey");
        if (topology.empty()) {
            topology.fresh().add(FieldError.required(topology.path(), "can not be empty"));
        }
        for (String message : Names.qualifiedName(topology.text())) {
            topology.invalidKey(topology.text(), message);
            topology = topology.fresh();
        }
    }

    private static void spread(Check constraints) {
        for (int i = 0; i < constraints.size(); i++) {
            Check constraint = constraints.item(i);
            if (constraint.at("maxSkew").number() <= 0) {
                constraint.at("maxSkew").invalid("must be greater than zero");
            }
            constraint.at("topologyKey").required("can not be empty");
            Check action = constraint.at("whenUnsatisfiable").oneOfAlways("DoNotSchedule", "ScheduleAnyway");
            Check domains = constraint.at("minDomains");
            if (domains.present() && domains.number() <= 0) {
                domains.invalid("must be greater than zero");
            }
            if (domains.present() && !action.is("DoNotSchedule")) {
                domains.fresh().invalid("can only use minDomains if whenUnsatisfiable=DoNotSchedule");
            }
            constraint.at("nodeAffinityPolicy").oneOfWhenPresent("Ignore", "Honor");
            constraint.at("nodeTaintsPolicy").oneOfWhenPresent("Ignore", "Honor");
            LabelValidation.selector(constraint.at("labelSelector"));
            labelKeys(constraint);
            duplicates(constraints, i);
        }
    }

    /** Reports duplicate spread constraints as upstream does: once, at the earlier one. */
    private static void duplicates(Check constraints, int index) {
        String key = spreadKey(constraints.item(index));
        for (int j = index + 1; j < constraints.size(); j++) {
            if (spreadKey(constraints.item(j)).equals(key)) {
                Check at = constraints.item(index).at("{topologyKey, whenUnsatisfiable}");
                at.add(FieldError.duplicate(at.path(), key));
                return;
            }
        }
    }

    private static String spreadKey(Check constraint) {
        return "{" + constraint.at("topologyKey").text() + ", " + constraint.at("whenUnsatisfiable").text() + "}";
    }

    /** Validates {@code matchLabelKeys} and {@code mismatchLabelKeys}; see {@link LabelKeys}. */
    private static void labelKeys(Check term) {
        labelKeys(term, "matchLabelKeys");
        labelKeys(term, "mismatchLabelKeys");
        Check keys = term.at("matchLabelKeys");
        List<String> match = keys.value().valueStream().map(key -> key.stringValue("")).toList();
        Set<String> selected = new HashSet<>(term.at("labelSelector").at("matchLabels").value().propertyNames());
        Set<String> twice = new TreeSet<>();
        term.at("labelSelector").at("matchExpressions").items(expression -> {
            String key = expression.at("key").text();
            // One occurrence is expected: the expression generated from the key.
            if (!selected.add(key) && match.contains(key)) {
                twice.add(key);
            }
        });
        twice.forEach(key -> term.item(match.lastIndexOf(key))
                .invalid("exists in both matchLabelKeys and labelSelector"));
        keys.items(key -> {
            if (term.at("mismatchLabelKeys").value().valueStream().anyMatch(key.value()::equals)) {
                key.fresh().invalid("exists in both matchLabelKeys and mismatchLabelKeys");
            }
        });
    }

    private static void labelKeys(Check term, String field) {
        Check keys = term.at(field);
        if (!keys.empty() && !term.at("labelSelector").present()) {
            keys.forbidden("must not be specified when labelSelector is not set");
            return;
        }
        keys.items(key -> key.matches(Names::qualifiedName));
    }
}
