package io.myriad.apiserver.flowcontrol;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Schema;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.JsonIndexer;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.testing.InMemoryStore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

class FlowConfigControllerTest {
    private static final String SCHEMA = "{\"metadata\":{\"name\":\"s\"},\"spec\":{\"priorityLevelConfiguration\":{\"name\":\"%s\"}},\"status\":%s}";
    private static final String SAID = "{\"conditions\":[%s]}";

    private final InMemoryStore store = new InMemoryStore();
    private final ObjectStorage schemas = storage("FlowSchema");
    private final ObjectStorage levels = storage("PriorityLevelConfiguration");
    private final FlowControl control = new FlowControl(10, FlowConfiguration.plain(1, 1), System::nanoTime,
            new Random(1),
            new SimpleMeterRegistry());
    private final BlockingQueue<ObjectNode> applied = new LinkedBlockingQueue<>();

    private final AtomicBoolean failNextList = new AtomicBoolean();

    private ObjectStorage storage(String kind) {
        return store.storage(kind, new JsonIndexer(requireNonNull(
                Schema.builtin().kind(new GroupVersionKind("flowcontrol.apiserver.k8s.io", "v1", kind))), Map.of()));
    }

    private static ObjectNode read(CachedObject object) {
        return (ObjectNode) JsonMapper.shared().readTree(object.bytes());
    }

    private final ObjectLookup lookup = new ObjectLookup() {
        @Override
        public @Nullable ObjectNode cached(GroupVersionResource resource, String namespace, String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public @Nullable ObjectNode current(GroupVersionResource resource, String namespace, String name) {
            return select(resource, namespace, "", "").stream()
                    .filter(object -> object.path("metadata").path("name").asString().equals(name)).findAny()
                    .orElse(null);
        }

        @Override
        public List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value) {
            if (failNextList.getAndSet(false)) {
                throw new StackOverflowError();
            }
            return (resource.equals(FlowConfigController.SCHEMAS) ? schemas : levels)
                    .list(new ObjectStorage.ListQuery(
                            new Selection("", LabelSelector.everything(), FieldSelector.everything()), "0",
                            ObjectStorage.VersionMatch.UNSET, 0, ""))
                    .items().stream().map(FlowConfigControllerTest::read).toList();
        }
    };

    private final ObjectWriter writer = new ObjectWriter() {
        @Override
        public void create(GroupVersionResource resource, String namespace, ObjectNode object) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void update(GroupVersionResource resource, String namespace, ObjectNode object) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void updateStatus(GroupVersionResource resource, String namespace, ObjectNode object) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void applyStatus(GroupVersionResource resource, ObjectNode part, String manager) {
            if (FlowConfiguration.name(part).equals("bad")) {
                throw new StackOverflowError();
            }
            applied.add(part);
        }

        @Override
        public void delete(GroupVersionResource resource, String namespace, String name) {
            throw new UnsupportedOperationException();
        }
    };

    private ObjectNode next() throws InterruptedException {
        ObjectNode part = requireNonNull(applied.poll(20, TimeUnit.SECONDS), "nothing was written");
        assertThat(part.path("metadata").path("name").asString()).isEqualTo("s");
        return (ObjectNode) part.path("status").path("conditions").path(0);
    }

    private static byte[] schema(String level, String status) {
        return SCHEMA.formatted(level, status).getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void tellsWhetherTheLevelIsThere() throws Exception {
        try (FlowConfigController conditions = new FlowConfigController(control, schemas, levels, lookup, writer,
                InstantSource.fixed(Instant.parse("2026-03-01T10:00:00.5Z")))) {
            CachedObject written = schemas.create("", "s", schema("gold", "{}"), 0);
            conditions.start();
            ObjectNode missing = next();
            assertThat(missing.toString()).isEqualTo("""
                    {"type":"Dangling","status":"True","reason":"NotFound","message":"This FlowSchema references the \
                    PriorityLevelConfiguration object named \\"gold\\" but there is no such object",\
                    "lastTransitionTime":"2026-03-01T10:00:00Z"}""");
            written = schemas.replace(written, schema("gold", SAID.formatted(missing)), 0);
            levels.create("", "gold", "{\"metadata\":{\"name\":\"gold\"}}".getBytes(StandardCharsets.UTF_8), 0);
            ObjectNode found = next();
            while (found.path("reason").asString().equals("NotFound")) { // written before the first answer was seen
                found = next();
            }
            assertThat(found.path("status").asString()).isEqualTo("False");
            assertThat(found.path("message").asString())
                    .isEqualTo(
                            "This FlowSchema references the PriorityLevelConfiguration object named \"gold\" and it exists");
            schemas.replace(written, schema("exempt", "{}"), 0);
            while (!found.path("message").asString().contains("\"exempt\" and it exists")) {
                found = next();
            }
        }
    }

    @Test
    void errorsDoNotEndTheLoopOrAffectOtherSchemas() throws Exception {
        schemas.create("", "bad", "{\"metadata\":{\"name\":\"bad\"}}".getBytes(StandardCharsets.UTF_8), 0);
        schemas.create("", "s", schema("gold", "{}"), 0);
        failNextList.set(true);
        try (FlowConfigController conditions = new FlowConfigController(control, schemas, levels, lookup, writer,
                InstantSource.system())) {
            conditions.start().get(20, TimeUnit.SECONDS);
            assertThat(next().path("reason").asString()).isEqualTo("NotFound");
        }
    }

    @Test
    void theNumberOfQueuesIsBounded() {
        PriorityLevelConfiguration level = PriorityLevelConfiguration.of(JsonMapper.shared().readTree("""
                {"spec": {"limited": {"limitResponse": {"queuing": {"queues": 10000000, "handSize": 2}}}}}"""));
        assertThat(requireNonNull(level.queuing()).queues()).isEqualTo(PriorityLevelConfiguration.MAX_QUEUES);
    }
}
