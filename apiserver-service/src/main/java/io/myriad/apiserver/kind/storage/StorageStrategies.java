package io.myriad.apiserver.kind.storage;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.core.VolumeStrategies;
import io.myriad.apiserver.kind.core.volume.VolumeSourceValidation;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.DeprecatedNodeLabels;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.kind.validation.TreeComparison;

/** The strategies of the {@code storage.k8s.io} kinds. */
public final class StorageStrategies {
    private static final long TOKEN_SECONDS_MIN = 600;
    private static final long TOKEN_SECONDS_MAX = 1L << 32;
    private static final long UPDATE_SECONDS_MIN = 10;
    private static final int PARAMETERS_LIMIT = 512;
    private static final int PARAMETERS_SIZE_LIMIT_BYTES = 256 << 10;
    private static final int NODE_ID_LIMIT = 256;
    private static final int ERROR_LIMIT_BYTES = 1024;

    private StorageStrategies() {}

    public static Strategy storageClass() {
        return DeclaredStrategy.plain().defaults(object -> {
            Defaults.optionalText(object, "reclaimPolicy", "Delete");
            Defaults.optionalText(object, "volumeBindingMode", "Immediate");
        }).rules(check -> {
            provisioner(check.at("provisioner"));
            parameters(check.at("parameters"));
            check.at("reclaimPolicy").oneOf("Delete", "Retain");
            check.at("volumeBindingMode").oneOfWhenPresent("Immediate", "WaitForFirstConsumer");
            topologies(check.at("allowedTopologies"));
        }).updateRules((check, old) -> {
            for (String field : new String[]{"parameters", "provisioner", "reclaimPolicy", "volumeBindingMode"}) {
                check.at(field).fresh().unchanged(old.path(field));
            }
        }).warns(StorageStrategies::topologyWarnings);
    }

    private static void provisioner(Check name) {
        name.required().named(text -> Names.qualifiedName(text.toLowerCase(Locale.ROOT)));
    }

    private static void parameters(Check parameters) {
        long[] size = {0};
        parameters.entries((key, value) -> {
            if (key.isEmpty()) {
                parameters.fresh().invalidKey(key, "field can not be empty.");
            }
            size[0] += key.length() + (long) value.text().length();
        });
        if (parameters.size() > PARAMETERS_LIMIT) {
            parameters.fresh().add(FieldError.tooLong(parameters.path(), PARAMETERS_LIMIT));
        } else if (size[0] > PARAMETERS_SIZE_LIMIT_BYTES) {
            parameters.fresh().add(FieldError.tooLong(parameters.path(), PARAMETERS_SIZE_LIMIT_BYTES));
        }
    }

    private static void topologies(Check topologies) {
        Set<JsonNode> terms = new HashSet<>();
        topologies.items(topology -> {
            Check expressions = topology.at("matchLabelExpressions");
            expressions.items(expression -> {
                expression.at("key").plain().matches(Names::qualifiedName);
                expression.at("values").required().unique("", value -> value.stringValue(""));
            });
            expressions.unique("key", expression -> expression.path("key").stringValue(""));
            // Upstream reports a term without expressions as a duplicate.
            if (expressions.empty() || !terms.add(expressions.value())) {
                expressions.fresh().add(FieldError.duplicate(expressions.path(), ""));
            }
        });
    }

    private static List<String> topologyWarnings(ObjectNode object) {
        List<String> texts = new ArrayList<>();
        int i = 0;
        for (JsonNode topology : object.path("allowedTopologies")) {
            int j = 0;
            for (JsonNode expression : topology.path("matchLabelExpressions")) {
                String text = DeprecatedNodeLabels.text(expression.path("key").stringValue(""));
                if (text != null) {
                    texts.add("allowedTopologies[" + i + "].matchLabelExpressions[" + j + "].key: " + text);
                }
                j++;
            }
            i++;
        }
        return texts;
    }

    public static Strategy csiDriver(Features features) {
        return DeclaredStrategy.plain().conditionalUpdates().defaults(driver -> {
            ObjectNode spec = Defaults.object(driver, "spec");
            Defaults.flag(spec, "attachRequired", true);
            Defaults.flag(spec, "podInfoOnMount", false);
            Defaults.flag(spec, "storageCapacity", false);
            Defaults.optionalText(spec, "fsGroupPolicy", "ReadWriteOnceWithFSType");
            if (spec.path("volumeLifecycleModes").isEmpty()) {
                spec.putArray("volumeLifecycleModes").add("Persistent");
            }
            Defaults.flag(spec, "requiresRepublish", false);
            Defaults.flag(spec, "seLinuxMount", false);
            if (features.isEnabled(Feature.VOLUME_LIMIT_SCALING)) {
                Defaults.flag(spec, "preventPodSchedulingIfMissing", false);
            }
        }).rules(check -> {
            Check spec = check.at("spec");
            Check modes = spec.at("volumeLifecycleModes");
            for (JsonNode mode : modes.value()) {
                if (!List.of("Ephemeral", "Persistent").contains(mode.stringValue(""))) {
                    modes.add(FieldError.notSupported(modes.path(), mode.stringValue(""),
                            List.of("Ephemeral", "Persistent")));
                }
            }
            spec.at("fsGroupPolicy").oneOfWhenPresent("File", "None", "ReadWriteOnceWithFSType");
            Check period = spec.at("nodeAllocatableUpdatePeriodSeconds");
            if (period.present() && period.number() < UPDATE_SECONDS_MIN) {
                period.invalid("must be greater than or equal to 10 seconds");
            }
            if (spec.at("serviceAccountTokenInSecrets").present() && spec.at("tokenRequests").empty()) {
                spec.at("serviceAccountTokenInSecrets").invalid("is set but no tokenRequests are specified");
            }
            Set<String> audiences = new HashSet<>();
            spec.at("tokenRequests").items(request -> {
                if (!audiences.add(request.at("audience").text())) {
                    request.at("audience").duplicate();
                    return;
                }
                Check seconds = request.at("expirationSeconds");
                if (seconds.present() && seconds.number() < TOKEN_SECONDS_MIN) {
                    seconds.invalid("may not specify a duration less than 10 minutes");
                } else if (seconds.number() > TOKEN_SECONDS_MAX) {
                    seconds.invalid("may not specify a duration larger than 2^32 seconds");
                }
            });
        }).updateRules((check, old) -> {
            Check spec = check.at("spec");
            spec.at("volumeLifecycleModes").unchanged(old.path("spec").path("volumeLifecycleModes"));
            // Upstream's error path misspells this field.
            spec.at("attachedRequired").on(spec.at("attachRequired").value())
                    .unchanged(old.path("spec").path("attachRequired"));
        }).onUpdate((driver, old) -> {
            // A new CSIDriver has no generation; each spec change increments it.
            if (!TreeComparison.same(driver.path("spec"), old.path("spec"))) {
                Defaults.object(driver, "metadata").put("generation",
                        old.path("metadata").path("generation").longValue(0) + 1);
            }
        }).warnsOfChange((driver, old) -> !features.isEnabled(Feature.CSI_SERVICE_ACCOUNT_TOKEN_SECRETS)
                || driver.path("spec").path("tokenRequests").isEmpty()
                || driver.path("spec").has("serviceAccountTokenInSecrets")
                || old != null && driver.path("spec").path("tokenRequests")
                        .equals(old.path("spec").path("tokenRequests"))
                                ? List.of()
                                : List.of(
                                        "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true"
                                                + " to prevent possible logging of tokens in volume attributes"));
    }

    public static Strategy csiNode(Features features) {
        return DeclaredStrategy.withStatus().statusKeepsMetadata().conditionalUpdates().rules(check -> {
            Check drivers = check.at("spec").at("drivers");
            drivers.items(driver -> {
                VolumeSourceValidation.driverName(driver.at("name").required());
                Check id = driver.at("nodeID").required();
                if (id.text().length() > NODE_ID_LIMIT) {
                    id.invalid("must be " + NODE_ID_LIMIT + " characters or less");
                }
                driver.at("allocatable").at("count").min(0);
                topologyKeys(driver);
            });
            drivers.unique("name", driver -> driver.path("name").stringValue(""));
        }).updateRules((check, old) -> {
            Check drivers = check.at("spec").at("drivers");
            drivers.items(driver -> old.path("spec").path("drivers").forEach(before -> {
                if (driver.at("name").is(before.path("name").stringValue(""))
                        && !(features.isEnabled(Feature.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT)
                                ? sameDriver(driver.value(), before)
                                : TreeComparison.same(driver.value(), before))) {
                    drivers.fresh().invalid("field is immutable");
                }
            }));
        });
    }

    private static void topologyKeys(Check driver) {
        Set<String> keys = new HashSet<>();
        driver.at("topologyKeys").items(key -> {
            // Upstream reports topology key errors at the path of the driver.
            Check at = driver.fresh().on(key.value());
            if (key.empty()) {
                at.fresh().add(FieldError.required(driver.path(), ""));
            }
            if (!keys.add(key.text())) {
                at.fresh().duplicate();
            }
            at.matches(Names::qualifiedName);
        });
    }

    /** Whether two CSINode driver entries are equal except for {@code allocatable}, the only mutable field. */
    private static boolean sameDriver(JsonNode one, JsonNode other) {
        ObjectNode first = one.deepCopy().asObject();
        ObjectNode second = other.deepCopy().asObject();
        first.remove("allocatable");
        second.remove("allocatable");
        return TreeComparison.same(first, second);
    }

    public static Strategy storageCapacity() {
        return DeclaredStrategy.plain().conditionalUpdates().rules(check -> {
            check.at("storageClassName").plain().matches(Names::dns1123Subdomain);
            check.at("capacity").quantity();
            LabelValidation.selector(check.at("nodeTopology"));
        }).updateRules((check, old) -> {
            check.at("storageClassName").fresh().unchanged(old.path("storageClassName"));
            check.at("nodeTopology").fresh().unchanged(old.path("nodeTopology"));
        }).warns(object -> DeprecatedNodeLabels.ofSelector("nodeTopology", object.path("nodeTopology")));
    }

    public static Strategy attachment() {
        return DeclaredStrategy.withStatus().statusKeepsMetadata().conditionalUpdates().rules(check -> {
            Check spec = check.at("spec");
            VolumeSourceValidation.driverName(spec.at("attacher").required());
            spec.at("nodeName").plain().matches(Names::dns1123Subdomain);
            Check source = spec.at("source");
            Check name = source.at("persistentVolumeName");
            Check inline = source.at("inlineVolumeSpec");
            String one = "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
            if (!name.present() && !inline.present()) {
                source.add(FieldError.required(source.path(), one));
            } else if (name.present() && inline.present()) {
                source.add(FieldError.forbidden(source.path(), one));
            } else if (inline.present()) {
                VolumeStrategies.inline(inline);
            } else if (name.empty()) {
                name.fresh().required("must specify non empty persistentVolumeName");
            }
            name.matches(Names::dns1123Subdomain);
        }).updateRules((check, old) -> check.at("spec").unchanged(old.path("spec")))
                .statusRules((check, old) -> {
                    for (String field : new String[]{"attachError", "detachError"}) {
                        Check error = check.at("status").at(field);
                        error.at("message").maxLength(ERROR_LIMIT_BYTES);
                        error.at("errorCode").min(0);
                    }
                });
    }

    public static Strategy attributesClass() {
        return DeclaredStrategy.plain().rules(check -> {
            provisioner(check.at("driverName"));
            parameters(check.at("parameters").required("must contain at least one key/value pair"));
        }).updateRules((check, old) -> {
            for (String field : new String[]{"driverName", "parameters"}) {
                if (!TreeComparison.same(check.at(field).value(), old.path(field))) {
                    check.at(field).forbidden("updates to " + field + " are forbidden.");
                }
            }
        });
    }
}
