package io.myriad.apiserver.kind.core.pod;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

/** Warnings for duplicate or ambiguous port definitions across the containers of a pod. */
final class PortWarnings {
    private record Port(String at, String number, String hostIp, long hostPort) {}

    private PortWarnings() {}

    /** @param containers the containers by their path */
    static List<String> of(Map<String, JsonNode> containers) {
        List<String> texts = new ArrayList<>();
        List<Port> seen = new ArrayList<>();
        Map<String, String> names = new HashMap<>();
        containers.forEach((container, fields) -> {
            int index = 0;
            for (JsonNode port : fields.path("ports")) {
                String at = container + ".ports[" + index++ + "]";
                Port now = new Port(at,
                        port.path("containerPort").asString("0") + "/" + port.path("protocol").stringValue("TCP"),
                        port.path("hostIP").stringValue(""), port.path("hostPort").longValue(0));
                if (!now.hostIp.isEmpty() && now.hostPort == 0) {
                    texts.add(at + ": hostIP set without hostPort: {Name:" + port.path("name").stringValue("")
                            + " HostPort:0 ContainerPort:" + port.path("containerPort").asString("0") + " Protocol:"
                            + port.path("protocol").stringValue("") + " HostIP:" + now.hostIp + "}");
                }
                seen.stream().filter(earlier -> earlier.number.equals(now.number))
                        .forEach(earlier -> compare(now, earlier, texts));
                seen.add(now);
                String name = port.path("name").stringValue("");
                String first = name.isEmpty() ? null : names.putIfAbsent(name, at);
                if (first != null) {
                    texts.add(at + ": duplicate port name \"" + name + "\" with " + first
                            + ", services and probes that select ports by name will use " + first);
                }
            }
        });
        return texts;
    }

    private static void compare(Port now, Port earlier, List<String> texts) {
        if (now.hostIp.equals(earlier.hostIp) && now.hostPort == earlier.hostPort) {
            texts.add(now.at + ": duplicate port definition with " + earlier.at);
        } else if (now.hostPort == 0 || earlier.hostPort == 0) {
            texts.add(now.at + ": overlapping port definition with " + earlier.at);
        } else if (now.hostPort == earlier.hostPort && now.hostIp.isEmpty() != earlier.hostIp.isEmpty()) {
            texts.add(now.at + ": dangerously ambiguous port definition with " + earlier.at);
        }
    }
}
