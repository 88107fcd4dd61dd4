package io.myriad.hollow.command;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;

/** The environment variables with which a kubelet tells containers about Services. */
final class ServiceVariables {
    private ServiceVariables() {}

    /** Whether a variable could be one of them. */
    static boolean isPossible(String name) {
        return name.endsWith("_SERVICE_HOST") || name.contains("_PORT");
    }

    /** Returns the variables of a Service; none if it has no cluster IP. */
    static Map<String, String> of(JsonNode service) {
        Map<String, String> variables = new TreeMap<>();
        String address = service.path("spec").path("clusterIP").asString("");
        if (address.isEmpty() || address.equals("None")) {
            return variables;
        }
        String prefix = upper(service.path("metadata").path("name").asString(""));
        variables.put(prefix + "_SERVICE_HOST", address);
        for (JsonNode port : service.path("spec").path("ports")) {
            String number = Integer.toString(port.path("port").asInt(0));
            String protocol = port.path("protocol").asString("TCP").toLowerCase(Locale.ROOT);
            String url = protocol + "://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + number;
            variables.putIfAbsent(prefix + "_SERVICE_PORT", number);
            variables.putIfAbsent(prefix + "_PORT", url);
            if (!port.path("name").asString("").isEmpty()) {
                variables.put(prefix + "_SERVICE_PORT_" + upper(port.path("name").asString("")), number);
            }
            String link = prefix + "_PORT_" + number + "_" + upper(protocol);
            variables.putAll(
                    Map.of(link, url, link + "_PROTO", protocol, link + "_PORT", number, link + "_ADDR", address));
        }
        return variables;
    }

    private static String upper(String name) {
        return name.replace('-', '_').toUpperCase(Locale.ROOT);
    }
}
