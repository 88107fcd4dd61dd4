package io.myriad.control.informer;

import java.util.List;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.control.client.ScriptedServer;
import io.myriad.control.client.ScriptedServer.Call;
import io.myriad.control.http.Route;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** An informer resumes at the other of two servers, without a relist. */
@Timeout(120)
class ServerFailoverTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ScriptedServer one = new ScriptedServer();
    private final ScriptedServer two = new ScriptedServer();

    private record Watching(ScriptedServer server, ScriptedServer other, Call watch) {}

    @AfterEach
    void close() {
        List.of(one, two).forEach(ScriptedServer::close);
    }

    private ApiClient client(Route route) {
        return ApiClient.create(ScriptedServer.options(one.uri(), two.uri()).withRoute(route), registry);
    }

    private Watching begin(InformerFactory factory) throws Exception {
        Informer<String> informer = factory.informer(InformerSpec.of(Resources.CONFIG_MAPS, ApiObject::name));
        factory.start();
        Await.until("a server is asked", () -> !one.idle() || !two.idle());
        Watching watching = one.idle() ? new Watching(two, one, two.next()) : new Watching(one, two, one.next());
        watching.watch.event("BOOKMARK", "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'resourceVersion':'10',"
                + "'annotations':{'k8s.io/initial-events-end':'true'}}}");
        informer.synced().get();
        return watching;
    }

    private static void resumesAt(ScriptedServer server) throws Exception {
        Call call = server.next();
        for (; call.query("watch").isEmpty(); call = server.next()) {
            call.answer(200, "{'apiVersion':'v1','kind':'ConfigMapList','metadata':{'resourceVersion':'10'}}");
        }
        assertThat(call.query("resourceVersion")).isEqualTo("10");
    }

    @Test
    void afterTheFirstRefusalOfAStaleServer() throws Exception {
        try (ApiClient client = client(Route.DIRECT); InformerFactory factory = new InformerFactory(client, registry)) {
            Watching watching = begin(factory);
            watching.watch.end();
            watching.server.next().answer(429, "{'kind':'Status','apiVersion':'v1','code':429,"
                    + "'details':{'causes':[{'reason':'WatchCacheStale'}]}}", "Retry-After", "3600");
            resumesAt(watching.other);
        }
    }

    @Test
    void afterThreeServerErrors() throws Exception {
        try (ApiClient client = client(Route.DIRECT); InformerFactory factory = new InformerFactory(client, registry)) {
            Watching watching = begin(factory);
            watching.watch.end();
            for (int i = 0; i < 3; i++) {
                watching.server.next().refuse(503, "ServiceUnavailable");
            }
            resumesAt(watching.other);
        }
    }

    @Tag("faults")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whenItsServerKeepsTheWatchOpenButIsPausedOrWithoutStore(boolean paused) throws Exception {
        try (ApiClient client = client(Route.DIRECT.monitored());
                InformerFactory factory = new InformerFactory(client, registry)) {
            Watching watching = begin(factory);
            Call probe = watching.server.next();
            assertThat(probe.path()).isEqualTo("/livez");
            if (!paused) {
                probe.answer(500, "[-]etcd failed");
            }
            resumesAt(watching.other);
        }
    }
}
