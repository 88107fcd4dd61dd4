package io.myriad.apiserver.kind.core;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Names;
import io.myriad.api.value.Quantity;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.QuotaResources;
import io.myriad.apiserver.kind.validation.ResourceValidation;

/** The strategies of ResourceQuotas and LimitRanges. */
public final class QuotaStrategies {
    private static final List<Set<String>> CONFLICTING = List.of(Set.of("BestEffort", "NotBestEffort"),
            Set.of("Terminating", "NotTerminating"));
    private static final Set<String> ONLY_EXIST = Set.of("BestEffort", "NotBestEffort", "Terminating",
            "NotTerminating", "CrossNamespacePodAffinity");

    private QuotaStrategies() {}

    public static Strategy resourceQuota(Features features) {
        return DeclaredStrategy.withStatus().defaults(quota -> {
            Defaults.amounts(quota.path("spec"), "hard");
            Defaults.amounts(quota.path("status"), "hard", "used");
        }).rules(check -> {
            Check spec = check.at("spec");
            amounts(spec.at("hard"));
            Set<String> scopes = new HashSet<>();
            spec.at("scopes").value().forEach(scope -> scopes.add(scope.stringValue("")));
            scopes(spec, spec.at("scopes"), spec.at("scopes"), scopes);
            selector(spec);
        }).updateRules((check, old) -> {
            Set<JsonNode> now = new HashSet<>(check.at("spec").at("scopes").value().valueStream().toList());
            Set<JsonNode> before = new HashSet<>(old.path("spec").path("scopes").valueStream().toList());
            if (!now.equals(before)) {
                check.at("spec").at("scopes").invalid("field is immutable");
            }
        }).statusRules((check, old) -> {
            amounts(check.at("status").at("hard"));
            amounts(check.at("status").at("used"));
        }).warnsOfChange((quota, old) -> old == null && features.isEnabled(Feature.QUOTA_REQUEST_WARNING)
                ? requestsAboveLimits(quota.path("spec").path("hard"))
                : List.of());
    }

    private static List<String> requestsAboveLimits(JsonNode hard) {
        List<String> texts = new ArrayList<>();
        for (String resource : List.of("cpu", "memory", "storage", "ephemeral-storage")) {
            boolean bare = !hard.has("requests." + resource) && !resource.endsWith("storage");
            String request = bare ? resource : "requests." + resource;
            String limit = "limits." + resource;
            if (hard.has(request) && hard.has(limit)
                    && Check.quantity(hard.path(request)).compareTo(Check.quantity(hard.path(limit))) > 0) {
                texts.add("ResourceQuota " + request + " (" + hard.path(request).asString() + ") should be less than "
                        + limit + " (" + hard.path(limit).asString() + ")");
            }
        }
        return texts;
    }

    private static void amounts(Check amounts) {
        amounts.entries((name, quantity) -> {
            List<String> problems = Names.qualifiedName(name);
            problems.forEach(message -> quantity.fresh().invalidKey(name, message));
            if (name.indexOf('/') < 0 && !QuotaResources.isStandard(name)) {
                if (problems.isEmpty()) {
                    quantity.fresh().invalidKey(name, "must be a standard resource type or fully qualified");
                }
                quantity.invalidKey(name, "must be a standard resource for quota");
            }
            quantity.fresh().quantity();
            Quantity amount = quantity.parsed();
            boolean counted = QuotaResources.isCount(name) || problems.isEmpty() && ResourceValidation.isExtended(name);
            if (counted && amount != null && !ResourceValidation.isWhole(amount)) {
                quantity.fresh().invalid("must be an integer");
            }
        });
    }

    /** Validates that scopes are known, apply to the quota's resources, and do not conflict. */
    private static void scopes(Check spec, Check unknown, Check errorField, Set<String> scopes) {
        for (String scope : scopes) {
            if (!QuotaResources.SCOPES.contains(scope)) {
                unknown.fresh().invalid("unsupported scope");
            }
            for (String resource : spec.at("hard").value().propertyNames()) {
                if (QuotaResources.isStandard(resource) && !QuotaResources.fits(scope, resource)) {
                    errorField.fresh().invalid("unsupported scope applied to resource");
                }
            }
        }
        if (CONFLICTING.stream().anyMatch(scopes::containsAll)) {
            errorField.fresh().invalid("conflicting scopes");
        }
    }

    private static void selector(Check spec) {
        // Upstream's error paths for match expressions have no list index.
        Check expressions = spec.at("scopeSelector").at("matchExpressions");
        Set<String> scopes = new HashSet<>();
        expressions.items(expression -> {
            Check operator = expressions.at("operator").on(expression.at("operator").value());
            Check values = expressions.at("values").on(expression.at("values").value());
            String scope = expression.at("scopeName").text();
            scopes.add(scope);
            if (ONLY_EXIST.contains(scope) && !operator.is("Exists")) {
                operator.fresh().invalid("must be 'Exists' for the scope " + scope);
            }
            switch (operator.text()) {
                case "In", "NotIn" -> values.required(
                        "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector");
                case "Exists", "DoesNotExist" -> {
                    if (!values.empty()) {
                        values.invalid("must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope"
                                + " selector");
                    }
                }
                default -> operator.fresh().invalid("not a valid selector operator");
            }
        });
        scopes(spec, expressions.at("scopeName"), expressions, scopes);
    }

    public static Strategy limitRange() {
        return DeclaredStrategy.plain().createsOnUpdate().onCreate(range -> {
            ObjectNode metadata = Defaults.object(range, "metadata");
            Defaults.text(metadata, "name", UUID.randomUUID().toString());
        }).defaults(range -> {
            for (JsonNode limit : range.path("spec").path("limits")) {
                if (limit instanceof ObjectNode object && object.path("type").stringValue("").equals("Container")) {
                    containerLimits(object);
                }
                Defaults.amounts(limit, "max", "min", "default", "defaultRequest", "maxLimitRequestRatio");
            }
        }).rules(check -> {
            Check limits = check.at("spec").at("limits");
            limits.items(limit -> {
                Check type = limit.at("type");
                List<String> problems = Names.qualifiedName(type.text());
                problems.forEach(message -> type.fresh().invalidKey(type.text(), message));
                if (problems.isEmpty() && type.text().indexOf('/') < 0
                        && !List.of("Pod", "Container", "PersistentVolumeClaim").contains(type.text())) {
                    type.invalid("must be a standard limit type or fully qualified");
                }
                limit(limit, type.text());
            });
            limits.unique("type", limit -> limit.path("type").stringValue(""));
        });
    }

    /** Defaults a container limit: {@code default} from max, then {@code defaultRequest} from default or min. */
    private static void containerLimits(ObjectNode limit) {
        limit.path("max").forEachEntry((name, value) -> setIfAbsent(limit, "default", name, value));
        limit.path("default").forEachEntry((name, value) -> setIfAbsent(limit, "defaultRequest", name, value));
        limit.path("min").forEachEntry((name, value) -> setIfAbsent(limit, "defaultRequest", name, value));
    }

    private static void setIfAbsent(ObjectNode limit, String list, String name, JsonNode value) {
        ObjectNode target = Defaults.object(limit, list);
        if (!target.has(name)) {
            target.set(name, value);
        }
    }

    private static void limit(Check limit, String type) {
        boolean ofPods = type.equals("Pod");
        Set<String> names = new HashSet<>();
        for (String list : new String[]{"max", "min", "default", "defaultRequest", "maxLimitRequestRatio"}) {
            Check amounts = limit.at(list);
            if (ofPods && list.startsWith("default")) {
                if (!amounts.empty()) {
                    amounts.forbidden("may not be specified when `type` is 'Pod'");
                }
                continue;
            }
            amounts.entries((name, amount) -> {
                names.add(name);
                if (ofPods || type.equals("Container")) {
                    ResourceValidation.name(amount, name);
                } else {
                    ResourceValidation.anyName(amount, name);
                }
            });
        }
        if (type.equals("PersistentVolumeClaim") && !limit.at("min").key("storage").present()
                && !limit.at("max").key("storage").present()) {
            limit.at("limits")
                    .required("either minimum or maximum storage value is required, but neither was provided");
        }
        names.forEach(name -> related(limit, name));
    }

    private static void related(Check limit, String name) {
        ordered(limit, "min", "max", name, "min");
        ordered(limit, "min", "defaultRequest", name, "defaultRequest");
        ordered(limit, "defaultRequest", "max", name, "defaultRequest");
        ordered(limit, "defaultRequest", "default", name, "defaultRequest");
        ordered(limit, "min", "default", name, "default");
        ordered(limit, "default", "max", name, "default");
        Check ratio = limit.at("maxLimitRequestRatio").key(name);
        Quantity wanted = ratio.parsed();
        Quantity min = limit.at("min").key(name).parsed();
        Quantity max = limit.at("max").key(name).parsed();
        if (wanted != null && wanted.compareTo(Quantity.parse("1")) < 0) {
            ratio.fresh().invalid("ratio " + wanted + " is less than 1");
        }
        if (wanted != null && min != null && max != null && min.signum() > 0
                && wanted.amount().multiply(min.amount()).compareTo(max.amount()) > 0) {
            ratio.fresh().invalid("ratio " + wanted + " is greater than max/min");
        }
        Quantity request = limit.at("defaultRequest").key(name).parsed();
        Quantity limitValue = limit.at("default").key(name).parsed();
        boolean whole = ResourceValidation.isExtended(name) || name.startsWith("hugepages-");
        if (whole && request != null && limitValue != null && request.compareTo(limitValue) != 0) {
            limit.at("defaultRequest").key(name)
                    .invalid("default value " + limitValue + " must equal to defaultRequest value "
                            + request + " in " + name);
        }
    }

    private static void ordered(Check limit, String lower, String upper, String name, String errorField) {
        Quantity low = limit.at(lower).key(name).parsed();
        Quantity high = limit.at(upper).key(name).parsed();
        if (low != null && high != null && low.compareTo(high) > 0) {
            limit.at(errorField).key(name)
                    .invalid(lower + " value " + low + " is greater than " + upper + " value " + high);
        }
    }
}
