package io.myriad.cel.admission;

import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.cel.AuthorizerFunctions;
import io.myriad.cel.CelAuthorizer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Expressions that make patches, and their types. */
class PatchExpressionTest {
    private static final ExpressionScope SCOPE = ExpressionScope.ofWrite(false).withVariables();

    /** The access of somebody who may do nothing. */
    private static final CelAuthorizer NOTHING = new CelAuthorizer() {
        @Override
        public Decision check(Attributes question) {
            return new Decision(false, "", "");
        }

        @Override
        public CelAuthorizer ofServiceAccount(String namespace, String name) {
            return this;
        }
    };

    private static Map<String, Object> write() {
        Map<String, Object> inputs = new HashMap<>(AuthorizerFunctions.variables(NOTHING, "", "pods", "", "team", "p"));
        inputs.put("object", AdmissionExpression.value(JsonMapper.shared().readTree("""
                {"spec": {"replicas": 1, "names": ["a", "b"]}}""")));
        return inputs;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "Object{} | {}", "Object{spec: Object.spec{replicas: object.spec.replicas + 1}} | {'spec':{'replicas':2}}",
            "Object{metadata: Object.metadata{labels: {'a/b': 'c'}}} | {'metadata':{'labels':{'a/b':'c'}}}",
            "Object{spec: Object.spec{names: object.spec.names.map(n, Object.spec.names{name: n})}} | {'spec':{'names':[{'name':'a'},{'name':'b'}]}}",
            "Object{spec: Object.spec{?a: optional.of(1), ?b: optional.none()}} | {'spec':{'a':1}}",
            "has(object.none) ? Object{a: 1} : Object{b: 1.5} | {'b':1.5}",
            "has(object.spec.replicas) && has(Object{a: 1}.a) ? Object{c: 'd'} : Object{} | {'c':'d'}"})
    void objectsBecomeJson(String expression, String json) {
        AdmissionExpression compiled = SCOPE.compile(expression, ExpressionResult.OBJECT);
        assertThat(compiled.error()).isEmpty();
        assertThat(JsonMapper.shared().readTree(AdmissionExpression.patch(compiled.evaluate(write())).toString()))
                .isEqualTo(JsonMapper.shared().readTree(json.replace('\'', '"')));
    }

    @Test
    void operationsBecomeJson() {
        AdmissionExpression compiled = SCOPE.compile(
                """
                        [JSONPatch{op: "add", path: "/metadata/labels/" + jsonpatch.escapeKey("a/b~c"), value: Object.x{y: [1]}}]
                        + (object.spec.replicas > 5 ? [] : [JSONPatch{op: "copy", from: "/a", path: "/b"}])""",
                ExpressionResult.JSON_PATCH);
        assertThat(compiled.error()).isEmpty();
        assertThat(JsonMapper.shared().readTree(AdmissionExpression.patch(compiled.evaluate(write())).toString()))
                .isEqualTo(JsonMapper.shared().readTree("""
                        [{"op": "add", "path": "/metadata/labels/a~1b~0c", "value": {"y": [1]}},
                         {"op": "copy", "from": "/a", "path": "/b"}]"""));
    }

    @Test
    void typesAreNamedAfterTheirPlaces() {
        AdmissionExpression compiled = SCOPE.compile("Object{spec: Object.wrong{}}", ExpressionResult.OBJECT);
        Object value = compiled.evaluate(write());
        assertThatThrownBy(() -> AdmissionExpression.patch(value)).hasMessage("type mismatch: unexpected type name "
                + "\"Object.wrong\", expected \"Object.spec\", which matches field name path from root Object type");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "OBJECT | object | must evaluate to Object but got dyn",
            "OBJECT | {'a': 'b'} | must evaluate to Object but got map(string, string)",
            "JSON_PATCH | [] | must evaluate to list(JSONPatch) but got list(dyn)",
            "JSON_PATCH | [JSONPatch{op: 1}] | compilation failed: ERROR: <input>:1:14: expected type of field 'op' is 'string' but provided type is 'int'",
            "CONDITION | object.a | must evaluate to bool but got dyn",
            "TEXT | 1 | must evaluate to string but got int",
            "OPTIONAL_TEXT | 1 | must evaluate to one of [string null_type] but got int",
            "ANY | Object{} | compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object'",
            "ANY | jsonpatch.escapeKey('a') | compilation failed: ERROR: <input>:1:1: undeclared reference to 'jsonpatch'",
            "ANY | request.none | compilation failed: ERROR: <input>:1:8: undefined field 'none'",
            "ANY | variables.none | compilation failed: ERROR: <input>:1:10: undefined field 'none'",
            "ANY | params.a | compilation failed: ERROR: <input>:1:1: undeclared reference to 'params'"})
    void whatIsOfAnotherTypeIsRefused(ExpressionResult result, String expression, String error) {
        assertThat(SCOPE.compile(expression, result).error()).startsWith(error);
    }

    @Test
    void variablesHaveTheTypesOfTheirExpressions() {
        ExpressionScope scope = SCOPE.with("n", SCOPE.compile("object.size() + 1", ExpressionResult.ANY));
        assertThat(scope.compile("variables.n > 1", ExpressionResult.CONDITION).error()).isEmpty();
        assertThat(scope.compile("variables.n", ExpressionResult.TEXT).error()).isEqualTo(
                "must evaluate to string but got int");
    }

    /** Two questions are as much as one expression may ask. */
    @Test
    void questionsCost() {
        String selected = "authorizer.requestResource.fieldSelector('spec.nodeName=a').labelSelector('a in (b)')";
        AdmissionExpression two = SCOPE.compile("!" + selected + ".check('get').allowed() && !" + selected
                + ".check('list').allowed()", ExpressionResult.CONDITION);
        assertThat(two.evaluate(write())).isEqualTo(true);
        AdmissionExpression three = SCOPE.compile("['get', 'list', 'watch'].all(v, !" + selected
                + ".check(v).allowed())", ExpressionResult.CONDITION);
        assertThatThrownBy(() -> three.evaluate(write()))
                .hasMessage("operation cancelled: actual cost limit exceeded");
    }
}
