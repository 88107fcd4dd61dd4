package io.myriad.cel.admission;

import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.MissingNode;

import io.myriad.cel.CostBudget;

import static org.assertj.core.api.Assertions.assertThat;

/** What policies find in place of the new object when one is deleted; the answers are kube-apiserver's. */
class NoObjectTest {
    private static final ExpressionScope SCOPE = ExpressionScope.ofWrite(false);

    @ParameterizedTest
    @ValueSource(strings = {"!has(object.metadata)", "object == null", "null == object", "!(object != null)",
            "object.?metadata.?labels.orValue({}).size() == 0", "(object == null ? {'a': 1} : object).a == 1",
            "object != {}", "[object] == [null]"})
    void isNullWithoutFields(String expression) {
        AdmissionExpression compiled = SCOPE.compile(expression, ExpressionResult.CONDITION);
        assertThat(compiled.error()).isEmpty();
        assertThat(compiled.holds(Map.of("object", AdmissionExpression.value(MissingNode.getInstance())),
                CostBudget.ofRequest())).isTrue();
    }
}
