package io.myriad.apiserver.http.overload;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.flowcontrol.Flow;
import io.myriad.apiserver.flowcontrol.FlowConfiguration;
import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.http.call.ClientAccount;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.transport.HttpListener;
import io.myriad.apiserver.http.transport.InProcessTransport;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.share.Scheduler;
import io.myriad.apiserver.share.Shares;
import io.myriad.apiserver.share.Urgency;
import io.myriad.apiserver.storage.ObjectStorage.Estimate;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Requests to a server that serves lists only as far as it is told to. */
@Timeout(60)
class RequestLimitsTest {
    private static final String LIST = "/api/v1/pods";
    private static final String ONE = "/api/v1/namespaces/a/pods/one";
    private static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/n1";
    private static final int MANY_OBJECTS = 10_000;

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final FlowControl control = new FlowControl(600, FlowConfiguration.ofNewCluster(), System::nanoTime,
            new Random(1), meters);
    private final Shares shares = new Shares(System::nanoTime);
    private final OverloadGuard overload = new OverloadGuard(shares);
    private final Scheduler scheduler = new Scheduler(1, () -> false);
    private final WriteOrder order = new WriteOrder(List.of("node-high"), List.of());
    private final RequestScheduling limits = new RequestScheduling(control, shares, scheduler, order,
            new WriteGate(order, 1, () -> 0, WriteGate.MAX_WAIT, meters),
            new RequestLimits(new BodyBudget(100_000), Duration.ofMinutes(5)),
            RequestLimitsTest::estimate);
    private final BlockingQueue<Urgency> urgencies = new LinkedBlockingQueue<>();
    private final Semaphore lists = new Semaphore(0);
    private final BlockingQueue<String> served = new LinkedBlockingQueue<>();
    private HttpListener listener;

    /** Lists of pods take many seats but are short, lists of Secrets are long, and each Secret is large. */
    private static Estimate estimate(HttpCall call, RequestInfo info) {
        boolean secrets = info.resource().equals("secrets");
        if (info.verb().equals("patch")) {
            return new Estimate(true, 1, secrets ? 500_000 : 500);
        }
        return !info.verb().equals("list") || call.query().has("limit")
                ? Estimate.NONE
                : new Estimate(true, secrets ? MANY_OBJECTS : 1_000, 0);
    }

    @BeforeEach
    void open() throws Exception {
        scheduler.start();
        SslContext tls = SslContextBuilder.forClient().build(); // nobody connects
        listener = HttpListener.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> tls,
                HttpListener.Limits.standard(100), this::handle, InstantSource.system());
    }

    @AfterEach
    void close() {
        lists.release(100_000);
        listener.close();
        overload.close();
        scheduler.close();
    }

    private void handle(HttpCall call) {
        RequestInfo info = RequestInfo.of(call.method(), call.path(), call.query());
        User user = new User(call.header("User"), "", List.of(call.header("Group"), "system:authenticated"), Map.of());
        call.account(new ClientAccount(null));
        limits.serve(call, info, info.attributes(user), () -> {
            urgencies.add(RequestContext.current().urgency());
            if (info.verb().equals("list") || info.resource().equals("secrets")) {
                lists.acquireUninterruptibly();
            }
            served.add(user.name());
            call.respond(200, new byte[0]);
        });
    }

    private CompletableFuture<String> send(String user, String group, String method, String path) {
        return send(user, group, method, path, 0);
    }

    /** Sends a request; the answer is its status and when it may come again. */
    private CompletableFuture<String> send(String user, String group, String method, String path, int bodyBytes) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        HttpHeaders fields = new DefaultHttpHeaders().add("User", user).add("Group", group);
        InProcessTransport.send(listener.port(), method, path, fields, new byte[bodyBytes], List.of(),
                new InProcessTransport.Receiver() {
                    @Override
                    public void head(int status, HttpHeaders headers) {
                        answer.complete(status + " " + headers.getAll("Retry-After"));
                    }

                    @Override
                    public void piece(byte[] data) {
                        assertThat(new String(data, StandardCharsets.UTF_8)).startsWith("Too many requests");
                    }

                    @Override
                    public void end() {}

                    @Override
                    public void broke(String why) {
                        answer.complete(why);
                    }
                });
        return answer;
    }

    private double count(String what, String schema) {
        Gauge gauge = meters.get("apiserver_flowcontrol_current_" + what).tag("flow_schema", schema).gauge();
        return gauge.value();
    }

    @Test
    void anOverloadedServerRefusesAllButAdministratorsAndLeaderElections() throws Exception {
        overload.measured(new Load(0, OverloadGuard.REJECT_THRESHOLD.queueMillis() + 1, 0, 0));
        assertThat(send("someone", "", "GET", ONE).get()).startsWith("429 [").doesNotContain("[]");
        assertThat(send("admin", "system:masters", "GET", ONE).get()).startsWith("200");
        assertThat(send("system:kube-scheduler", "", "PUT",
                "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler").get()).startsWith("200");
        overload.measured(OverloadGuard.REJECT_THRESHOLD);
        assertThat(send("someone", "", "GET", ONE).get()).startsWith("200");
    }

    @Test
    void aFloodOfListsLeavesOthersQuick() throws Exception {
        for (int i = 0; i < 20; i++) {
            send("flood", "people", "GET", LIST);
        }
        // Seven lists of eight seats each are served.
        Await.until("the flood waits", () -> count("inqueue_requests", "global-default") == 13
                && count("executing_requests", "global-default") == 7);
        assertThat(count("executing_seats", "global-default")).isEqualTo(56);

        assertThat(send("system:node:n1", "system:nodes", "PUT", LEASE).get(20, TimeUnit.SECONDS)).startsWith("200");
        assertThat(served).containsExactly("system:node:n1");

        // There is no memory for such a body to wait.
        assertThat(send("jane", "people", "PUT", ONE, 60_000).get(20, TimeUnit.SECONDS)).startsWith("429");
        CompletableFuture<String> other = send("jane", "people", "PUT", ONE, 40_000);
        Await.until("jane waits", () -> count("inqueue_requests", "global-default") == 14);
        lists.release();
        assertThat(other.get(20, TimeUnit.SECONDS)).startsWith("200");
        assertThat(served).containsExactly("system:node:n1", "flood", "jane");
    }

    @Test
    void longListsWaitWithoutSeats() throws Exception {
        for (int i = 0; i < 1_000; i++) {
            send("flood", "people", "GET", "/api/v1/secrets");
        }
        Await.until("the flood waits",
                () -> scheduler.running() > 0 && scheduler.running() + scheduler.waiting() == 1_000);
        assertThat(send("admin", "system:masters", "GET", ONE).get()).startsWith("200");
        assertThat(scheduler.waiting()).isGreaterThan(900);
        assertThat(count("inqueue_requests", "global-default")).isLessThan(100);
    }

    @Test
    void smallPatchesOfLargeObjectsTakeTurns() throws Exception {
        for (int i = 0; i < 20; i++) {
            send("flood", "people", "PATCH", "/api/v1/namespaces/a/secrets/large-" + i, 10);
        }
        Await.until("all have taken or await a turn", () -> scheduler.running() + scheduler.waiting() == 20);
        assertThat(send("jane", "people", "PATCH", ONE, 10).get()).startsWith("200");
    }

    @Test
    void aRequestIsClassifiedOnce() throws Exception {
        send("system:node:n1", "system:nodes", "PUT", LEASE).get();
        send("system:kube-scheduler", "", "PUT", LEASE.replace("kube-node-lease", "kube-system")).get();
        send("someone", "", "PUT", LEASE).get();
        send("system:node:n1", "system:nodes", "PATCH", "/api/v1/nodes/n1/status").get();
        assertThat(urgencies).containsExactly(Urgency.HEARTBEAT, Urgency.LEADER_ELECTION, Urgency.INTERACTIVE,
                Urgency.BULK);
    }

    @Test
    void anOverloadedServerAcceptsTheHeartbeatsOfNodesOnly() throws Exception {
        overload.measured(new Load(0, OverloadGuard.REJECT_THRESHOLD.queueMillis() + 1, 0, 0));

        assertThat(send("system:node:n1", "system:nodes", "PUT", LEASE).get()).startsWith("200");
        assertThat(send("system:node:n1", "system:nodes", "PUT", ONE).get()).startsWith("429");
        assertThat(send("someone", "", "PUT", LEASE).get()).startsWith("429");
    }

    @Test
    void aHeartbeatOvertakesTheQueuesOfItsLevel() throws Exception {
        for (int i = 0; i < 50; i++) {
            send("system:node:n1", "system:nodes", "GET", "/api/v1/nodes");
        }
        Await.until("the level is full", () -> count("inqueue_requests", "system-node-high") > 0);

        assertThat(send("system:node:n1", "system:nodes", "PUT", LEASE).get(20, TimeUnit.SECONDS)).startsWith("200");
    }

    @Test
    void onlyOneRenewalOfALeaseAtATimeNeedsNoSeat() {
        var renewal = RequestInfo.of("PUT", LEASE, QueryParameters.NONE)
                .attributes(new User("system:node:n1", "", List.of("system:nodes"), Map.of()));
        Flow flow = control.classify(renewal);

        try (Flow.Seats first = flow.expedite(renewal, "n1")) {
            assertThat(first).isNotNull();
            assertThat(flow.expedite(renewal, "n1")).isNull();
        }
        assertThat(flow.expedite(renewal, "n1")).isNotNull();
    }
}
