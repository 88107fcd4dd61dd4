package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.FlatEvent;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.patch.MergePatch;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmissionPlugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The fast path for Events stores the same bytes as the general one, or leaves the request to it. */
class EventCreatorTest {
    private static final long SECOND = 1_767_225_600L;
    private static final List<String> ADDITIONS = List.of("{'metadata':{'labels':{'a':'b'}}}",
            "{'metadata':{'generateName':'e-'}}", "{'metadata':{'resourceVersion':'7'}}", "{'metadata':{'uid':'u'}}",
            "{'metadata':{'generation':3}}", "{'metadata':{'finalizers':['a.io/b']}}", "{'related':{}}",
            "{'metadata':{'creationTimestamp':'2020-01-01T00:00:00Z'}}", "{'series':{}}",
            "{'series':{'count':2,'lastObservedTime':'2026-01-01T00:00:00.000001Z'}}",
            "{'eventTime':'1970-01-01T00:00:00.000000Z'}", "{'eventTime':'1960-01-01T00:00:00.000005Z'}");

    private final Random random = new Random(1);
    private Instant now = Instant.ofEpochSecond(SECOND);
    private int decoded;

    @Test
    void seededEventsGetTheResultOfTheGeneralPath() {
        try (RegistryInMemory fast = RegistryInMemory.withDefaultAdmission(() -> now);
                RegistryInMemory general = RegistryInMemory.withDefaultAdmission(() -> now)) {
            int withoutTree = 0;
            int steps = 6_000;
            for (int step = 0; step < steps; step++) {
                now = now.plusMillis(170);
                FlatEvent.Api api = random.nextBoolean() ? FlatEvent.Api.CORE : FlatEvent.Api.EVENTS;
                byte[] body = changed(event(api, step).requestBody(api), events(fast, api));
                WriteRequest request = RegistryInMemory.request("", "", text("kubelet", "other", "\n"))
                        .named(text("default", "missing", "Invalid"), "").withDryRun(random.nextInt(50) == 0);
                String expected = create(general, api, body, true, request);
                decoded = 0;
                assertThat(create(fast, api, body, false, request)).as("step %d", step).isEqualTo(expected);
                withoutTree += 1 - decoded;
            }
            assertThat(withoutTree).isBetween(steps / 4, steps * 3 / 4);
        }
    }

    private static ServedResource events(RegistryInMemory memory, FlatEvent.Api api) {
        return memory.resource(api == FlatEvent.Api.CORE ? "" : "events.k8s.io", "v1", "events");
    }

    private String create(RegistryInMemory memory, FlatEvent.Api api, byte[] body, boolean audited,
            WriteRequest request) {
        ServedResource events = events(memory, api);
        try {
            Result result = memory.registry.create(events,
                    RegistryInMemory.protobuf(events, body, audited, () -> decoded++), request);
            return result instanceof Result.Stored stored
                    ? stored.object().namespace() + "/" + stored.object().name()
                            + new String(stored.object().bytes(), StandardCharsets.ISO_8859_1)
                    : ((Result.Tree) result).object().toString();
        } catch (StatusException e) {
            return e.status().toString();
        } catch (MalformedException e) {
            return e.toString();
        }
    }

    /** Returns the usual text, and rarely an empty or another one. */
    private String text(String usual, String... others) {
        int choice = random.nextInt(20 * (others.length + 1));
        return choice > others.length ? usual : choice == others.length ? "" : others[choice];
    }

    private FlatEvent event(FlatEvent.Api api, int step) {
        boolean timed = (api == FlatEvent.Api.EVENTS) != (random.nextInt(8) == 0);
        return new FlatEvent(text("default", "other"), text("web." + step, "web.1", "Web:" + step, "a/b", ".."),
                reference(), random.nextInt(5) == 0 ? reference() : null, text("Normal", "Warning", "Odd"),
                text("Pulled", "r".repeat(128), "r".repeat(129)),
                text("Pulled <image>", "größer \uD83D\uDE00", "m".repeat(1024), "m".repeat(1025)),
                timed ? text("Binding", "a".repeat(129)) : text("", "Binding"), old(timed) ? "kubelet" : "",
                old(timed) ? "node-1" : "", old(timed) ? SECOND : 0, old(timed) ? SECOND + step : 0,
                old(timed) ? random.nextInt(-1, 300) : 0, timed ? SECOND * 1_000_000 + step : 0,
                text("example.com/scheduler", "not qualified"), text("node-1", "i".repeat(129)));
    }

    /** Whether to set a field that events.k8s.io has deprecated. */
    private boolean old(boolean timed) {
        return timed == (random.nextInt(30) == 0);
    }

    private FlatEvent.Reference reference() {
        return random.nextInt(20) == 0
                ? new FlatEvent.Reference("", "", "", "", "", "", "")
                : new FlatEvent.Reference(text("Pod"), text("default", "other"), text("web"), text("1-2-3"), text("v1"),
                        text("", "5"), text("spec.containers{web}"));
    }

    /** Sometimes adds fields to a request body, or damages its message. */
    private byte[] changed(byte[] body, ServedResource events) {
        Envelope envelope = Envelope.parse(body);
        ObjectNode tree = ProtobufReader.read(body, envelope.offset(), envelope.length(), events.type());
        assertThat(Envelope.wrap(envelope.apiVersion(), "Event", ProtobufWriter.write(tree, events.type())))
                .isEqualTo(body);
        int choice = random.nextInt(8);
        if (choice == 0) {
            byte[] addition = ProductionLoad.json(ADDITIONS.get(random.nextInt(ADDITIONS.size())));
            return Envelope.wrap(envelope.apiVersion(), "Event", ProtobufWriter
                    .write(MergePatch.apply(tree, JsonReader.read(addition, null).object()), events.type()));
        }
        if (choice <= 2) {
            body[envelope.offset() + random.nextInt(envelope.length())] = (byte) random.nextInt(256);
        }
        return body;
    }

    @Test
    void admissionSeesEachEventAndGetsItsTreeIfItAsks() {
        List<String> seen = new ArrayList<>();
        AdmissionPlugin plugin = new AdmissionPlugin() {
            @Override
            public String name() {
                return "observer";
            }

            @Override
            public boolean readsObjects(Attributes write) {
                return write.name().equals("read");
            }

            @Override
            public void admit(Attributes write) {
                seen.add(write.operation() + " " + write.name() + (write.object() == null ? "" : " with object"));
            }

            @Override
            public void validate(Attributes write) {
                if (write.name().equals("denied")) {
                    throw new StatusException(Status.badRequest("denied"));
                }
            }
        };
        RegistryInMemory memory = new RegistryInMemory(Set.of("events"), new AdmissionChain(List.of(plugin)),
                () -> now);
        create(memory, "plain");
        create(memory, "read");
        assertThatThrownBy(() -> create(memory, "denied")).isInstanceOf(StatusException.class);
        assertThat(seen).containsExactly("CREATE plain", "CREATE read with object", "CREATE denied");
        assertThat(events(memory, FlatEvent.Api.CORE).storage().get("default", "denied", "")).isNull();
    }

    private static void create(RegistryInMemory memory, String name) {
        ServedResource events = events(memory, FlatEvent.Api.CORE);
        byte[] body = new FlatEvent("", name, new FlatEvent.Reference("Node", "", "n", "", "", "", ""), null, "Normal",
                "Starting", "", "", "", "", 0, 0, 1, 0, "", "").requestBody(FlatEvent.Api.CORE);
        memory.registry.create(events, RegistryInMemory.protobuf(events, body, false, () -> {}),
                RegistryInMemory.request("", "", "kubelet"));
    }
}
