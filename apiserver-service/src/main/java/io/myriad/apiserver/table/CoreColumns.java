package io.myriad.apiserver.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.tree.JsonNodes;

/** The columns of nodes, namespaces, configuration, events and quotas. */
final class CoreColumns {
    private static final String ROLE_LABEL_PREFIX = "node-role.kubernetes.io/";
    private static final String ROLE_LABEL = "kubernetes.io/role";

    private CoreColumns() {}

    static Columns<Row> nodes(boolean withArchitecture) {
        return Columns.named().text("Status", CoreColumns::nodeStatus).text("Roles", CoreColumns::nodeRoles)
                .age(Row::age).text("Version", row -> row.text("status", "nodeInfo", "kubeletVersion")).wide()
                .text("Internal-IP", row -> nodeAddress(row, "InternalIP"))
                .text("External-IP", row -> nodeAddress(row, "ExternalIP"))
                .text("OS-Image", row -> row.textOr(Ages.UNKNOWN, "status", "nodeInfo", "osImage"))
                .text("Kernel-Version", row -> kernelVersion(row, withArchitecture)).text("Container-Runtime",
                        row -> row.textOr(Ages.UNKNOWN, "status", "nodeInfo", "containerRuntimeVersion"));
    }

    private static String nodeStatus(Row row) {
        ObjectView ready = row.condition("Ready");
        String status = ready == null
                ? "Unknown"
                : ready.at("status").text().equals("True") ? "Ready" : "NotReady";
        return row.flag(false, "spec", "unschedulable") ? status + ",SchedulingDisabled" : status;
    }

    private static String nodeRoles(Row row) {
        TreeSet<String> roles = new TreeSet<>();
        row.at("metadata", "labels").entries((key, value) -> {
            String role = key.startsWith(ROLE_LABEL_PREFIX)
                    ? key.substring(ROLE_LABEL_PREFIX.length())
                    : key.equals(ROLE_LABEL) ? value.text() : "";
            if (!role.isEmpty()) {
                roles.add(role);
            }
        });
        return roles.isEmpty() ? Row.NONE : String.join(",", roles);
    }

    private static String nodeAddress(Row row, String type) {
        for (ObjectView address : row.at("status", "addresses")) {
            if (address.at("type").text().equals(type)) {
                return address.at("address").text();
            }
        }
        return Row.NONE;
    }

    private static String kernelVersion(Row row, boolean withArchitecture) {
        String version = row.textOr(Ages.UNKNOWN, "status", "nodeInfo", "kernelVersion");
        String architecture = row.text("status", "nodeInfo", "architecture");
        return !withArchitecture || architecture.isEmpty() ? version : version + " (" + architecture + ")";
    }

    static Columns<Row> namespaces() {
        return Columns.named().text("Status", row -> row.text("status", "phase")).age(Row::age);
    }

    static Columns<Row> configMaps() {
        return Columns.named()
                .value("Data", "string",
                        row -> JsonNodes.FACTORY.numberNode((long) row.at("data").size()
                                + row.at("binaryData").size()))
                .age(Row::age);
    }

    static Columns<Row> secrets() {
        return Columns.named().text("Type", row -> row.text("type"))
                .value("Data", "string", row -> JsonNodes.FACTORY.numberNode((long) row.at("data").size()))
                .age(Row::age);
    }

    static Columns<Row> accountsWithSecrets() {
        return Columns.named().value("Secrets", "string", row -> JsonNodes.FACTORY.numberNode(row.at("secrets").size()))
                .age(Row::age);
    }

    static Columns<Row> nameAndAge() {
        return Columns.named().age(Row::age);
    }

    static Columns<Row> resourceQuotas() {
        return Columns.named().text("Request", row -> quotas(row, false)).text("Limit", row -> quotas(row, true))
                .age(Row::age);
    }

    private static String quotas(Row row, boolean limits) {
        List<String> texts = new ArrayList<>();
        Map<String, String> hard = new TreeMap<>();
        row.at("status", "hard").entries((resource, quantity) -> hard.put(resource, quantity.text()));
        hard.forEach((resource, quantity) -> {
            if (resource.startsWith("limits.") == limits) {
                texts.add(resource + ": " + row.textOr("0", "status", "used", resource) + "/" + quantity);
            }
        });
        return String.join(", ", texts);
    }

    static Columns<Row> componentStatuses() {
        return Columns.named().text("Status", CoreColumns::componentStatus)
                .text("Message", row -> componentDetail(row, "message"))
                .text("Error", row -> componentDetail(row, "error"));
    }

    private static String componentStatus(Row row) {
        ObjectView healthy = Row.condition(row.at("conditions"), "Healthy");
        return healthy == null
                ? "Unknown"
                : healthy.at("status").text().equals("True") ? "Healthy" : "Unhealthy";
    }

    private static String componentDetail(Row row, String field) {
        ObjectView healthy = Row.condition(row.at("conditions"), "Healthy");
        return healthy == null ? "" : healthy.at(field).text();
    }

    /** Returns the columns of Events in both API groups, which use different names for the same fields. */
    static Columns<Row> events() {
        return Columns.of(row -> row).text("Last Seen", CoreColumns::lastSeen).text("Type", row -> row.text("type"))
                .text("Reason", row -> row.text("reason")).text("Object", CoreColumns::eventObject).wide()
                .text("Subobject", row -> about(row).at("fieldPath").text())
                .text("Source", CoreColumns::eventSource).narrow()
                .text("Message", row -> row.textOr(row.text("note"), "message").strip()).wide()
                .text("First Seen", CoreColumns::firstSeen)
                .value("Count", "string", row -> JsonNodes.FACTORY.numberNode(eventCount(row)))
                .name(Row::name);
    }

    private static ObjectView about(Row row) {
        return row.has("involvedObject") ? row.at("involvedObject") : row.at("regarding");
    }

    private static String eventObject(Row row) {
        String kind = about(row).at("kind").text().toLowerCase(Locale.ROOT);
        String name = about(row).at("name").text();
        return name.isEmpty() ? kind : kind + "/" + name;
    }

    private static String firstSeen(Row row) {
        String first = row.textOr(row.text("deprecatedFirstTimestamp"), "firstTimestamp");
        return Ages.since(first.isEmpty() ? row.text("eventTime") : first, row.now());
    }

    private static String lastSeen(Row row) {
        if (row.has("series")) {
            return row.since("series", "lastObservedTime");
        }
        String last = row.textOr(row.text("deprecatedLastTimestamp"), "lastTimestamp");
        return last.isEmpty() ? firstSeen(row) : Ages.since(last, row.now());
    }

    private static long eventCount(Row row) {
        if (row.has("series")) {
            return row.integer("series", "count");
        }
        long count = row.has("count") ? row.integer("count") : row.integer("deprecatedCount");
        return count == 0 ? 1 : count;
    }

    private static String eventSource(Row row) {
        ObjectView source = row.has("source") ? row.at("source") : row.at("deprecatedSource");
        String component = first(source.at("component").text(),
                row.textOr(row.text("reportingController"), "reportingComponent"));
        String instance = first(source.at("host").text(), row.text("reportingInstance"));
        return instance.isEmpty() ? component : component + ", " + instance;
    }

    private static String first(String text, String defaultValue) {
        return text.isEmpty() ? defaultValue : text;
    }
}
