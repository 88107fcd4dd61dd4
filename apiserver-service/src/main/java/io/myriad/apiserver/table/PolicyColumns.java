package io.myriad.apiserver.table;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.tree.JsonNodes;

/** The columns of role bindings, admission configurations, priorities, certificates, API extensions and Leases. */
final class PolicyColumns {
    private PolicyColumns() {}

    static Columns<Row> roleBindings() {
        return Columns.named().text("Role", row -> row.text("roleRef", "kind") + "/" + row.text("roleRef", "name"))
                .age(Row::age).wide().text("Users", row -> subjects(row, "User"))
                .text("Groups", row -> subjects(row, "Group"))
                .text("ServiceAccounts", row -> subjects(row, "ServiceAccount"));
    }

    private static String subjects(Row row, String kind) {
        List<String> names = new ArrayList<>();
        for (ObjectView subject : row.at("subjects")) {
            if (subject.at("kind").text().equals(kind)) {
                String name = subject.at("name").text();
                names.add(
                        kind.equals("ServiceAccount") ? subject.at("namespace").text() + "/" + name : name);
            }
        }
        return String.join(", ", names);
    }

    static Columns<Row> webhooks() {
        return Columns.named().integer("Webhooks", row -> row.at("webhooks").size()).age(Row::age);
    }

    /** @param rules the spec field whose entries are counted: {@code validations} or {@code mutations} */
    static Columns<Row> admissionPolicies(String heading, String rules) {
        return Columns.named().integer(heading, row -> row.at("spec", rules).size())
                .text("ParamKind",
                        row -> row.has("spec", "paramKind")
                                ? row.text("spec", "paramKind", "apiVersion") + "/"
                                        + row.text("spec", "paramKind", "kind")
                                : Row.UNSET)
                .age(Row::age);
    }

    static Columns<Row> policyBindings() {
        return Columns.named().text("PolicyName", row -> row.text("spec", "policyName"))
                .text("ParamRef", PolicyColumns::parameter).age(Row::age);
    }

    private static String parameter(Row row) {
        String name = row.text("spec", "paramRef", "name");
        if (!name.isEmpty()) {
            return row.textOr("*", "spec", "paramRef", "namespace") + "/" + name;
        }
        return row.has("spec", "paramRef", "selector") ? row.selector("spec", "paramRef", "selector") : Row.UNSET;
    }

    static Columns<Row> priorityClasses() {
        return Columns.named().integer("Value", row -> row.integer("value"))
                .flag("Global-Default", row -> row.flag(false, "globalDefault")).age(Row::age)
                .text("PreemptionPolicy", row -> row.text("preemptionPolicy"));
    }

    static Columns<Row> runtimeClasses() {
        return Columns.named().text("Handler", row -> row.text("handler")).age(Row::age);
    }

    static Columns<Row> leases() {
        return Columns.named().text("Holder", row -> row.text("spec", "holderIdentity")).age(Row::age);
    }

    static Columns<Row> leaseCandidates() {
        return Columns.named().text("LeaseName", row -> row.text("spec", "leaseName"))
                .text("BinaryVersion", row -> row.text("spec", "binaryVersion"))
                .text("EmulationVersion", row -> row.text("spec", "emulationVersion")).age(Row::age);
    }

    static Columns<Row> flowSchemas() {
        return Columns.named().text("PriorityLevel", row -> row.text("spec", "priorityLevelConfiguration", "name"))
                .value("MatchingPrecedence", "string",
                        row -> JsonNodes.FACTORY.numberNode(row.integer("spec", "matchingPrecedence")))
                .text("DistinguisherMethod", row -> row.textOr(Row.NONE, "spec", "distinguisherMethod", "type"))
                .age(Row::age).text("MissingPL", row -> {
                    ObjectView dangling = row.condition("Dangling");
                    return dangling == null ? "?" : dangling.at("status").text();
                });
    }

    static Columns<Row> priorityLevels() {
        return Columns.named().text("Type", row -> row.text("spec", "type"))
                .value("NominalConcurrencyShares", "string",
                        row -> numberOrNone(row.at("spec", "limited"), "nominalConcurrencyShares"))
                .value("Queues", "string", row -> numberOrNone(queuing(row), "queues"))
                .value("HandSize", "string", row -> numberOrNone(queuing(row), "handSize"))
                .value("QueueLengthLimit", "string", row -> numberOrNone(queuing(row), "queueLengthLimit"))
                .age(Row::age);
    }

    private static ObjectView queuing(Row row) {
        return row.at("spec", "limited", "limitResponse", "queuing");
    }

    private static JsonNode numberOrNone(ObjectView object, String field) {
        return object.isPresent()
                ? JsonNodes.FACTORY.numberNode(object.at(field).integer())
                : JsonNodes.FACTORY.stringNode(Row.NONE);
    }

    static Columns<Row> signingRequests() {
        return Columns.named().age(Row::age).text("SignerName", row -> row.textOr(Row.NONE, "spec", "signerName"))
                .text("Requestor", row -> row.text("spec", "username"))
                .text("RequestedDuration",
                        row -> row.has("spec", "expirationSeconds")
                                ? Ages.format(Duration.ofSeconds(row.integer("spec", "expirationSeconds")))
                                : Row.NONE)
                .text("Condition", PolicyColumns::signingStatus);
    }

    private static String signingStatus(Row row) {
        StringBuilder status = new StringBuilder(row.condition("Denied") != null
                ? "Denied"
                : row.condition("Approved") != null ? "Approved" : "Pending");
        if (row.condition("Failed") != null) {
            status.append(",Failed");
        }
        if (!row.text("status", "certificate").isEmpty()) {
            status.append(",Issued");
        }
        return status.toString();
    }

    static Columns<Row> trustBundles() {
        return Columns.named().text("SignerName", row -> row.textOr(Row.NONE, "spec", "signerName"));
    }

    static Columns<Row> podCertificateRequests() {
        return Columns.named().text("PodName", row -> row.text("spec", "podName"))
                .text("ServiceAccountName", row -> row.text("spec", "serviceAccountName"))
                .text("NodeName", row -> row.text("spec", "nodeName"))
                .text("SignerName", row -> row.text("spec", "signerName")).text("State", PolicyColumns::requestState)
                .text("UnverifiedUserAnnotations", row -> row.labels("spec", "unverifiedUserAnnotations"));
    }

    private static String requestState(Row row) {
        String state = "Pending";
        for (ObjectView condition : row.at("status", "conditions")) {
            String type = condition.at("type").text();
            if (type.equals("Issued") || type.equals("Denied") || type.equals("Failed")) {
                state = type;
            }
        }
        return state;
    }

    static Columns<Row> customResourceDefinitions() {
        return Columns.named().text("Scope", row -> row.text("spec", "scope"))
                .text("Versions", PolicyColumns::servedVersions)
                .add("Created At", "date", "", "",
                        row -> JsonNodes.FACTORY.stringNode(row.text("metadata", "creationTimestamp")))
                .wide().text("Group", row -> row.text("spec", "group"))
                .text("Kind", row -> row.text("spec", "names", "kind"))
                .text("ShortNames", row -> row.join(ObjectView::text, "spec", "names", "shortNames"))
                .flag("Established", row -> row.isTrue("Established"));
    }

    private static String servedVersions(Row row) {
        TreeSet<String> versions = new TreeSet<>();
        for (ObjectView version : row.at("spec", "versions")) {
            if (version.at("served").flag(false)) {
                versions.add(version.at("name").text()
                        + (version.at("storage").flag(false) ? "(storage)" : ""));
            }
        }
        return String.join(",", versions);
    }

    static Columns<Row> apiServices() {
        return Columns.named()
                .text("Service",
                        row -> row.has("spec", "service")
                                ? row.text("spec", "service", "namespace") + "/" + row.text("spec", "service", "name")
                                : "Local")
                .text("Available", PolicyColumns::available).age(Row::age);
    }

    private static String available(Row row) {
        ObjectView condition = row.condition("Available");
        if (condition == null) {
            return "Unknown";
        }
        String status = condition.at("status").text();
        String reason = condition.at("reason").text();
        return status.equals("True") || reason.isEmpty() ? status : status + " (" + reason + ")";
    }

    static Columns<Row> storageMigrations() {
        return Columns.of(row -> row).text("Name", Row::name).text("Resource", row -> {
            String group = row.text("spec", "resource", "group");
            String resource = row.text("spec", "resource", "resource");
            return group.isEmpty() ? resource : resource + "." + group;
        }).text("Status", PolicyColumns::migrationStatus);
    }

    private static String migrationStatus(Row row) {
        String status = "Unknown";
        for (ObjectView condition : row.at("status", "conditions")) {
            String type = condition.at("type").text();
            if (condition.at("status").text().equals("True")
                    && (type.equals("Running") || type.equals("Failed") || type.equals("Succeeded"))) {
                status = type;
            }
        }
        return status;
    }
}
