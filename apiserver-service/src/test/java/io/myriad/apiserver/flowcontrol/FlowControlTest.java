package io.myriad.apiserver.flowcontrol;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer.Attributes;
import io.myriad.apiserver.bootstrap.BootstrapTable;
import io.myriad.apiserver.flowcontrol.Flow.Seats;

import static org.assertj.core.api.Assertions.assertThat;

class FlowControlTest {
    private long now;
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    /** Gauges refer to their objects weakly, and read NaN once these have been collected. */
    private final List<FlowControl> reachable = new ArrayList<>();

    private FlowControl control(int seats, FlowConfiguration configuration) {
        FlowControl control = new FlowControl(seats, configuration, () -> now, new Random(1), meters);
        reachable.add(control);
        return control;
    }

    private static Attributes request(String user, String groups, String verb, String namespace, String what) {
        User sender = new User(user, "", List.of(groups.split(" ")), Map.of());
        if (what.startsWith("/")) {
            return new Attributes(sender, verb, "", "", "", "", "", "", what, "");
        }
        String[] parts = what.split("/", -1);
        return new Attributes(sender, verb, namespace == null ? "" : namespace, parts[0].equals("core") ? "" : parts[0],
                "v1", parts[1],
                parts.length > 2 ? parts[2] : "", "", "", "");
    }

    private static Attributes read(String user) {
        return request(user, "system:authenticated", "list", "default", "core/pods");
    }

    private double gauge(String name, String level) {
        return meters.get("apiserver_flowcontrol_" + name).tag("priority_level", level).gauge().value();
    }

    /** As the real server v1.37.2 tells in its response headers. */
    @ParameterizedTest(name = "{0} {1}: {2} {3} {4}")
    @CsvSource(delimiter = '|', value = {
            "admin|system:masters system:authenticated|list||core/pods|exempt|exempt",
            "system:anonymous|system:unauthenticated|get||/healthz|probes|exempt",
            "system:anonymous|system:unauthenticated|get||/livez/ping|probes|exempt",
            "system:anonymous|system:unauthenticated|get||/livezz|global-default|global-default",
            "system:anonymous|system:unauthenticated|post||/livez|global-default|global-default",
            "jane|system:authenticated|get||/version|global-default|global-default",
            "jane|system:authenticated|list|default|core/pods|global-default|global-default",
            "system:node:n1|system:nodes system:authenticated|update|kube-node-lease|coordination.k8s.io/leases|system-node-high|node-high",
            "system:node:n1|system:nodes system:authenticated|patch||core/nodes/status|system-node-high|node-high",
            "system:node:n1|system:nodes system:authenticated|list|default|core/pods|system-nodes|system",
            "system:kube-scheduler|system:authenticated|update|kube-system|coordination.k8s.io/leases|system-leader-election|leader-election",
            "system:kube-scheduler|system:authenticated|list|kube-system|coordination.k8s.io/leases|kube-scheduler|workload-high",
            "system:kube-controller-manager|system:authenticated|create|default|core/pods|kube-controller-manager|workload-high",
            "system:serviceaccount:kube-system:a|system:serviceaccounts system:authenticated|get|x|coordination.k8s.io/leases|system-leader-election|leader-election",
            "system:serviceaccount:kube-system:a|system:serviceaccounts system:authenticated|get|x|core/pods|kube-system-service-accounts|workload-high",
            "system:serviceaccount:kube-system2:a|system:serviceaccounts system:authenticated|get|x|core/pods|service-accounts|workload-low"})
    void requestsAreClassifiedAsUpstream(String user, String groups, String verb, String namespace, String what,
            String schema, String level) {
        Flow flow = control(600, FlowConfiguration.ofNewCluster())
                .classify(request(user, groups, verb, namespace, what));

        assertThat(flow.schema().name()).isEqualTo(schema);
        assertThat(flow.level().configuration().name()).isEqualTo(level);
    }

    /** As the metrics of the real server v1.37.2 have it while it has nothing to do. */
    @ParameterizedTest
    @CsvSource({"catch-all,13,13,613,30", "exempt,0,0,600,0", "global-default,49,24,649,56",
            "leader-election,25,25,625,58", "node-high,98,73,698,170", "system,74,50,674,117",
            "workload-high,98,49,698,114", "workload-low,245,24,845,56"})
    void seatsAreDividedByShares(String level, int nominal, int least, int most, int current) {
        control(600, FlowConfiguration.ofNewCluster());

        assertThat(gauge("nominal_limit_seats", level)).isEqualTo(nominal);
        assertThat(gauge("lower_limit_seats", level)).isEqualTo(least);
        assertThat(gauge("upper_limit_seats", level)).isEqualTo(most);
        assertThat(gauge("current_limit_seats", level)).isEqualTo(current);
    }

    private static List<Seats> takeAll(FlowControl control, Attributes request) {
        Flow flow = control.classify(request);
        List<Seats> taken = new ArrayList<>();
        Seats next = flow.acquire(request, 1);
        while (next != null && next.await(Duration.ZERO)) {
            taken.add(next);
            next = flow.acquire(request, 1);
        }
        return taken;
    }

    private void pass(FlowControl control, int periods) {
        for (int i = 0; i < periods; i++) {
            now += TimeUnit.SECONDS.toNanos(10);
            control.divideSeats();
        }
    }

    @Test
    void levelsLendSeatsAndGetThemBack() {
        FlowControl control = control(600, FlowConfiguration.ofNewCluster());
        Attributes jane = read("jane");
        List<Seats> janes = takeAll(control, jane);
        int alone = janes.size();

        pass(control, 1);
        janes.addAll(takeAll(control, jane));
        pass(control, 1);
        janes.addAll(takeAll(control, jane));

        assertThat(janes.size()).isGreaterThan(2 * alone);
        Attributes account = request("system:serviceaccount:a:b", "system:serviceaccounts system:authenticated", "get",
                "a", "core/pods");
        assertThat(takeAll(control, account)).isNotEmpty();
        for (int i = 0; i < 20; i++) {
            pass(control, 1);
            takeAll(control, account);
        }
        assertThat(gauge("current_limit_seats", "workload-low")).isGreaterThan(150);
        assertThat(Stream.of("catch-all", "global-default", "leader-election", "node-high", "system", "workload-high",
                "workload-low").mapToDouble(level -> gauge("current_limit_seats", level)).sum()).isBetween(595.0,
                        610.0);
    }

    @Test
    void whatIsRejectedAndServedIsCounted() {
        FlowControl control = control(1, FlowConfiguration.plain(1, 1));
        Attributes jane = read("jane");
        List<Seats> taken = takeAll(control, jane);
        assertThat(taken).hasSize(1);
        var rejected = meters.get("apiserver_flowcontrol_rejected_requests_total")
                .tags("flow_schema", "readOnly", "reason", "concurrency-limit").counter();
        assertThat(rejected.count()).isOne();
        var executing = meters.get("apiserver_flowcontrol_current_executing_requests").tag("flow_schema", "readOnly")
                .gauge();
        assertThat(executing.value()).isOne();

        taken.getFirst().close();
        taken.getFirst().close();

        assertThat(executing.value()).isZero();
        assertThat(takeAll(control, jane)).hasSize(1);
    }

    @Test
    void plainLimitsAreThoseOfTheFlags() {
        FlowControl control = control(7, FlowConfiguration.plain(4, 3));
        assertThat(takeAll(control, read("jane"))).hasSize(4);
        assertThat(takeAll(control, request("jane", "system:authenticated", "create", "a", "core/pods"))).hasSize(3);
        Attributes master = request("admin", "system:masters", "list", "a", "core/pods");
        assertThat(control.classify(master).acquire(master, 1)).isNotNull();
    }

    private static ObjectNode level(String name) {
        return BootstrapTable.object("prioritylevelconfigurations", name);
    }

    private static ObjectNode schema(String name, int precedence, String level) {
        return (ObjectNode) JsonMapper.shared().readTree(
                """
                        {"metadata":{"name":"%s","uid":"u-%s"},"spec":{"matchingPrecedence":%d,
                        "priorityLevelConfiguration":{"name":"%s"},"rules":[{"subjects":[{"kind":"User","user":{"name":"jane"}}],
                        "resourceRules":[{"verbs":["*"],"apiGroups":["*"],"resources":["*"],"namespaces":["*"]}]}]}}"""
                        .formatted(name, name, precedence, level));
    }

    @Test
    void theFirstSchemaWithALevelCounts() {
        List<ObjectNode> levels = List.of(level("system"), level("workload-low"));
        FlowControl control = control(600, FlowConfiguration.of(List.of(schema("b", 5, "system"),
                schema("a", 5, "workload-low"), schema("lost", 1, "nowhere"), schema("late", 6, "system")), levels));

        assertThat(control.classify(read("jane")).schema().uid()).isEqualTo("u-a");
        assertThat(control.classify(read("joe")).schema().name()).isEqualTo("catch-all");
    }

    @Test
    void requestsSurviveTheirLevel() {
        List<ObjectNode> levels = List.of(level("system"), level("workload-low"));
        FlowControl control = control(600, FlowConfiguration.of(List.of(schema("a", 5, "system")), levels));
        List<Seats> taken = takeAll(control, read("jane"));

        control.configure(FlowConfiguration.of(List.of(), List.of()));
        taken.forEach(Seats::close);

        assertThat(control.classify(read("jane")).schema().name()).isEqualTo("catch-all");
        assertThat(meters.find("apiserver_flowcontrol_current_limit_seats").tag("priority_level", "system").gauge())
                .isNull();
        assertThat(takeAll(control, read("jane"))).hasSize(600);
    }
}
