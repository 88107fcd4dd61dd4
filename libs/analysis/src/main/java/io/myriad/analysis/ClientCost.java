package io.myriad.analysis;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What one client has cost the API servers over the last minute. The user is empty for the sum of all others. */
public record ClientCost(String user, String userAgent, double requestsPerSecond, double bytesPerSecond,
        double scannedPerSecond, double rejectedPerSecond, long watches) {
    /** Sums the API servers' responses to {@code /actuator/clients}. Idle clients are left out; the busiest is first. */
    public static List<ClientCost> sum(List<JsonNode> reports) {
        return reports.stream()
                .flatMap(report -> Stream.concat(report.path("clients").valueStream(),
                        report.optional("others").stream()))
                .map(client -> JsonMapper.shared().treeToValue(client, ClientCost.class))
                .collect(Collectors.toMap(cost -> List.of(cost.user, cost.userAgent), cost -> cost, ClientCost::plus))
                .values().stream()
                .filter(cost -> cost.requestsPerSecond > 0 || cost.bytesPerSecond > 0 || cost.watches > 0)
                .sorted(Comparator.comparingDouble(ClientCost::requestsPerSecond).reversed()
                        .thenComparing(ClientCost::user).thenComparing(ClientCost::userAgent))
                .toList();
    }

    private ClientCost plus(ClientCost other) {
        return new ClientCost(user, userAgent, requestsPerSecond + other.requestsPerSecond,
                bytesPerSecond + other.bytesPerSecond, scannedPerSecond + other.scannedPerSecond,
                rejectedPerSecond + other.rejectedPerSecond, watches + other.watches);
    }
}
