package io.myriad.api.selector;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares {@link LabelIndex} and {@link SelectorIndex} with a scan, and counts what they examine. */
class IndexModelTest {
    private static final int SEEDS = 20;
    private static final int STEPS = 400;
    private static final int ITEMS = 60;

    private record Item(String namespace, Map<String, String> labels, LabelSelector selector) {}

    private final LabelIndex<Integer> byLabels = new LabelIndex<>();
    private final SelectorIndex<Integer> bySelector = new SelectorIndex<>();
    private final Map<Integer, Item> items = new HashMap<>();

    private void put(int id, Item item) {
        remove(id);
        items.put(id, item);
        byLabels.add(item.namespace, item.labels, id);
        bySelector.add(item.namespace, item.selector, id);
    }

    private void remove(int id) {
        Item item = items.remove(id);
        if (item != null) {
            byLabels.remove(item.namespace, item.labels, id);
            bySelector.remove(item.namespace, item.selector, id);
        }
    }

    @Test
    void lookupsEqualAScan() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            for (int step = 0; step < STEPS; step++) {
                if (random.nextInt(4) == 0) {
                    remove(random.nextInt(ITEMS));
                } else {
                    put(random.nextInt(ITEMS), item(random));
                }
                compare(item(random), "seed " + seed + ", step " + step);
            }
            IntStream.range(0, ITEMS).forEach(this::remove);
            assertThat(byLabels.isEmpty() && bySelector.isEmpty()).as("nothing remains, seed %d", seed).isTrue();
        }
    }

    private void compare(Item query, String where) {
        List<Integer> selected = new ArrayList<>();
        List<Integer> selectedAnywhere = new ArrayList<>();
        List<Integer> selecting = new ArrayList<>();
        items.forEach((id, item) -> {
            boolean near = item.namespace.equals(query.namespace);
            if (query.selector.matches(item.labels)) {
                selectedAnywhere.add(id);
                if (near) {
                    selected.add(id);
                }
            }
            if (near && item.selector.matches(query.labels)) {
                selecting.add(id);
            }
        });
        assertThat(sorted(byLabels.selectedBy(query.namespace, query.selector))).as(where).isEqualTo(sorted(selected));
        assertThat(sorted(byLabels.selectedBy(query.selector))).as(where).isEqualTo(sorted(selectedAnywhere));
        assertThat(sorted(bySelector.selecting(query.namespace, query.labels))).as(where).isEqualTo(sorted(selecting));
    }

    private static List<Integer> sorted(List<Integer> ids) {
        return ids.stream().sorted().toList();
    }

    private static Item item(Random random) {
        Map<String, String> labels = new HashMap<>();
        for (int i = random.nextInt(6); i > 0; i--) {
            labels.put("k" + random.nextInt(4), value(random));
        }
        List<Requirement> requirements = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            Requirement.Operator[] operators = Requirement.Operator.values();
            Requirement.Operator operator = operators[random.nextInt(operators.length)];
            int count = switch (operator) {
                case EXISTS, DOES_NOT_EXIST -> 0;
                case IN, NOT_IN -> 1 + random.nextInt(3);
                default -> 1;
            };
            Set<String> values = new HashSet<>();
            IntStream.range(0, count).forEach(_ -> values.add(value(random)));
            requirements.add(new Requirement("k" + random.nextInt(5), operator, values));
        }
        return new Item("ns" + random.nextInt(2), labels,
                random.nextInt(20) == 0 ? LabelSelector.nothing() : LabelSelector.of(requirements));
    }

    private static String value(Random random) {
        return List.of("", "1", "2", "x").get(random.nextInt(4));
    }

    @Test
    void aLabelThatAllShareCostsNothing() {
        for (int app = 0; app < 500; app++) {
            Map<String, String> labels = Map.of("a", "shop", "m", "app-" + app, "z", "shop");
            put(app, new Item("ns", labels, LabelSelector.parse("a=shop,m in (app-" + app + ",other),z,!canary")));
        }
        items.forEach((id, item) -> {
            assertThat(byLabels.selectedBy("ns", item.selector)).containsExactly(id);
            assertThat(bySelector.selecting("ns", item.labels)).containsExactly(id);
        });
        assertThat(byLabels.examined()).isEqualTo(500);
        assertThat(bySelector.examined()).isEqualTo(500);
    }

    @Test
    void aSelectorWithManyRequirementsAndValuesIsIndexed() {
        Map<String, String> labels = IntStream.range(0, 5_000).boxed()
                .collect(Collectors.toMap(i -> "k" + i, _ -> "a"));
        put(1, new Item("ns", labels, LabelSelector.of(labels.keySet().stream()
                .map(key -> new Requirement(key, Requirement.Operator.IN, Set.of("a", "b", "c"))).toList())));
        assertThat(bySelector.selecting("ns", labels)).containsExactly(1);
        Map<String, String> other = new HashMap<>(labels);
        other.put("k999", "d");
        assertThat(bySelector.selecting("ns", other)).isEmpty();
    }
}
