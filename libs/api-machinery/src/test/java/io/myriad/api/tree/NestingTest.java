package io.myriad.api.tree;

import java.nio.charset.StandardCharsets;
import java.util.Random;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.EncodedJson;

import static org.assertj.core.api.Assertions.assertThat;

class NestingTest {
    @Test
    void encodedObjectsHaveTheDepthOfTheirText() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            int depth = 2 + random.nextInt(300);
            String text = "{}";
            for (int level = 2; level < depth; level++) {
                text = random.nextBoolean() ? "[" + text + "]" : "{\"}]\":" + text + ",\"{\":[]}";
            }
            byte[] json = (" ".repeat(round % 8) + "{\"a\":" + text + "}").getBytes(StandardCharsets.UTF_8);
            JsonNode tree = JsonNodes.lazy(new EncodedJson(json, round % 8, json.length - round % 8));
            assertThat(Nesting.isDeeperThan(tree, depth - 1)).as("round %d", round).isTrue();
            assertThat(Nesting.isDeeperThan(tree, depth)).as("round %d", round).isFalse();
        }
    }
}
