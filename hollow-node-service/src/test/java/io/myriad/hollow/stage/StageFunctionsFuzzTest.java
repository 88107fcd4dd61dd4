package io.myriad.hollow.stage;

import java.util.List;

import io.myriad.api.tree.JsonNodes;
import io.myriad.interpreter.limit.LimitException;
import io.myriad.interpreter.template.GoTemplate;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** Templates that call KWOK's functions. */
class StageFunctionsFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            GoTemplate.parse(text(input), StageFunctions.NAMES).render(JsonNodes.FACTORY.objectNode(),
                    StageFunctions.NAMES);
        } catch (IllegalArgumentException | LimitException documented) {
            assertThat(documented.getMessage()).isNotBlank();
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("{{ YAML (dict \"k\" NodeConditions) 1 }}", "{{ NodeIPsWith }}{{ PodIPWith 1 2 3 }}",
                "{{ Now }}{{ PodIPsWith NodeName true }}{{ NodeIPWith \"n\" }}");
    }
}
