package io.myriad.analysis;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

/**
 * What one client has cost the API servers over the last minute. The user is empty for the sum of all others.
 *
 * @param costliest the verb, resource and selector that took most of its CPU time; empty if that is not known
 */
public record ClientCost(String user, String userAgent, double requestsPerSecond, double bytesPerSecond,
        double scannedPerSecond, double rejectedPerSecond, long watches, double cpuCores, String costliest) {
    /** Sums the API servers' responses to {@code /actuator/clients}. Idle clients are left out; the busiest is first. */
    public static List<ClientCost> sum(List<JsonNode> reports) {
        return reports.stream()
                .flatMap(report -> Stream.concat(report.path("clients").valueStream(),
                        report.optional("others").stream()))
                .map(ClientCost::of)
                .collect(Collectors.toMap(cost -> List.of(cost.user, cost.userAgent), cost -> cost, ClientCost::plus))
                .values().stream()
                .filter(cost -> cost.requestsPerSecond > 0 || cost.bytesPerSecond > 0 || cost.watches > 0)
                .sorted(Comparator.comparingDouble(ClientCost::requestsPerSecond).reversed()
                        .thenComparing(ClientCost::user).thenComparing(ClientCost::userAgent))
                .toList();
    }

    private static ClientCost of(JsonNode usage) {
        return new ClientCost(usage.path("user").asString(""), usage.path("userAgent").asString(""),
                usage.path("requestsPerSecond").asDouble(0), usage.path("bytesPerSecond").asDouble(0),
                usage.path("scannedPerSecond").asDouble(0), usage.path("rejectedPerSecond").asDouble(0),
                usage.path("watches").asLong(0), usage.path("cpuCores").asDouble(0),
                Stream.of("verb", "resource", "selector").map(field -> usage.path("costliest").path(field).asString(""))
                        .collect(Collectors.joining(" ")).strip());
    }

    private ClientCost plus(ClientCost other) {
        return new ClientCost(user, userAgent, requestsPerSecond + other.requestsPerSecond,
                bytesPerSecond + other.bytesPerSecond, scannedPerSecond + other.scannedPerSecond,
                rejectedPerSecond + other.rejectedPerSecond, watches + other.watches, cpuCores + other.cpuCores,
                cpuCores >= other.cpuCores ? costliest : other.costliest);
    }
}
