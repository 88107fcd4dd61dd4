package io.myriad.control.informer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.ScriptedServer;
import io.myriad.control.client.ScriptedServer.Call;
import io.myriad.control.client.Selection;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(120)
class VersionQueryTest {
    private static final ApiPath PODS = ApiPath.of(Resources.PODS);

    private final ScriptedServer server = new ScriptedServer();
    private final ApiClient client = ApiClient.create(ScriptedServer.options(server.uri()), new SimpleMeterRegistry());
    private final VersionQuery versions = new VersionQuery(client);

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private CompletableFuture<String> ask() {
        return versions.current(PODS, Selection.ALL);
    }

    private static void answer(Call call, long version) throws Exception {
        call.answer(200, "{'apiVersion':'v1','kind':'PodList','metadata':{'resourceVersion':'" + version
                + "'},'items':[]}");
    }

    @Test
    void whoAsksWhileARequestIsUnderWaySharesTheNextOne() throws Exception {
        CompletableFuture<String> first = ask();
        Call call = server.next();
        CompletableFuture<String> cancelled = ask();
        List<CompletableFuture<String>> later = List.of(ask(), ask());
        cancelled.cancel(true);
        answer(call, 7);
        assertThat(first.get(30, TimeUnit.SECONDS)).isEqualTo("7");
        answer(server.next(), 9);
        for (CompletableFuture<String> one : later) {
            assertThat(one.get(30, TimeUnit.SECONDS)).isEqualTo("9");
        }
        CompletableFuture<String> last = ask();
        answer(server.next(), 11);
        assertThat(last.get(30, TimeUnit.SECONDS)).isEqualTo("11");
    }

    @Test
    void anErrorIsForThoseWhoAskedOnly() throws Exception {
        CompletableFuture<String> refused = ask();
        Call call = server.next();
        CompletableFuture<String> next = ask();
        call.refuse(403, "Forbidden");
        assertThat(refused).failsWithin(30, TimeUnit.SECONDS);
        answer(server.next(), 9);
        assertThat(next.get(30, TimeUnit.SECONDS)).isEqualTo("9");
    }
}
