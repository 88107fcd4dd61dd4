package io.myriad.apiserver.golden;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.allocation.AddressObjects;
import io.myriad.apiserver.allocation.AddressRange;
import io.myriad.apiserver.allocation.PortBitmap;
import io.myriad.apiserver.allocation.ServiceAllocation;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.custom.DefinitionStrategy;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.BuiltinCatalog;
import io.myriad.apiserver.registry.CatalogLookup;
import io.myriad.apiserver.registry.FieldValidation;
import io.myriad.apiserver.registry.PatchType;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.RegistryWriter;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.SchemaOwnership;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.StorageProvider;
import io.myriad.apiserver.registry.WriteHooks;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.registry.hooks.DeviceAccessHooks;
import io.myriad.apiserver.storage.Indexer;
import io.myriad.apiserver.storage.JsonIndexer;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.ProtobufIndexer;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.StoredKind;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;
import io.myriad.apiserver.storage.testing.InMemoryStore;
import io.myriad.cel.validation.CelEngine;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The verdicts of every kind's strategy on the recorded writes: status code, reason, and causes. Runs the registry over a
 * store in memory, without a server and without admission, so it takes seconds: the test to run while changing
 * validation. {@link GoldenReplayTest} compares whole responses of a running server.
 */
class RecordedVerdictsTest {
    private static final List<String> FILES = List.of("defaulting", "validation", "updates", "rules");
    /** Their verdicts depend on what admission adds to pods. */
    private static final Set<String> ADMITTED = Set.of("pod-change-image", "pod-change-toleration-added");
    /** Verdicts of authorization, admission, routing, and of a server that has objects of its own. */
    private static final Set<Integer> OTHERS = Set.of(403, 404, 405, 409, 500);
    private static final User ADMIN = new User("admin", "", List.of("system:masters"), Map.of());
    private static final Authorizer EVERYTHING = new Authorizer() {
        @Override
        public Decision authorize(Attributes attributes) {
            return new Decision(true, "", "");
        }

        @Override
        public List<Rule> rulesFor(User user, String namespace) {
            return List.of();
        }
    };

    private static final ObjectStorage.ListQuery ALL = new ObjectStorage.ListQuery(
            new Selection("", LabelSelector.everything(), FieldSelector.everything()), "",
            ObjectStorage.VersionMatch.UNSET, 0, "");

    private final Schema schema = Schema.builtin();
    private final StorageKeys keys = new StorageKeys("/registry/");
    private final InstantSource clock = () -> Instant.parse("2026-01-01T00:00:00Z");
    private final Strategies strategies = new Strategies(clock);

    /** What a path is about; null for what the registry alone does not serve. */
    private record Target(GroupVersionResource resource, String namespace, String name, String subresource) {
        static @Nullable Target of(String path) {
            List<String> parts = new ArrayList<>(List.of(path.substring(1).split("/")));
            boolean core = parts.removeFirst().equals("api");
            if (parts.size() < (core ? 2 : 3)) {
                return null;
            }
            String group = core ? "" : parts.removeFirst();
            String version = parts.removeFirst();
            String namespace = "";
            if (parts.getFirst().equals("namespaces") && parts.size() > 2
                    && !Set.of("status", "finalize").contains(parts.get(2))) {
                parts.removeFirst();
                namespace = parts.removeFirst();
            }
            return new Target(new GroupVersionResource(group, version, parts.getFirst()), namespace,
                    parts.size() > 1 ? parts.get(1) : "", parts.size() > 2 ? parts.get(2) : "");
        }
    }

    /** Code, reason, and the causes as sorted {@code field: reason}. */
    private record Verdict(int code, String reason, List<String> causes) {
        static Verdict of(JsonNode expected) {
            int code = expected.path("code").intValue(0);
            JsonNode body = expected.path("body");
            return code < 400
                    ? new Verdict(code, "", List.of())
                    : new Verdict(code, body.path("reason").stringValue(""),
                            body.path("details").path("causes").valueStream()
                                    .map(cause -> cause.path("field").asString("") + ": "
                                            + cause.path("reason").asString(""))
                                    .sorted().toList());
        }

        static Verdict of(Status status) {
            Status.Details details = status.details();
            return new Verdict(status.code(), status.reason().text(),
                    details == null
                            ? List.of()
                            : details.causes().stream().map(cause -> cause.field() + ": " + cause.reason()).sorted()
                                    .toList());
        }
    }

    @TestFactory
    Stream<DynamicTest> everyKindAgreesWithTheRealServer() {
        strategies.put("apiextensions.k8s.io", "CustomResourceDefinition", new DefinitionStrategy(new CelEngine()));
        Map<String, List<JsonNode>> byKind = new TreeMap<>();
        for (String file : FILES) {
            for (JsonNode definition : GoldenReplayTest.cases(file)) {
                Target first = Target.of(definition.path("steps").path(0).path("path").stringValue(""));
                if (first != null && !ADMITTED.contains(definition.path("name").stringValue(""))) {
                    byKind.computeIfAbsent(first.resource.groupResource(), kind -> new ArrayList<>()).add(definition);
                }
            }
        }
        return byKind.entrySet().stream()
                .map(kind -> DynamicTest.dynamicTest(kind.getKey(), () -> agree(kind.getValue())));
    }

    private void agree(List<JsonNode> definitions) {
        ResourceCatalog catalog = catalog();
        Registry plain = new Registry(Features.LATEST, new AdmissionChain(List.of()),
                new SchemaOwnership(catalog::state, clock),
                EVERYTHING, clock, new Random(1));
        Registry registry = plain.withHooks(hooks(catalog::state, plain));
        Map<String, String> differences = new TreeMap<>();
        for (JsonNode definition : definitions) {
            Set<ServedResource> written = new HashSet<>();
            String difference = run(definition, catalog, registry, written);
            deleteAll(written);
            if (difference != null) {
                differences.put(definition.path("name").stringValue(""), difference);
            }
        }
        assertThat(differences).isEmpty();
    }

    /** Runs a case up to the first step that needs a server; the first difference, or null. */
    private @Nullable String run(JsonNode definition, ResourceCatalog catalog, Registry registry,
            Set<ServedResource> written) {
        int index = 0;
        for (JsonNode step : definition.path("steps")) {
            Target target = Target.of(step.path("path").stringValue(""));
            ServedResource resource = target == null ? null : catalog.state().served(target.resource);
            if (target == null || resource == null || !step.has("body") || step.has("save") || step.has("query")
                    || step.path("ignoreBody").booleanValue(false)
                    || !Set.of("", "status").contains(target.subresource)) {
                return null;
            }
            boolean creates = step.path("method").stringValue("").equals("POST");
            if (creates != target.name.isEmpty()
                    || !creates && resource.storage().get(target.namespace, target.name, "") == null) {
                return null;
            }
            Verdict expected = Verdict.of(step.path("expect"));
            if (OTHERS.contains(expected.code)) {
                return null;
            }
            Verdict actual = write(registry, resource, target, step);
            written.add(resource);
            if (!actual.equals(expected)) {
                return "steps/" + index + ": expected " + expected + ", got " + actual;
            }
            index++;
        }
        return null;
    }

    /** Cases use the same names for cluster-scoped objects. */
    private static void deleteAll(Set<ServedResource> resources) {
        for (ServedResource resource : resources) {
            ObjectStorage storage = resource.storage();
            storage.list(ALL).items().forEach(storage::remove);
        }
    }

    private static Verdict write(Registry registry, ServedResource resource, Target target, JsonNode step) {
        byte[] body = step.path("body").toString().getBytes(StandardCharsets.UTF_8);
        WriteRequest request = new WriteRequest(ADMIN, "", target.namespace, target.name, target.subresource, "golden",
                false, FieldValidation.IGNORE, warning -> {});
        Strategy.Target part = target.subresource.isEmpty() ? Strategy.Target.MAIN : Strategy.Target.STATUS;
        try {
            int code = switch (step.path("method").stringValue("")) {
                case "POST" -> registry.create(resource, object(resource, body), request).code();
                case "PUT" -> registry.update(resource, part, object(resource, body), request).code();
                case "PATCH" -> registry.patch(resource, part,
                        patchType(step.path("headers").path("Content-Type").stringValue("")), body, false, request)
                        .code();
                default -> throw new IllegalArgumentException(step.path("method").toString());
            };
            return new Verdict(code, "", List.of());
        } catch (StatusException rejected) {
            return Verdict.of(rejected.status());
        }
    }

    private static PatchType patchType(String mediaType) {
        return Stream.of(PatchType.values()).filter(type -> type.mediaType().equals(mediaType)).findAny().orElseThrow();
    }

    private static ObjectNode object(ServedResource resource, byte[] body) {
        return JsonReader.read(body, resource.type()).object().put("kind", resource.kind().kind()).put("apiVersion",
                resource.kind().apiVersion());
    }

    /** The hooks that take part in validation. */
    private static Map<String, WriteHooks> hooks(Supplier<ResourceCatalog.State> catalog,
            Registry registry) {
        ObjectLookup lookup = new CatalogLookup(catalog);
        Random random = new Random(1);
        WriteHooks services = new ServiceAllocation(new AddressObjects(AddressRange.parseAll("10.0.0.0/16"), lookup,
                new RegistryWriter(catalog, registry), random),
                new PortBitmap(new InMemoryKeyValueStore(random), "/registry/ranges/servicenodeports", 30000, 32767,
                        random));
        WriteHooks devices = new DeviceAccessHooks(lookup, EVERYTHING, Features.LATEST);
        return Map.of("services", services, "resourceclaims", devices, "resourceclaimtemplates", devices);
    }

    private ResourceCatalog catalog() {
        InMemoryStore store = new InMemoryStore();
        Map<String, ObjectStorage> byPrefix = new HashMap<>();
        return new BuiltinCatalog(Features.LATEST, Map.of(), (resource, strategy) -> {
            StoredKind stored;
            try {
                stored = keys.builtin(resource);
            } catch (IllegalArgumentException notStored) {
                return null;
            }
            return new StorageProvider.Stored(
                    byPrefix.computeIfAbsent(stored.prefix(),
                            prefix -> store.storage(resource.name().groupResource(), indexer(resource, stored))),
                    stored.kind(), stored.encoding());
        }, strategies::of).build();
    }

    private Indexer indexer(Resource resource, StoredKind stored) {
        ObjectType found = schema.kind(stored.kind());
        ObjectType type = found == null ? resource.type() : found;
        Map<String, List<String>> fields = strategies.of(stored.kind(), false).selectableFields();
        return stored.encoding() == StoredKind.Encoding.JSON
                ? new JsonIndexer(type, fields)
                : new ProtobufIndexer(type, fields);
    }
}
