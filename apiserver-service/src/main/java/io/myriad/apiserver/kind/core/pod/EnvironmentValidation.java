package io.myriad.apiserver.kind.core.pod;

import java.util.List;
import java.util.Locale;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.core.volume.VolumeSourceValidation;
import io.myriad.apiserver.kind.validation.Check;

/** Validates the environment variables of containers and downward API field references. */
final class EnvironmentValidation {
    private static final Set<String> FIELD_PATHS = Set.of("metadata.name", "metadata.namespace", "metadata.uid",
            "spec.nodeName", "spec.serviceAccountName", "status.hostIP", "status.podIP", "status.hostIPs",
            "status.podIPs");
    private static final Set<String> RESOURCE_FIELDS = Set.of("limits.cpu", "limits.memory",
            "limits.ephemeral-storage", "requests.cpu", "requests.memory", "requests.ephemeral-storage");
    private static final List<String> CPU_DIVISORS = List.of("1m", "1");
    private static final List<String> DIVISORS = List.of("1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi",
            "1Ti", "1Pi", "1Ei");

    private EnvironmentValidation() {}

    /** @param volumes the pod's volumes, which a {@code fileKeyRef} can refer to */
    static void validate(Check container, JsonNode volumes) {
        container.at("env").items(variable -> {
            variable.at("name").required().named(Names::relaxedEnvironmentVariable);
            Check from = variable.at("valueFrom");
            if (from.present()) {
                source(variable, from, volumes);
            }
        });
        container.at("envFrom").items(source -> {
            source.at("prefix").named(Names::relaxedEnvironmentVariable);
            boolean map = source.at("configMapRef").present();
            boolean secret = source.at("secretRef").present();
            if (map && secret) {
                container.at("envFrom").invalid("may not have more than one field specified at a time");
            } else if (!map && !secret) {
                container.at("envFrom").invalid("must specify one of: `configMapRef` or `secretRef`");
            }
            for (String reference : new String[]{"configMapRef", "secretRef"}) {
                if (source.at(reference).present()) {
                    source.at(reference).at("name").required().named(Names::dns1123Subdomain);
                }
            }
        });
    }

    private static void source(Check variable, Check from, JsonNode volumes) {
        int sources = 0;
        for (String field : new String[]{"fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef",
                "fileKeyRef"}) {
            sources += from.at(field).present() ? 1 : 0;
        }
        if (from.at("fieldRef").present()) {
            fieldPath(from.at("fieldRef"), FIELD_PATHS);
        }
        if (from.at("resourceFieldRef").present()) {
            resourceField(from.at("resourceFieldRef"));
        }
        for (String reference : new String[]{"configMapKeyRef", "secretKeyRef"}) {
            if (from.at(reference).present()) {
                from.at(reference).at("name").plain().matches(Names::dns1123Subdomain);
                from.at(reference).at("key").required().named(Names::configMapKey);
            }
        }
        Check file = from.at("fileKeyRef");
        if (file.present()) {
            file(file, volumes);
        }
        if (!variable.at("value").empty() && sources != 0) {
            from.add(FieldError.invalid(from.path(), "", "may not be specified when `value` is not empty"));
        } else if (sources > 1) {
            from.add(FieldError.invalid(from.path(), "", "may not have more than one field specified at a time"));
        } else if (sources == 0) {
            from.add(FieldError.invalid(from.path(), "",
                    "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`"));
        }
    }

    private static void file(Check file, JsonNode volumes) {
        file.at("key").required().named(Names::relaxedEnvironmentVariable);
        VolumeSourceValidation.noBacksteps(file.at("path").required());
        Check name = file.at("volumeName").required().named(Names::dns1123Label);
        List<JsonNode> named = volumes.valueStream().filter(one -> name.is(one.path("name").stringValue(""))).toList();
        if (named.isEmpty()) {
            name.fresh().notFound();
        } else if (!named.getLast().hasNonNull("emptyDir")) {
            name.fresh().invalid("referenced volume must be of type emptyDir");
        }
    }

    /** Validates a {@code fieldRef}. {@code allowed} lists the plain paths; labels and annotations take a subscript. */
    static void fieldPath(Check reference, Set<String> allowed) {
        reference.at("apiVersion").required();
        Check path = reference.at("fieldPath").required();
        if (path.empty()) {
            return;
        }
        String text = path.text();
        int bracket = text.indexOf("['");
        if (bracket > 0 && text.endsWith("']")) {
            String key = text.substring(bracket + 2, text.length() - 2);
            switch (text.substring(0, bracket)) {
                // Upstream reports an invalid key at the path of the fieldRef.
                case "metadata.annotations" ->
                    reference.matches(any -> Names.qualifiedName(key.toLowerCase(Locale.ROOT)));
                case "metadata.labels" -> reference.matches(any -> Names.qualifiedName(key));
                default -> path.invalid("does not support subscript");
            }
        } else if (!allowed.contains(text)) {
            boolean known = text.equals("metadata.labels") || text.equals("metadata.annotations");
            if (known) {
                path.add(FieldError.notSupported(path.path(), text, allowed));
            } else {
                path.invalid("error converting fieldPath: field label not supported: " + text);
            }
        }
    }

    static void resourceField(Check reference) {
        Check resource = reference.at("resource").required();
        String name = resource.text();
        boolean pages = name.startsWith("requests.hugepages-") || name.startsWith("limits.hugepages-");
        if (!resource.empty() && !pages) {
            resource.oneOf(RESOURCE_FIELDS);
        }
        Check divisor = reference.at("divisor");
        if (resource.passed() && divisor.present() && !Check.quantity(divisor.value()).isZero()) {
            List<String> supported = name.endsWith(".cpu") ? CPU_DIVISORS : DIVISORS;
            if (!supported.contains(Check.quantity(divisor.value()).toString())) {
                divisor.invalid("only these divisors are supported: " + String.join(", ", supported));
            }
        }
    }
}
