package io.myriad.apiserver.flowcontrol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.bootstrap.BootstrapTable;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.storage.ObjectLookup;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

class DefaultObjectsTest {
    private static final String AUTO_UPDATE = "apf.kubernetes.io/autoupdate-spec";

    private final Map<String, ObjectNode> objects = new TreeMap<>();
    private final List<String> writes = new ArrayList<>();
    private String failing = "";

    private static String key(GroupVersionResource resource, String name) {
        return resource.resource() + "/" + name;
    }

    private final ObjectLookup lookup = new ObjectLookup() {
        @Override
        public @Nullable ObjectNode cached(GroupVersionResource resource, String namespace, String name) {
            ObjectNode object = objects.get(key(resource, name));
            return object == null ? null : object.deepCopy();
        }

        @Override
        public @Nullable ObjectNode current(GroupVersionResource resource, String namespace, String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value) {
            return objects.entrySet().stream().filter(entry -> entry.getKey().startsWith(resource.resource() + "/"))
                    .map(Map.Entry::getValue).toList();
        }
    };

    private final ObjectWriter writer = new ObjectWriter() {
        private void write(String how, GroupVersionResource resource, ObjectNode object) {
            String key = key(resource, FlowConfiguration.name(object));
            if (key.equals(failing)) {
                throw new StackOverflowError();
            }
            writes.add(how + " " + key);
            objects.put(key, object.deepCopy());
        }

        @Override
        public void create(GroupVersionResource resource, String namespace, ObjectNode object) {
            write("create", resource, object);
        }

        @Override
        public void update(GroupVersionResource resource, String namespace, ObjectNode object) {
            write("update", resource, object);
        }

        @Override
        public void updateStatus(GroupVersionResource resource, String namespace, ObjectNode object) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void applyStatus(GroupVersionResource resource, ObjectNode part, String manager) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void delete(GroupVersionResource resource, String namespace, String name) {
            writes.add("delete " + key(resource, name));
            objects.remove(key(resource, name));
        }
    };

    private List<String> restored() {
        writes.clear();
        try (DefaultObjects defaults = new DefaultObjects(lookup, writer)) {
            defaults.restore();
        }
        return List.copyOf(writes);
    }

    private ObjectNode object(String key) {
        return requireNonNull(objects.get(key));
    }

    private void change(String key, String annotation, int generation) {
        ObjectNode object = object(key);
        object.withObjectProperty("spec").put("matchingPrecedence", 7);
        object.withObjectProperty("metadata").put("generation", generation).withObjectProperty("annotations")
                .put(AUTO_UPDATE, annotation);
    }

    @BeforeEach
    void makeAll() {
        assertThat(restored()).hasSize(BootstrapTable.objects(FlowConfiguration.GROUP).size())
                .allMatch(write -> write.startsWith("create "));
        assertThat(restored()).isEmpty();
    }

    @Test
    void whatIsGoneOrChangedIsRestored() {
        objects.remove("flowschemas/probes");
        change("flowschemas/system-nodes", "true", 2);
        assertThat(restored()).containsExactlyInAnyOrder("create flowschemas/probes",
                "update flowschemas/system-nodes");
        assertThat(object("flowschemas/system-nodes").path("spec").path("matchingPrecedence").asInt()).isEqualTo(500);
    }

    @Test
    void usersMayKeepTheirChangesExceptOfMandatoryObjects() {
        change("flowschemas/system-nodes", "false", 2);
        change("flowschemas/catch-all", "false", 2);
        assertThat(restored()).containsExactly("update flowschemas/catch-all");
        assertThat(object("flowschemas/system-nodes").path("spec").path("matchingPrecedence").asInt()).isEqualTo(7);
    }

    @Test
    void withoutAnAnnotationTheGenerationTellsWhetherAUserHasChangedSomething() {
        change("flowschemas/system-nodes", "perhaps", 2);
        change("flowschemas/probes", "perhaps", 1);
        restored();
        assertThat(object("flowschemas/system-nodes").path("spec").path("matchingPrecedence").asInt()).isEqualTo(7);
        assertThat(object("flowschemas/system-nodes").path("metadata").path("annotations").path(AUTO_UPDATE).asString())
                .isEqualTo("false");
        assertThat(object("flowschemas/probes").path("spec").path("matchingPrecedence").asInt()).isEqualTo(2);
        assertThat(restored()).isEmpty();
    }

    @Test
    void theSeatsOfExemptRequestsAreTheUsers() {
        object("prioritylevelconfigurations/exempt").withObjectProperty("spec").withObjectProperty("exempt")
                .put("nominalConcurrencyShares", 5);
        assertThat(restored()).isEmpty();
    }

    @Test
    void onlyDefaultObjectsOfEarlierVersionsAreDeleted() {
        for (String name : List.of("old", "own")) {
            ObjectNode object = object("flowschemas/probes").deepCopy();
            object.withObjectProperty("metadata").put("name", name).withObjectProperty("annotations").put(AUTO_UPDATE,
                    Boolean.toString(name.equals("old")));
            objects.put("flowschemas/" + name, object);
        }
        assertThat(restored()).containsExactly("delete flowschemas/old");
    }

    @Test
    void anErrorForOneObjectDoesNotAffectTheOthers() {
        objects.clear();
        failing = "flowschemas/catch-all";
        try (DefaultObjects defaults = new DefaultObjects(lookup, writer)) {
            defaults.restore();
        }
        assertThat(objects).hasSize(BootstrapTable.objects(FlowConfiguration.GROUP).size() - 1)
                .doesNotContainKey(failing);
    }
}
