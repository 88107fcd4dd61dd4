package io.myriad.control.events;

import java.time.Instant;
import java.time.InstantSource;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ScriptedServer;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(120)
class EventRecorderTest {
    private final ScriptedServer server = new ScriptedServer();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ApiClient client = ApiClient.create(ScriptedServer.options(server.uri()), registry);
    private final EventRecorder recorder = new EventRecorder(client, EventRecorder.Api.CORE, "test", "",
            InstantSource.system(), registry);

    @AfterEach
    void close() {
        recorder.close();
        client.close();
        server.close();
    }

    private static ObjectReference pod(int number) {
        return ObjectReference.of("v1", "Pod", "default", "p" + number, "u" + number, "1");
    }

    @Test
    void aWarningOvertakesAFullQueueOfNormalEvents() throws Exception {
        for (int i = 0; i < EventRecorder.QUEUE_BYTES / EventRecorder.EVENT_BYTES + 100; i++) {
            recorder.record(Event.normal(pod(i), "Started", ""));
        }
        ScriptedServer.Call call = server.next();
        for (int i = 1; i < EventRecorder.CALLS_MAX; i++) {
            server.next();
        }
        for (int i = 0; i < 100; i++) {
            recorder.record(Event.normal(pod(i), "Pulled", ""));
        }
        assertThat(registry.get("events_dropped").counter().count()).isGreaterThan(100);
        recorder.record(Event.warning(pod(0), "Failed", ""));

        // The sender may already hold one more Normal event.
        call.answer(201, "{}");
        ScriptedServer.Call first = server.next();
        first.answer(201, "{}");
        assertThat(first.body() + server.next().body()).contains("Warning");
    }

    @Test
    void aRepetitionFollowsTheCreationAndRecreatesAnExpiredEvent() throws Exception {
        recorder.record(Event.warning(pod(0), "Failed", "again"));
        recorder.record(Event.warning(pod(0), "Failed", "again"));
        ScriptedServer.Call creation = server.next();
        assertThat(creation.body()).contains("\"count\":1");
        creation.answer(201, "{}");
        ScriptedServer.Call patch = server.next();
        assertThat(patch.method()).isEqualTo("PATCH");
        patch.refuse(404, "NotFound");
        ScriptedServer.Call again = server.next();
        assertThat(again.method()).isEqualTo("POST");
        assertThat(again.body()).contains("\"count\":2");
    }

    @Test
    void anEventOfTheNewApiHasItsFields() throws Exception {
        InstantSource clock = InstantSource.fixed(Instant.parse("2026-01-01T00:00:01.000002003Z"));
        try (EventRecorder scheduler = new EventRecorder(client, EventRecorder.Api.EVENTS, "scheduler", "host", clock,
                registry)) {
            scheduler.record(new Event(ObjectReference.of("v1", "Pod", "shop", "web", "1", "2"),
                    ObjectReference.of("v1", "Pod", "shop", "other", "3", ""), false, "Preempted", "Preempting", "Hi"));
            assertThat(server.next().body().replace('"', '\'')).contains("'namespace':'shop'",
                    "'eventTime':'2026-01-01T00:00:01.000002Z','reportingController':'scheduler'",
                    "'reportingInstance':'host','action':'Preempting','reason':'Preempted'",
                    "'regarding':{'kind':'Pod','namespace':'shop','name':'web','uid':'1','apiVersion':'v1',"
                            + "'resourceVersion':'2'},'related':{'kind':'Pod','namespace':'shop','name':'other'",
                    "'note':'Hi','type':'Normal'");
        }
    }
}
