package io.myriad.apiserver.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

import io.myriad.api.codec.ObjectView;

/** The columns of services, their endpoints, ingresses and addresses. */
final class NetworkColumns {
    private static final int SHOWN_ENDPOINTS = 3;
    private static final int SHOWN_HOSTS = 3;

    private NetworkColumns() {}

    static Columns<Row> services() {
        return Columns.named().text("Type", row -> row.text("spec", "type"))
                .text("Cluster-IP", NetworkColumns::clusterAddress)
                .text("External-IP", NetworkColumns::externalAddress).text("Port(s)", NetworkColumns::servicePorts)
                .age(Row::age).wide().text("Selector", row -> row.labels("spec", "selector"));
    }

    private static String clusterAddress(Row row) {
        ObjectView addresses = row.at("spec", "clusterIPs");
        return addresses.isEmpty() ? Row.NONE : addresses.first().text();
    }

    private static String externalAddress(Row row) {
        List<String> external = new ArrayList<>();
        row.at("spec", "externalIPs").forEach(address -> external.add(address.text()));
        return switch (row.text("spec", "type")) {
            case "ClusterIP", "NodePort" -> external.isEmpty() ? Row.NONE : String.join(",", external);
            case "LoadBalancer" -> {
                List<String> all = new ArrayList<>(loadBalancerAddresses(row));
                all.addAll(external);
                yield all.isEmpty() ? "<pending>" : String.join(",", all);
            }
            case "ExternalName" -> row.text("spec", "externalName");
            default -> Ages.UNKNOWN;
        };
    }

    private static TreeSet<String> loadBalancerAddresses(Row row) {
        TreeSet<String> addresses = new TreeSet<>();
        for (ObjectView ingress : row.at("status", "loadBalancer", "ingress")) {
            String address = ingress.at("ip").text();
            String host = ingress.at("hostname").text();
            if (!address.isEmpty() || !host.isEmpty()) {
                addresses.add(address.isEmpty() ? host : address);
            }
        }
        return addresses;
    }

    private static String servicePorts(Row row) {
        String ports = row.join(port -> {
            long nodePort = port.at("nodePort").integer();
            return port.at("port").integer() + (nodePort > 0 ? ":" + nodePort : "") + "/"
                    + port.at("protocol").text();
        }, "spec", "ports");
        return ports.isEmpty() ? Row.NONE : ports;
    }

    static Columns<Row> endpoints() {
        return Columns.named().text("Endpoints", NetworkColumns::endpointAddresses).age(Row::age);
    }

    private static String endpointAddresses(Row row) {
        if (row.at("subsets").isEmpty()) {
            return Row.NONE;
        }
        List<String> addresses = new ArrayList<>();
        for (ObjectView subset : row.at("subsets")) {
            if (subset.at("ports").isEmpty()) {
                subset.at("addresses").forEach(address -> addresses.add(address.at("ip").text()));
            }
            for (ObjectView port : subset.at("ports")) {
                for (ObjectView address : subset.at("addresses")) {
                    addresses.add(hostAndPort(address.at("ip").text(), port.at("port").integer()));
                }
            }
        }
        return Row.abbreviate(addresses, SHOWN_ENDPOINTS);
    }

    private static String hostAndPort(String host, long port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    static Columns<Row> endpointSlices() {
        return Columns.named().text("AddressType", row -> row.text("addressType"))
                .text("Ports", NetworkColumns::slicePorts).text("Endpoints", NetworkColumns::sliceAddresses)
                .age(Row::age);
    }

    private static String slicePorts(Row row) {
        List<String> ports = new ArrayList<>();
        for (ObjectView port : row.at("ports")) {
            String number = port.at("port").text();
            String name = port.at("name").text();
            ports.add(!number.isEmpty() ? number : port.at("name").isPresent() ? name : "*");
        }
        return orUnset(Row.abbreviate(ports, SHOWN_ENDPOINTS));
    }

    private static String sliceAddresses(Row row) {
        List<String> addresses = new ArrayList<>();
        for (ObjectView endpoint : row.at("endpoints")) {
            endpoint.at("addresses").forEach(address -> addresses.add(address.text()));
        }
        return orUnset(Row.abbreviate(addresses, SHOWN_ENDPOINTS));
    }

    private static String orUnset(String text) {
        return text.isEmpty() ? Row.UNSET : text;
    }

    static Columns<Row> ingresses() {
        return Columns.named().text("Class", row -> row.textOr(Row.NONE, "spec", "ingressClassName"))
                .text("Hosts", NetworkColumns::hosts)
                .text("Address", row -> String.join(",", loadBalancerAddresses(row)))
                .text("Ports", row -> row.at("spec", "tls").isEmpty() ? "80" : "80, 443").age(Row::age);
    }

    /** Formats the first hosts of an Ingress. The count of remaining rules includes those without a host. */
    private static String hosts(Row row) {
        List<String> hosts = new ArrayList<>();
        ObjectView rules = row.at("spec", "rules");
        boolean more = false;
        for (ObjectView rule : rules) {
            more |= hosts.size() == SHOWN_HOSTS;
            String host = rule.at("host").text();
            if (!more && !host.isEmpty()) {
                hosts.add(host);
            }
        }
        if (hosts.isEmpty()) {
            return "*";
        }
        String text = String.join(",", hosts);
        return more ? text + " + " + (rules.size() - SHOWN_HOSTS) + " more..." : text;
    }

    static Columns<Row> ingressClasses(boolean marksDefaults) {
        return Columns.of(row -> row)
                .name(row -> marksDefaults
                        && row.text("metadata", "annotations", "ingressclass.kubernetes.io/is-default-class")
                                .equals("true") ? row.name() + " (default)" : row.name())
                .text("Controller", row -> row.text("spec", "controller"))
                .text("Parameters", NetworkColumns::classParameters).age(Row::age);
    }

    private static String classParameters(Row row) {
        if (!row.has("spec", "parameters")) {
            return Row.NONE;
        }
        String group = row.text("spec", "parameters", "apiGroup");
        return row.text("spec", "parameters", "kind") + (group.isEmpty() ? "" : "." + group) + "/"
                + row.text("spec", "parameters", "name");
    }

    static Columns<Row> networkPolicies() {
        return Columns.named()
                .text("Pod-Selector", row -> row.has("spec", "podSelector")
                        ? row.selector("spec", "podSelector")
                        : Row.NONE)
                .age(Row::age);
    }

    static Columns<Row> serviceCidrs() {
        return Columns.named().text("CIDRs", row -> row.join(ObjectView::text, "spec", "cidrs")).age(Row::age);
    }

    static Columns<Row> ipAddresses() {
        return Columns.named().text("ParentRef", NetworkColumns::parent).cellWithoutColumn(Row::age);
    }

    private static String parent(Row row) {
        if (!row.has("spec", "parentRef")) {
            return Row.NONE;
        }
        String group = row.text("spec", "parentRef", "group");
        String resource = row.text("spec", "parentRef", "resource");
        String namespace = row.text("spec", "parentRef", "namespace");
        return (group.isEmpty() ? resource : resource + "." + group).toLowerCase(Locale.ROOT)
                + (namespace.isEmpty() ? "" : "/" + namespace) + "/" + row.text("spec", "parentRef", "name");
    }
}
