package io.myriad.apiserver.kind.resource;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.core.volume.VolumeSourceValidation;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.Expressions;

/** Validation rules common to claims, classes, slices and taint rules of devices. */
final class DeviceValidation {
    private static final int POOL_LIMIT = 253;
    private static final int IDENTIFIER_LIMIT = 32;
    private static final int CONDITIONS_LIMIT = 4;
    private static final int SELECTORS_LIMIT = 32;
    private static final int EXPRESSION_LIMIT = 10 * 1024;
    private static final int PARAMETERS_LIMIT = 10 * 1024;
    private static final List<String> EFFECTS = List.of("NoExecute", "NoSchedule", "None");
    private static final List<String> FIRST_EFFECTS = List.of("NoExecute", "NoSchedule");

    private DeviceValidation() {}

    static void driver(Check driver) {
        VolumeSourceValidation.driverName(driver.required());
    }

    static void pool(Check pool) {
        if (pool.required().empty()) {
            return;
        }
        if (pool.text().length() > POOL_LIMIT) {
            pool.fresh().add(FieldError.tooLong(pool.path(), POOL_LIMIT));
        }
        for (String part : pool.text().split("/", -1)) {
            for (String message : Names.dns1123Subdomain(part)) {
                pool.fresh().invalidKey(part, message);
            }
        }
    }

    static void label(Check name) {
        name.plain().matches(Names::dns1123Label);
    }

    /** Validates a qualified name: an identifier with an optional domain prefix. */
    static void qualifiedName(Check place, String name) {
        String[] parts = name.split("/", -1);
        if (parts.length > 2) {
            return; // Upstream does not validate names with more than one slash.
        }
        if (parts.length == 2) {
            if (parts[0].isEmpty()) {
                place.fresh().invalidKey("", "the domain must not be empty");
            } else {
                driver(place.on(StringNode.valueOf(parts[0])));
            }
        }
        String identifier = parts[parts.length - 1];
        if (parts.length == 2 && identifier.isEmpty()) {
            place.fresh().invalidKey("", "the name must not be empty");
            return;
        }
        if (identifier.length() > IDENTIFIER_LIMIT) {
            place.fresh().add(FieldError.tooLong(place.path(), IDENTIFIER_LIMIT));
        }
        Names.cIdentifier(identifier).forEach(message -> place.fresh().invalidKey(identifier, message));
    }

    static void fullyQualifiedName(Check name) {
        qualifiedName(name, name.text());
        if (name.text().indexOf('/') < 0) {
            name.fresh().invalid("a fully qualified name must be a domain and a name separated by a slash");
        }
    }

    static void selectors(Check selectors) {
        selectors.items(SELECTORS_LIMIT, selector -> {
            Check cel = selector.at("cel");
            Check expression = cel.at("expression");
            if (!cel.present()) {
                cel.required();
            } else if (expression.text().length() > EXPRESSION_LIMIT) {
                expression.add(FieldError.tooLong(expression.path(), EXPRESSION_LIMIT));
            } else {
                Expressions.ofDevices(expression.plain());
            }
        });
    }

    /** Validates the opaque driver configuration of a device. */
    static void configuration(Check configuration) {
        Check opaque = configuration.at("opaque");
        if (!opaque.present()) {
            opaque.required();
            return;
        }
        driver(opaque.at("driver"));
        Check parameters = opaque.at("parameters");
        if (!parameters.present()) {
            parameters.required();
        } else {
            object(parameters, PARAMETERS_LIMIT);
        }
    }

    /** Validates an arbitrary JSON object against a size limit. */
    static void object(Check object, int limit) {
        if (object.value().toString().getBytes(StandardCharsets.UTF_8).length > limit) {
            object.add(FieldError.tooLong(object.path(), limit));
        } else if (!object.value().isObject()) {
            object.add(FieldError.invalid(object.path(), "<value omitted>", "must be a valid JSON object"));
        }
    }

    /** @param changed whether the effect is new or changed; an unchanged effect is not validated again */
    static void taint(Check taint, boolean changed) {
        taint.at("key").plain().matches(Names::qualifiedName);
        taint.at("value").named(Names::labelValue);
        if (changed) {
            taint.at("effect").required().oneOf(effects(taint));
        }
    }

    private static List<String> effects(Check check) {
        return check.has(Feature.EXTENDED_DEVICE_TAINTS) ? EFFECTS : FIRST_EFFECTS;
    }

    static void tolerations(Check tolerations) {
        tolerationEnums(tolerations);
        tolerations.items(toleration -> {
            Check value = toleration.at("value");
            if (toleration.at("operator").is("Equal")) {
                value.named(Names::labelValue);
            } else if (toleration.at("operator").is("Exists") && !value.empty()) {
                value.invalid("must be empty for operator `Exists`");
            }
        });
    }

    /**
     * Validates the keys and enum fields of tolerations, which are checked even if the request is otherwise invalid.
     */
    static void tolerationEnums(Check tolerations) {
        tolerations.items(toleration -> {
            toleration.at("key").named(Names::qualifiedName);
            toleration.at("operator").required().oneOf("Equal", "Exists");
            toleration.at("effect").oneOf(effects(toleration));
        });
    }

    /** Validates a device's {@code bindingConditions} and {@code bindingFailureConditions}. */
    static void bindingConditions(Check device) {
        Check awaited = device.at("bindingConditions");
        Check failures = device.at("bindingFailureConditions");
        for (Check conditions : List.of(awaited, failures)) {
            conditions.items(CONDITIONS_LIMIT, condition -> condition.matches(Names::qualifiedName));
            conditions.unique("", condition -> condition.stringValue(""));
        }
        Set<JsonNode> names = new HashSet<>(awaited.value().valueStream().toList());
        failures.items(condition -> {
            if (names.contains(condition.value())) {
                condition.invalid("bindingFailureConditions must not overlap with bindingConditions");
            }
        });
        if (awaited.empty() != failures.empty()) {
            Check missing = awaited.empty() ? awaited : failures;
            missing.fresh().add(FieldError.invalid(missing.path(), "",
                    "bindingConditions and bindingFailureConditions are required together"));
        }
    }
}
