package io.myriad.model.taint;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;

import static org.assertj.core.api.Assertions.assertThat;

final class TolerationTest {
    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    @ParameterizedTest
    @CsvSource({"k, Equal, v, NoExecute, true", "k, '', v, '', true", "k, Equal, w, NoExecute, false",
            "k, Exists, '', NoExecute, true", "k, Exists, '', '', true", "k, Exists, '', NoSchedule, false",
            "'', Exists, '', '', true", "j, Exists, '', '', false", "k, Later, v, '', false",
            "k, Exists, '', Later, false"})
    void matchesByKeyValueAndEffect(String key, String operator, String value, String effect, boolean expected) {
        Toleration toleration = Toleration.of(ObjectView
                .of(object().put("key", key).put("operator", operator).put("value", value).put("effect", effect)));

        assertThat(toleration.tolerates(new Taint("k", "v", Taint.Effect.NO_EXECUTE))).isEqualTo(expected);
    }

    @Test
    void negativeSecondsMeanZero() {
        assertThat(Toleration.of(ObjectView.of(object())).seconds()).isEqualTo(Toleration.FOREVER);
        assertThat(Toleration.of(ObjectView.of(object().put("tolerationSeconds", -1))).seconds()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"NoSchedule, false, 0", "NoExecute, false, 0", "PreferNoSchedule, true, 1", "None, true, 0",
            "Later, true, 0"})
    void effectsOfUntoleratedTaints(String effect, boolean allowed, int intolerable) {
        List<Taint> taints = List.of(Taint.of(ObjectView.of(object().put("key", "k").put("effect", effect))));

        assertThat(Toleration.allowsScheduling(List.of(), taints)).isEqualTo(allowed);
        assertThat(Toleration.countIntolerablePreferNoSchedule(List.of(), taints)).isEqualTo(intolerable);
    }
}
