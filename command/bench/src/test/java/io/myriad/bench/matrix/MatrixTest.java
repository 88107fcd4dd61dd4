package io.myriad.bench.matrix;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.patch.JsonPatch;
import io.myriad.api.patch.MergePatch;
import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.Report;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class MatrixTest {

    private static Matrix of(String cells) {
        return Matrix.of(YamlReader.read("""
                objects:
                  event:
                    manifest: {apiVersion: v1, kind: Event, metadata: {annotations: {a: b}}}
                    change: {count: $(NUMBER), metadata: {annotations: {example.com/seen: "time $(COUNT)"}}}
                cells: [%s]
                """.formatted(cells).getBytes(UTF_8)));
    }

    private static List<Report.Row> cell(String name, double cpuRatio, double p99Ratio) {
        return Report.compared(Load.COMPARE, figures(name, 1, 1), figures(name, cpuRatio, p99Ratio));
    }

    private static List<Figure> figures(String name, double cpu, double p99) {
        return List.of(Figure.of(name + MatrixResult.CPU, cpu, Figure.Unit.MILLIS),
                Figure.of(name + MatrixResult.P99, p99, Figure.Unit.MILLIS));
    }

    private static List<String> summary(MatrixResult result) {
        return result.report().rows().stream().skip(result.rows().size()).map(row -> row.figure().text()).toList();
    }

    @Test
    void cellsAreNamedAndDividedByTheirServers() {
        Matrix matrix = of("{verb: json-patch, object: event, token: true, audit: true}, "
                + "{verb: list, object: event, limit: 5, format: table}, {verb: get, path: /api}");

        assertThat(matrix.cells(true)).map(Cell::name).containsExactly("json-patch event, json, token, audit");
        assertThat(matrix.cells(false)).map(Cell::name).containsExactly("list event, pages of 5, table",
                "get /api, json");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {verb: patch, object: event}                      | cells[0].verb must be one of
            {verb: get, object: pod}                          | cells[0].object must be one of [event]
            {verb: get, object: event, limit: 1}              | cells[0].limit is not expected here
            {verb: update, object: event, status: true}       | cells[0].status needs an object with a statusChange
            {verb: list, object: event, webhook: true}        | cells[0].verb must write
            {verb: get, path: /api}, {verb: get, path: /api}  | cells has 'get /api, json' twice
            """)
    void anInvalidCellIsNamed(String cells, String message) {
        assertThatThrownBy(() -> of(cells)).isInstanceOf(UserError.class).hasMessageStartingWith(message);
    }

    @Test
    void aJsonPatchMakesTheSameChangeAsTheMergePatch() {
        Sample sample = of("{verb: get, object: event}").cells().getFirst().sample();
        ObjectNode change = sample.change(false, 7);

        assertThat(change.path("count").intValue()).isEqualTo(7);
        assertThat(JsonPatch.apply(sample.manifest(), Operations.additions(change, "")))
                .isEqualTo(MergePatch.apply(sample.manifest(), change));
    }

    @Test
    void theSummaryIsUnknownIfACellHasFailed() {
        MatrixResult measured = new MatrixResult("", cell("a", 2, 0.5)).and(new MatrixResult("", cell("b", 9, 3)));
        MatrixResult failed = measured.and(new MatrixResult("",
                List.of(new Report.Row(Load.COMPARE, Figure.failure("c", new UserError("refused")), List.of()))));

        assertThat(summary(measured)).containsExactly("2", "5.50", "1");
        assertThat(summary(failed)).containsOnly("unknown");
        assertThat(failed.report().isMet()).isFalse();
    }
}
