package io.myriad.cel.validation;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.custom.Structural;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares verdicts with those of a real API server of 1.37 over the same schema, object and rules. */
class CelLanguageTest {
    private static final JsonMapper JSON = JsonMapper.shared();

    private static String text(String name) throws IOException {
        try (InputStream in = CelLanguageTest.class.getResourceAsStream("/cel/" + name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** What becomes of a rule: refused, true, false, or fails when it is evaluated. */
    private static String verdict(Structural schema, CompiledRule rule, ObjectNode object) {
        if (!rule.error().isEmpty()) {
            return "refused: " + rule.error();
        }
        SchemaProgram program = new SchemaProgram(schema, List.of(rule), Map.of(), null, null);
        List<FieldError> errors = new Evaluation().run(program, object, null);
        return errors.isEmpty() ? "true" : errors.toString().contains("failed rule: ") ? "false" : "fails: " + errors;
    }

    /** The columns: the verdict, the estimated cost, the cost of the evaluation, and the rule. */
    @Test
    void rulesHaveUpstreamsVerdicts() throws IOException {
        List<String[]> rows = text("rules.txt").lines().map(line -> line.split("\t", 4)).toList();
        ObjectNode node = (ObjectNode) JSON.readTree(text("schema.json"));
        ArrayNode rules = node.putArray("x-kubernetes-validations");
        rows.forEach(row -> rules.addObject().put("rule", row[3]));
        Structural schema = Structural.of(node);
        List<CompiledRule> compiled = new Compilation(schema).run();
        ObjectNode object = (ObjectNode) JSON.readTree(text("object.json"));
        List<String> different = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            String[] row = rows.get(i);
            CompiledRule rule = compiled.get(i);
            String verdict = verdict(schema, rule, object);
            if (!verdict.startsWith(row[0])) {
                different.add(row[3] + ": " + verdict + " instead of " + row[0]);
            } else if (!row[1].equals("-") && Math.abs(rule.cost() / Double.parseDouble(row[1]) - 1) > 1e-9) {
                different.add(row[3] + ": is estimated to cost " + rule.cost() + " instead of " + row[1]);
            }
        }
        assertThat(String.join("\n", different)).isEmpty();
    }
}
