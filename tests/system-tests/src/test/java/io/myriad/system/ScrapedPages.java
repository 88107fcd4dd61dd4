package io.myriad.system;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.junit.jupiter.api.condition.OS;

import io.myriad.testing.ActuatorClient;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares {@code /actuator/prometheus} of running services with what the dashboards and rules select. */
final class ScrapedPages {
    /** What a store has only if it has other members. */
    static final Set<String> OF_PEERS = Set.of("etcd_network_peer_sent_bytes_total",
            "etcd_network_peer_received_bytes_total", "etcd_network_peer_sent_failures_total",
            "etcd_network_peer_round_trip_time_seconds_bucket", "myriad_store_follower_lag_entries");
    /** Prometheus' own series, and one that exists from the first failure on. */
    private static final Set<String> NOT_SERVED = Set.of("up", "etcd_request_errors_total");
    private static final String LINUX_ONLY = "process_resident_memory_bytes";
    /** What Prometheus asks for first. */
    private static final String OPEN_METRICS = "application/openmetrics-text;version=1.0.0";

    private ScrapedPages() {}

    /** The names of the samples on a management port. */
    static Set<String> names(ActuatorClient actuator) {
        HttpResponse<String> page = actuator.get("prometheus", OPEN_METRICS);
        assertThat(page.statusCode()).isEqualTo(200);
        return names(page.body());
    }

    /** The names of the samples in a page. */
    static Set<String> names(String page) {
        return page.lines().filter(line -> !line.startsWith("#")).map(line -> line.split("[{ ]", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the metrics that a dashboard or rule selects from a job and that no replica of it has, each as
     * {@code JOB METRIC}.
     *
     * @param ports the Actuators by service, such as {@code store-1}
     */
    static Set<String> missing(Map<String, ActuatorClient> ports, Set<String> excused) throws IOException {
        Map<String, Set<String>> served = new HashMap<>();
        for (Map.Entry<String, ActuatorClient> service : ports.entrySet()) {
            served.computeIfAbsent(job(service.getKey()), job -> new TreeSet<>()).addAll(names(service.getValue()));
        }
        List<Query> queries = new ArrayList<>(Dashboards.queries());
        queries.addAll(Rules.queries());
        return queries.stream().flatMap(query -> query.selectors().stream())
                .filter(selector -> !NOT_SERVED.contains(selector.metric()) && !excused.contains(selector.metric()))
                .filter(selector -> OS.LINUX.isCurrentOs() || !selector.metric().equals(LINUX_ONLY))
                .flatMap(selector -> selector.jobs().stream()
                        .filter(job -> !served.getOrDefault(job, Set.of()).contains(selector.metric()))
                        .map(job -> job + " " + selector.metric()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static String job(String service) {
        return service.replaceFirst("-\\d+$", "");
    }
}
