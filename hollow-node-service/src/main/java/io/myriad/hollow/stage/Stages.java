package io.myriad.hollow.stage;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import io.myriad.api.value.GoDuration;
import io.myriad.api.value.Timestamps;
import io.myriad.interpreter.limit.LimitException;

/**
 * The stages for one kind of object. Selects an object's next stage and its delay.
 *
 * @param generation increases with each change of the stages
 */
record Stages(List<Stage> all, int generation, RandomGenerator random) {
    /** Weights and delays from objects are capped at this value, so that sums cannot overflow. */
    private static final long NUMBER_MAX = 1L << 40;

    /** Whether a stage of this name exists and still has the object in its scope. */
    boolean hasInScope(@Nullable String name, JsonNode object) {
        return all.stream().anyMatch(stage -> stage.name().equals(name) && stage.selects().hasInScope(object));
    }

    /**
     * Returns an object's next stage, chosen randomly by weight if several match; null if none matches.
     *
     * @param failures gets the stages whose selector fails, which do not match
     */
    @Nullable
    Stage next(JsonNode object, BiConsumer<Stage, RuntimeException> failures) {
        List<Stage> possible = new ArrayList<>();
        for (Stage stage : all) {
            try {
                if (stage.selects().test(object)) {
                    possible.add(stage);
                }
            } catch (LimitException | IllegalArgumentException e) {
                failures.accept(stage, e);
            }
        }
        if (possible.size() < 2) {
            return possible.isEmpty() ? null : possible.getFirst();
        }
        long[] weights = possible.stream().mapToLong(stage -> Math.clamp(weight(stage, object), 0, NUMBER_MAX))
                .toArray();
        long total = 0;
        for (long weight : weights) {
            total += weight;
        }
        if (total == 0) {
            return possible.get(random.nextInt(possible.size()));
        }
        long chosen = random.nextLong(total);
        int index = 0;
        while (chosen >= weights[index]) {
            chosen -= weights[index++];
        }
        return possible.get(index);
    }

    private static long weight(Stage stage, JsonNode object) {
        JsonNode own = own(stage.weight(), object);
        if (own.isNumber()) {
            return own.numberValue().longValue();
        }
        try {
            return own.isString() ? Long.parseLong(own.asString()) : stage.weight().fallback();
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Returns the delay in milliseconds before a stage is played on an object. */
    long delay(Stage stage, JsonNode object, Instant now) {
        long delay = Math.clamp(duration(stage.delay(), object, now), -NUMBER_MAX, NUMBER_MAX);
        Stage.Setting jitter = stage.jitter();
        if (jitter == null) {
            return Math.max(0, delay);
        }
        long longest = Math.min(duration(jitter, object, now), NUMBER_MAX);
        return Math.max(0, longest <= delay ? longest : delay + random.nextLong(longest - delay));
    }

    /** Resolves a duration setting. An object's own value may be a duration or an end timestamp. */
    private static long duration(Stage.Setting setting, JsonNode object, Instant now) {
        JsonNode own = own(setting, object);
        if (!own.isString()) {
            return setting.fallback();
        }
        try {
            return Timestamps.parse(own.asString()).toEpochMilli() - now.toEpochMilli();
        } catch (IllegalArgumentException | DateTimeException e) {
            try {
                return TimeUnit.NANOSECONDS.toMillis(GoDuration.parse(own.asString()));
            } catch (IllegalArgumentException ex) {
                return setting.fallback();
            }
        }
    }

    private static JsonNode own(Stage.Setting setting, JsonNode object) {
        List<JsonNode> found = setting.from() == null ? List.of() : setting.from().apply(object);
        return found.isEmpty() ? MissingNode.getInstance() : found.getFirst();
    }
}
