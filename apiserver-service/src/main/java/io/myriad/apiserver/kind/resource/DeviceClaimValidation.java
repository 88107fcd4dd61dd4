package io.myriad.apiserver.kind.resource;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.validation.Check;

/** Validates the spec of ResourceClaims and their templates. */
final class DeviceClaimValidation {
    private static final int LIMIT = 32;
    private static final int ALTERNATIVES_LIMIT = 8;

    /** The request names of a claim, each with the names of its subrequests. */
    record Requests(Map<String, Set<String>> names) {
        static Requests of(JsonNode spec) {
            Map<String, Set<String>> names = new HashMap<>();
            for (JsonNode request : spec.path("devices").path("requests")) {
                Set<String> alternatives = new HashSet<>();
                request.path("firstAvailable").forEach(one -> alternatives.add(one.path("name").stringValue("")));
                names.put(request.path("name").stringValue(""), alternatives);
            }
            return new Requests(names);
        }

        private boolean has(String[] parts) {
            Set<String> alternatives = names.get(parts[0]);
            return alternatives != null && (parts.length == 1 || alternatives.contains(parts[1]));
        }

        /** Validates a reference to a request or subrequest, such as {@code gpu/large}. */
        void reference(Check reference) {
            String[] parts = reference.text().split("/", -1);
            boolean known = parts.length <= 2 && has(parts);
            if (parts.length <= 2) {
                for (String part : parts) {
                    Names.dns1123Label(part).forEach(message -> reference.fresh().invalidKey(part, message));
                }
            }
            if (!known) {
                reference.fresh().invalid("must be the name of a request in the claim or the name of a request and a "
                        + "subrequest separated by '/'");
            }
        }

        void references(Check references) {
            references.items(LIMIT, this::reference);
            references.unique("", one -> one.stringValue(""));
        }
    }

    private DeviceClaimValidation() {}

    static void validate(Check spec) {
        Requests names = Requests.of(spec.value());
        Check devices = spec.at("devices");
        devices.at("requests").items(LIMIT, DeviceClaimValidation::request);
        devices.at("requests").unique("", request -> request.path("name").stringValue(""));
        devices.at("constraints").items(LIMIT, constraint -> {
            names.references(constraint.at("requests"));
            List<Check> attributes = Stream.of("matchAttribute", "distinctAttribute").map(constraint::at)
                    .filter(Check::present).toList();
            attributes.stream().limit(spec.has(Feature.VALIDATED_DISTINCT_ATTRIBUTE) ? attributes.size() : 1)
                    .forEach(DeviceValidation::fullyQualifiedName);
            if (attributes.isEmpty()) {
                constraint.add(FieldError.required(constraint.path(),
                        "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required"));
            }
        });
        devices.at("config").items(LIMIT, config -> {
            names.references(config.at("requests"));
            DeviceValidation.configuration(config);
        });
    }

    private static void request(Check request) {
        DeviceValidation.label(request.at("name"));
        boolean exactly = request.at("exactly").present();
        boolean alternatives = !request.at("firstAvailable").empty();
        if (!exactly && !alternatives) {
            request.add(
                    FieldError.required(request.path(), "exactly one of `exactly` or `firstAvailable` is required"));
        } else if (exactly && alternatives) {
            request.invalid("exactly one of `exactly` or `firstAvailable` is required, but multiple fields are set");
            request.at("firstAvailable").items(alternative -> {
                deviceClass(alternative);
                alternative.at("allocationMode").oneOf("All", "ExactCount");
                DeviceValidation.tolerationEnums(alternative.at("tolerations"));
            });
            uniqueNames(request.at("firstAvailable"));
        } else if (exactly) {
            devices(request.at("exactly"));
        } else {
            request.at("firstAvailable").items(ALTERNATIVES_LIMIT, alternative -> {
                DeviceValidation.label(alternative.at("name"));
                devices(alternative);
            });
            uniqueNames(request.at("firstAvailable"));
        }
    }

    private static void uniqueNames(Check alternatives) {
        alternatives.unique("", alternative -> alternative.path("name").stringValue(""));
    }

    private static void deviceClass(Check request) {
        request.at("deviceClassName").required().named(Names::dns1123Subdomain);
    }

    private static void devices(Check request) {
        deviceClass(request);
        DeviceValidation.selectors(request.at("selectors"));
        Check count = request.at("count");
        switch (request.at("allocationMode").text()) {
            case "ExactCount" -> {
                if (count.number() <= 0) {
                    count.invalid("must be greater than zero");
                }
            }
            case "All" -> {
                if (count.number() != 0) {
                    count.invalid("must not be specified when allocationMode is 'All'");
                }
            }
            default -> request.at("allocationMode").oneOf("All", "ExactCount");
        }
        DeviceValidation.tolerations(request.at("tolerations"));
    }
}
