package io.myriad.hollow.server;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class KubeletServerTest {
    private TestKubelets kubelets;
    private Instant started = Instant.EPOCH;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        kubelets = new TestKubelets(directory);
        started = kubelets.now.minusSeconds(12);
        kubelets.put(pod("web", "{\"running\": {\"startedAt\": \"" + started + "\"}}"));
    }

    @AfterAll
    void stop() {
        kubelets.close();
    }

    private static String pod(String name, String state) {
        return """
                {"metadata": {"name": "%s", "namespace": "default"},
                 "spec": {"nodeName": "node-1", "containers": [{"name": "c"}, {"name": "late"}]},
                 "status": {"containerStatuses": [{"name": "c", "state": %s}]}}""".formatted(name, state);
    }

    @Test
    void showsLogs() throws Exception {
        HttpResponse<String> log = kubelets.get("/containerLogs/default/web/c?tailLines=2&timestamps=true");

        assertThat(log.statusCode()).isEqualTo(200);
        assertThat(log.body()).hasLineCount(2).contains("Z container c has been running for 10s\n");
    }

    @ParameterizedTest
    @CsvSource({"/containerLogs/default/none/c,404,pod \"none\" does not exist",
            "/containerLogs/default/web/other,404,container \"other\" not found in pod \"web\"",
            "/containerLogs/default/web/late,400,container \"late\" in pod \"web\" is not available",
            "/containerLogs/default/web/c?previous=true,400,previous terminated container \"c\" in pod \"web\" not found",
            "/containerLogs/default/web/c?tailLines=x,400,{\"message\": \"Unable to decode query.\"}",
            "/containerLogs/default/web/c?tailLines=-1,422,{\"message\": \"Invalid request.\"}"})
    void saysInAKubeletsWordsWhyThereIsNoLog(String target, int code, String text) throws Exception {
        HttpResponse<String> answer = kubelets.get(target);

        assertThat(answer.statusCode()).isEqualTo(code);
        assertThat(answer.body()).isEqualTo(text);
    }

    @Test
    void saysWhatAContainerWaitsFor() throws Exception {
        kubelets.put(pod("new", "{\"waiting\": {\"reason\": \"ContainerCreating\"}}"));

        assertThat(kubelets.get("/containerLogs/default/new/c").body())
                .isEqualTo("container \"c\" in pod \"new\" is waiting to start: ContainerCreating");
    }

    @Test
    void followsALogToTheEndOfTheContainer() throws Exception {
        kubelets.put(pod("job", "{\"running\": {\"startedAt\": \"" + started + "\"}}"));
        HttpResponse<InputStream> log = kubelets.client.send(
                kubelets.request("/containerLogs/default/job/c?follow=true&tailLines=1").build(),
                HttpResponse.BodyHandlers.ofInputStream());
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(log.body(), StandardCharsets.UTF_8))) {
            assertThat(lines.readLine()).isEqualTo("container c has been running for 10s");
            kubelets.now = started.plusSeconds(14);
            kubelets.put(pod("job", """
                    {"terminated": {"startedAt": "%s", "finishedAt": "%s", "exitCode": 2, "containerID": "x"}}"""
                    .formatted(started, started.plusSeconds(13))));

            assertThat(lines.readLine()).isEqualTo("container c exited with code 2");
            assertThat(lines.readLine()).isNull();
        }
    }

    @Test
    void leavesItsPortAtOnce(@TempDir Path directory) throws Exception {
        int port;
        try (TestKubelets before = new TestKubelets(directory)) {
            port = before.server.port();
        }
        try (ServerSocket next = new ServerSocket()) {
            next.setReuseAddress(true);
            next.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        }
    }

    @ParameterizedTest
    @CsvSource({"/containerLogs/default/web/c", "/exec/default/web/c?command=ls&output=1",
            "/attach/default/web/c?output=1", "/portForward/default/web", "/podProxy/default/web/80/"})
    void knowsOnlyThePodsOfTheNodeThatWasAuthorized(String target) throws Exception {
        HttpResponse<String> answer = kubelets.client.send(
                kubelets.request(target).header("Myriad-Node", "node-0").build(), HttpResponse.BodyHandlers.ofString());

        assertThat(answer.statusCode()).isEqualTo(404);
        assertThat(answer.body()).isEqualTo("pod \"web\" does not exist");
    }

    @ParameterizedTest
    @CsvSource({"get node-1/proxy,node-1,/containerLogs/default/web/c,200",
            "get node-1/proxy,,/containerLogs/default/web/c,200", "get node-0/proxy,,/containerLogs/default/web/c,403",
            "get node-0/proxy,,/containerLogs/default/none/c,403",
            "get node-0/proxy,node-1,/containerLogs/default/web/c,403", "get node-1/pods,node-1,/pods,200",
            "get node-1/proxy,node-1,/runningpods/,200", "get node-1/pods,node-1,/containerLogs/default/web/c,403",
            "get node-1/stats,node-1,/stats/summary,200", "get node-1/proxy,node-1,/stats/summary,403",
            "get node-1/stats,node-0,/stats/summary,403", "get node-1/metrics,node-1,/metrics,200",
            "get node-1/metrics,node-1,/metrics/resource,200", "get /metrics,,/metrics,200",
            "get /metrics,node-1,/metrics/resource,403", "get node-1/proxy,node-1,/metrics,403",
            "get node-1/metrics,,/metrics/cadvisor?node=node-1,200", "get node-1/metrics,,/metrics?node=node-0,403",
            "get node-1/metrics,node-0,/metrics?node=node-1,403", "get node-1/metrics,node-1,/metrics/probes,200",
            "get node-1/healthz,node-1,/healthz,200", "get node-1/proxy,node-1,/healthz/ping,200",
            "other,node-1,/healthz,403", ",,/healthz,401", ",,/livez,200"})
    void authorizesForOneNodeAndSubresource(@Nullable String user, @Nullable String node, String target, int code)
            throws Exception {
        HttpRequest.Builder request = kubelets.request(target);
        if (node != null) {
            request.header("Myriad-Node", node);
        }
        try (HttpClient client = TestKubelets.client(kubelets.tls(user == null ? null : kubelets.user(user)))) {
            assertThat(client.send(request.build(), HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(code);
        }
    }

    @Test
    void metricsAreThoseOfTheNamedNodeOrElseOfTheProcess() throws Exception {
        assertThat(kubelets.get("/metrics?node=node-1").body()).contains("kubelet_node_name{node=\"node-1\"} 1");
        assertThat(kubelets.get("/metrics").body()).isEqualTo("a 1\n");
        assertThat(kubelets.get("/metrics?node=other").statusCode()).isEqualTo(404);
    }

    @Test
    void anErrorEndsOnlyTheRequestOrTheFollowerThatMeetsIt() throws Exception {
        String target = "/containerLogs/default/web/c?follow=true";
        try (InputStream first = kubelets.client
                .send(kubelets.request(target).build(), HttpResponse.BodyHandlers.ofInputStream()).body()) {
            kubelets.onClock = () -> {
                throw new StackOverflowError("on purpose");
            };
            assertThat(kubelets.get("/containerLogs/default/web/c").statusCode()).isEqualTo(500);
            assertThatThrownBy(first::readAllBytes).isInstanceOf(IOException.class);
        } finally {
            kubelets.onClock = () -> {};
        }
        try (InputStream second = kubelets.client
                .send(kubelets.request(target).build(), HttpResponse.BodyHandlers.ofInputStream()).body()) {
            assertThat(second.readNBytes(19)).asString(StandardCharsets.UTF_8).isEqualTo("container c started");
        }
    }

    @Test
    void asksWhoTheClientIs() throws Exception {
        for (String user : new String[]{"", "other"}) {
            try (HttpClient stranger = TestKubelets
                    .client(kubelets.tls(user.isEmpty() ? null : kubelets.user(user)))) {
                assertThat(stranger.send(kubelets.request("/containerLogs/default/web/c").build(),
                        HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(user.isEmpty() ? 401 : 403);
                assertThat(stranger.send(kubelets.request("/readyz").build(), HttpResponse.BodyHandlers.ofString())
                        .body()).isEqualTo("ok");
            }
        }
        assertThat(kubelets.get("/metrics").body()).isEqualTo("a 1\n");
    }
}
