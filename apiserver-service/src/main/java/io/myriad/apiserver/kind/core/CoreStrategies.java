package io.myriad.apiserver.kind.core;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.codec.JsonSyntax;
import io.myriad.api.value.IpPrefix;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.AddressWarnings;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Certificates;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.NameRule;
import io.myriad.apiserver.kind.validation.ResourceValidation;
import io.myriad.apiserver.kind.validation.TreeComparison;

/** The strategies of the core kinds that have no class of their own. */
public final class CoreStrategies {
    private static final int DATA_SIZE_LIMIT_BYTES = 1 << 20;
    private static final List<String> TAINT_EFFECTS = List.of("NoExecute", "NoSchedule", "PreferNoSchedule");
    /** The required data keys by Secret type. */
    private static final Map<String, List<String>> SECRET_KEYS = Map.of("kubernetes.io/tls",
            List.of("tls.crt", "tls.key"), "kubernetes.io/dockerconfigjson", List.of(".dockerconfigjson"),
            "kubernetes.io/dockercfg", List.of(".dockercfg"), "kubernetes.io/ssh-auth", List.of("ssh-privatekey"));

    private static final int FEATURE_LIMIT = 253;
    /** The syntax of a name in a node's {@code declaredFeatures}. */
    private static final Pattern FEATURE = Pattern.compile("[A-Z][a-zA-Z0-9]*(/[a-zA-Z][a-zA-Z0-9]*)*");

    private CoreStrategies() {}

    public static Strategy configMap() {
        return DeclaredStrategy.plain().rules(check -> {
            // For ConfigMaps, upstream reports the size error with an empty path, which prints as "[]".
            data(check, "[]", "data", "binaryData");
            for (String key : check.at("binaryData").value().propertyNames()) {
                if (check.at("data").value().has(key)) {
                    check.at("data").key(key).invalidKey(key, "duplicate of key present in binaryData");
                }
            }
        }).updateRules((check, old) -> immutable(check, old, "data", "binaryData"));
    }

    public static Strategy secret() {
        return DeclaredStrategy.plain().defaults(secret -> {
            Defaults.text(secret, "type", "Opaque");
            if (secret.path("stringData") instanceof ObjectNode texts) {
                ObjectNode data = Defaults.object(secret, "data");
                texts.forEachEntry((key, value) -> data.put(key, Base64.getEncoder()
                        .encodeToString(value.stringValue("").getBytes(StandardCharsets.UTF_8))));
                secret.remove("stringData");
            }
        }).rules(check -> {
            data(check, "data", "data");
            String type = check.at("type").text();
            for (String key : SECRET_KEYS.getOrDefault(type, List.of())) {
                if (!check.at("data").key(key).present() || type.equals("kubernetes.io/ssh-auth")) {
                    check.at("data").key(key).required();
                }
            }
            if (type.equals("kubernetes.io/service-account-token")) {
                check.at("metadata").at("annotations").key("kubernetes.io/service-account.name").required();
            }
            if (type.equals("kubernetes.io/basic-auth") && !check.at("data").key("username").present()
                    && !check.at("data").key("password").present()) {
                check.at("data").key("username").required();
                check.at("data").key("password").required();
            }
        }).createRules(check -> registryCredentials(check, MissingNode.getInstance())).updateRules((check, old) -> {
            registryCredentials(check, old);
            check.at("type").unchanged(old.path("type"));
            immutable(check, old, "data");
        }).onUpdate((secret, old) -> {
            if (secret.path("type").stringValue("").isEmpty()) {
                Defaults.keep(secret, old, "type");
            }
        }).warns(secret -> secret.path("type").stringValue("").equals("kubernetes.io/tls")
                ? Certificates.pairProblems(secret.path("data"))
                : List.of()).selectable(Map.of("type", List.of("type")));
    }

    /** Requires that the data of a Docker config Secret is a JSON object. Unchanged data is not validated again. */
    private static void registryCredentials(Check secret, JsonNode old) {
        String type = secret.at("type").text();
        if (!type.equals("kubernetes.io/dockerconfigjson") && !type.equals("kubernetes.io/dockercfg")) {
            return;
        }
        String key = "." + type.substring(type.indexOf('/') + 1);
        Check value = secret.at("data").key(key);
        if (!value.present() || value.value().equals(old.path("data").path(key))) {
            return;
        }
        String json = Certificates.decoded(value.text());
        String problem = JsonSyntax.error(json.getBytes(StandardCharsets.ISO_8859_1));
        if (problem != null || !json.strip().startsWith("{") && !json.strip().equals("null")) {
            value.invalidKey("<secret contents redacted>", problem == null ? "must be a JSON object" : problem);
        }
    }

    /** @param fields the data fields; the last one has base64 values, whose decoded size counts */
    private static void data(Check check, String errorField, String... fields) {
        long[] size = {0};
        for (String field : fields) {
            boolean encoded = field.equals(fields[fields.length - 1]);
            check.at(field).entries((key, value) -> {
                Names.configMapKey(key).forEach(message -> value.invalidKey(key, message));
                size[0] += encoded ? decodedLength(value.text()) : Names.utf8Length(value.text());
            });
        }
        if (size[0] > DATA_SIZE_LIMIT_BYTES) {
            check.add(FieldError.tooLong(errorField, DATA_SIZE_LIMIT_BYTES));
        }
    }

    private static long decodedLength(String base64) {
        int padding = base64.endsWith("==") ? 2 : base64.endsWith("=") ? 1 : 0;
        return (base64.length() - padding) * 3L / 4;
    }

    private static void immutable(Check check, ObjectNode old, String... fields) {
        if (!old.path("immutable").booleanValue(false)) {
            return;
        }
        if (!check.at("immutable").isTrue()) {
            check.at("immutable").forbidden("field is immutable when `immutable` is set");
        }
        for (String field : fields) {
            if (!TreeComparison.same(check.at(field).value(), old.path(field))) {
                check.at(field).forbidden("field is immutable when `immutable` is set");
            }
        }
    }

    private static void labelWithName(ObjectNode namespace) {
        String name = namespace.path("metadata").path("name").stringValue("");
        if (!name.isEmpty()) {
            Defaults.object(Defaults.object(namespace, "metadata"), "labels").put("kubernetes.io/metadata.name", name);
        }
    }

    public static Strategy namespace() {
        return DeclaredStrategy.withStatus().named(NameRule.LABEL).defaults(namespace -> {
            labelWithName(namespace);
            Defaults.text(Defaults.object(namespace, "status"), "phase", "Active");
        }).onCreate(namespace -> {
            labelWithName(namespace); // A generated name is not yet known when defaults are set.
            namespace.putObject("status").put("phase", "Active");
            ArrayNode finalizers = Defaults.object(namespace, "spec").withArrayProperty("finalizers");
            boolean present = finalizers.valueStream().anyMatch(one -> one.stringValue("").equals("kubernetes"));
            if (!present) {
                finalizers.add("kubernetes");
            }
        }).onUpdate((namespace, old) -> Defaults.keep(namespace, old, "spec"))
                .rules(check -> check.at("spec").at("finalizers").items(finalizer -> {
                    List<String> problems = Names.qualifiedName(finalizer.text());
                    Check at = check.at("spec").at("finalizers");
                    problems.forEach(message -> at.fresh().invalidKey(finalizer.text(), message));
                    if (finalizer.text().indexOf('/') < 0 && !finalizer.is("kubernetes")) {
                        at.invalidKey(finalizer.text(),
                                "name is neither a standard finalizer name nor is it fully qualified");
                    }
                })).statusRules((check, old) -> {
                    boolean ending = check.at("metadata").at("deletionTimestamp").present();
                    Check phase = check.at("status").at("phase");
                    if (!phase.is(ending ? "Terminating" : "Active")) {
                        // Upstream's error path uses the Go field name.
                        check.at("status").at("Phase").on(phase.value())
                                .invalid(
                                        "may only be 'Active' without a deletionTimestamp, and 'Terminating' with one");
                    }
                }).selectable(Map.of("status.phase", List.of("status", "phase"))).notSelectableByNamespace();
    }

    public static Strategy node() {
        return DeclaredStrategy.plain().heartbeats().defaults(node -> {
            Defaults.amounts(node.path("status"), "capacity", "allocatable");
            ObjectNode spec = Defaults.object(node, "spec");
            String cidr = spec.path("podCIDR").stringValue("");
            if (!cidr.isEmpty() && spec.path("podCIDRs").isEmpty()) {
                spec.putArray("podCIDRs").add(cidr);
            } else if (cidr.isEmpty() && !spec.path("podCIDRs").isEmpty()) {
                spec.set("podCIDR", spec.path("podCIDRs").path(0));
            } else if (!cidr.isEmpty() && !spec.path("podCIDRs").path(0).stringValue("").equals(cidr)) {
                // podCIDR takes precedence over podCIDRs, for clients that only know the former.
                spec.putArray("podCIDRs").add(cidr);
            }
            if (node.path("status") instanceof ObjectNode status && status.path("allocatable").isEmpty()
                    && !status.path("capacity").isEmpty()) {
                status.set("allocatable", status.path("capacity").deepCopy());
            }
        }).onUpdate((node, old) -> Defaults.keep(node, old, "status")).rules(CoreStrategies::node)
                .statusRules((check, old) -> {
                    nodeStatus(check.at("status"));
                    check.at("status").at("addresses").unique("", address -> address.path("type").stringValue("") + "/"
                            + address.path("address").stringValue(""));
                }).updateRules((check, old) -> {
                    Check spec = check.at("spec");
                    JsonNode before = old.path("spec");
                    if (!before.path("providerID").stringValue("").isEmpty()) {
                        spec.at("providerID").unchanged(before.path("providerID"), "field cannot be changed once set");
                    }
                    if (!before.path("podCIDRs").isEmpty()
                            && !spec.at("podCIDRs").value().equals(before.path("podCIDRs"))) {
                        spec.at("podCIDRs").fresh()
                                .forbidden("node updates may not change podCIDR except from \"\" to valid");
                    }
                    if (!TreeComparison.same(spec.at("externalID").value(), before.path("externalID"))) {
                        spec.at("externalID").forbidden("may not be updated");
                    }
                }).warns(node -> {
                    List<String> texts = new ArrayList<>(
                            AddressWarnings.ofRanges("spec.podCIDRs", node.path("spec").path("podCIDRs")));
                    if (!node.path("spec").path("externalID").stringValue("").isEmpty()) {
                        texts.add("spec.externalID: this field is deprecated, and is unused by Kubernetes");
                    }
                    return texts;
                })
                .selectable(Map.of("spec.unschedulable", List.of("spec", "unschedulable"))).notSelectableByNamespace();
    }

    private static void node(Check check) {
        // Upstream reports taint errors under metadata.
        Check taints = check.at("metadata").at("taints").on(check.at("spec").at("taints").value());
        taints.items(taint -> {
            taint.at("key").plain().matches(Names::qualifiedName);
            taint.at("value").joined(Names::labelValue, ";");
            taint.at("effect").required().oneOf(TAINT_EFFECTS);
        });
        taints.unique("", taint -> taint.path("key").stringValue("") + ":" + taint.path("effect").stringValue(""));
        Check cidrs = check.at("spec").at("podCIDRs");
        cidrs.items(cidr -> Addresses.subnet(cidr, List.of()));
        List<IpPrefix> ranges = Addresses.of(cidrs.value()).stream().map(IpPrefix::tryParseLegacy)
                .filter(Objects::nonNull).toList();
        boolean unknownFamily = cidrs.size() > 1 && ranges.size() < cidrs.size();
        if (unknownFamily) {
            cidrs.fresh().add(FieldError.internal(cidrs.path(), "invalid PodCIDRs. failed to check with dual stack"));
        }
        boolean sameFamily = ranges.size() == 2
                && ranges.getFirst().network().isIpv4() == ranges.getLast().network().isIpv4();
        if (cidrs.size() > 2 || sameFamily || unknownFamily) {
            cidrs.fresh().invalid("may specify no more than one CIDR for each IP family");
        }
        nodeStatus(check.at("status"));
    }

    private static void nodeStatus(Check status) {
        for (String amounts : new String[]{"capacity", "allocatable"}) {
            // Upstream's error path has the resource name as a field, not as a map key.
            status.at(amounts).value().propertyNames()
                    .forEach(name -> ResourceValidation.amount(status.at(amounts).at(name), name));
        }
        Check features = status.at("declaredFeatures");
        for (int i = 0; i < features.size(); i++) {
            String feature = features.item(i).text();
            if (feature.length() > FEATURE_LIMIT) {
                features.item(i).invalid("must be no more than " + FEATURE_LIMIT + " characters");
            } else if (!FEATURE.matcher(feature).matches()) {
                features.item(i).invalid("must start with an UpperCamelCase segment, with subsequent segments separated"
                        + " by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric"
                        + " characters and slashes");
            }
            int order = i == 0 ? -1 : features.item(i - 1).text().compareTo(feature);
            if (order == 0) {
                features.item(i).fresh().duplicate();
            } else if (order > 0) {
                features.item(i).fresh().invalid("list must be sorted alphabetically");
            }
        }
    }

    public static Strategy serviceAccount() {
        return DeclaredStrategy.plain().onCreate(CoreStrategies::namesOnly)
                .onUpdate((account, old) -> namesOnly(account));
    }

    /** Clears everything but the name from a service account's secret references. */
    private static void namesOnly(ObjectNode account) {
        for (JsonNode secret : account.path("secrets")) {
            ((ObjectNode) secret).retain("name");
        }
    }

    public static Strategy endpoints() {
        return DeclaredStrategy.plain().createsOnUpdate().defaults(endpoints -> {
            for (JsonNode subset : endpoints.path("subsets")) {
                for (JsonNode port : subset.path("ports")) {
                    if (port instanceof ObjectNode object) {
                        Defaults.text(object, "protocol", "TCP");
                    }
                }
            }
        }).rules(check -> {
            // Ratcheting: unchanged subsets are not validated again.
            Check subsets = check.at("subsets");
            if (!subsets.value().equals(subsets.old())) {
                subsets.items(CoreStrategies::subset);
            }
        }).warns(endpoints -> {
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < endpoints.path("subsets").size(); i++) {
                for (String list : new String[]{"addresses", "notReadyAddresses"}) {
                    texts.addAll(AddressWarnings.ofAddresses("subsets[" + i + "]." + list,
                            endpoints.path("subsets").path(i).path(list)));
                }
            }
            return texts;
        });
    }

    private static void subset(Check subset) {
        if (subset.at("addresses").empty() && subset.at("notReadyAddresses").empty()) {
            subset.add(FieldError.required(subset.path(), "must specify `addresses` or `notReadyAddresses`"));
        }
        for (String list : new String[]{"addresses", "notReadyAddresses"}) {
            subset.at(list).items(address -> {
                // Upstream reports both errors for a text that is not an address.
                Addresses.address(address.at("ip"), List.of());
                Addresses.endpoint(address.at("ip"));
                address.at("hostname").named(Names::dns1123Label);
                address.at("nodeName").matches(Names::dns1123Subdomain);
            });
        }
        Check ports = subset.at("ports");
        ports.items(port -> {
            if (ports.size() > 1) {
                port.at("name").required();
            }
            port.at("name").named(Names::dns1123Label);
            Names.portNumber(port.at("port").number()).forEach(message -> port.at("port").invalid(message));
            port.at("protocol").required().oneOf("SCTP", "TCP", "UDP");
            port.at("appProtocol").matches(Names::qualifiedName);
        });
    }
}
