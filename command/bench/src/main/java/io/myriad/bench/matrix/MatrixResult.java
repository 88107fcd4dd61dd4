package io.myriad.bench.matrix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.Report;

/** The figures of a matrix's cells. The load generator passes them to the command as a file. */
public record MatrixResult(String server, List<Report.Row> rows) {

    static final String CPU = ": CPU time";
    static final String P99 = ": p99";

    public static MatrixResult read(Path file) throws IOException {
        return JsonMapper.shared().readValue(Files.readAllBytes(file), MatrixResult.class);
    }

    public void write(Path file) throws IOException {
        Files.write(file, JsonMapper.shared().writeValueAsBytes(this));
    }

    /** Returns these figures followed by the figures of further cells. */
    public MatrixResult and(MatrixResult other) {
        return new MatrixResult(server, Stream.concat(rows.stream(), other.rows.stream()).toList());
    }

    /** Returns the cells and their summary, which is unknown if a cell has failed or lacks a figure. */
    public Report report() {
        double[] cpu = ratios(CPU).sorted().toArray();
        double[] p99 = ratios(P99).toArray();
        boolean complete = cpu.length + p99.length == rows.size();
        Stream<Figure> summary = Stream.of(
                Figure.of("lowest ratio of CPU time", complete ? cpu[0] : Double.NaN, Figure.Unit.FACTOR),
                Figure.of("median ratio of CPU time",
                        complete ? (cpu[(cpu.length - 1) / 2] + cpu[cpu.length / 2]) / 2 : Double.NaN,
                        Figure.Unit.FACTOR),
                Figure.of("cells with a higher p99",
                        complete ? (double) DoubleStream.of(p99).filter(ratio -> ratio < 1).count() : Double.NaN,
                        Figure.Unit.COUNT));
        return new Report(server, Stream
                .concat(rows.stream(), summary.map(figure -> new Report.Row(Load.COMPARE, figure, List.of())))
                .toList());
    }

    private DoubleStream ratios(String suffix) {
        return rows.stream().filter(row -> row.figure().name().endsWith(suffix)).mapToDouble(Report.Row::ratio)
                .filter(Double::isFinite);
    }

    /** Returns the figures of one cell as a line of progress. */
    static String brief(List<Report.Row> cell) {
        return cell.stream().map(row -> row.peer().isEmpty()
                ? row.figure().name()
                : String.format(Locale.ROOT, "%s %s against %s (%.1f)",
                        row.figure().name().endsWith(CPU) ? "CPU" : "p99", row.figure().text(),
                        row.peer().getFirst().text(), row.ratio()))
                .collect(Collectors.joining(", "));
    }
}
