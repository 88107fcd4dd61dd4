package io.myriad.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.myriad.terminal.Json;
import io.myriad.terminal.TextTable;

/**
 * The report of a load test.
 *
 * @param server the server under test
 * @param rows the results
 * @param details further fields of the JSON format
 */
public record Report(String server, List<Row> rows, Map<String, Object> details) {
    public Report(String server, List<Row> rows) {
        this(server, rows, Map.of());
    }

    /**
     * One result.
     *
     * @param load the load that measured it
     * @param peer the other server's result; empty if there is only one server
     */
    public record Row(Load load, Figure figure, List<Figure> peer) {

        /** Returns how many times better the result is than the other server's; not finite if that is undefined. */
        public double ratio() {
            return peer.isEmpty() ? Double.NaN : figure.ratio(peer.getFirst());
        }
    }

    /** Creates a report for a single server. */
    public static Report of(String server, Load load, List<Figure> figures) {
        return new Report(server, figures.stream().map(figure -> new Row(load, figure, List.of())).toList());
    }

    /** Pairs the results of two servers. A failure that only the other server has gets a row too. */
    public static List<Row> compared(Load load, List<Figure> ours, List<Figure> theirs) {
        List<Figure> figures = new ArrayList<>(ours);
        for (Figure figure : theirs) {
            if (figure.unit() == Figure.Unit.FAILURES && namesakes(figure, ours).isEmpty()) {
                figures.add(Figure.of(figure.name(), 0, figure.unit()));
            }
        }
        return figures.stream().map(figure -> new Row(load, figure, namesakes(figure, theirs))).toList();
    }

    private static List<Figure> namesakes(Figure figure, List<Figure> others) {
        return others.stream().filter(other -> other.name().equals(figure.name())).toList();
    }

    public Report withDetails(Map<String, Object> fields) {
        return new Report(server, rows, fields);
    }

    /** Whether every service level objective is met. */
    public boolean isMet() {
        return rows.stream().allMatch(row -> row.figure.isMet());
    }

    public String text(boolean asJson) {
        return asJson ? json() + "\n" : table();
    }

    public String table() {
        boolean compared = rows.stream().anyMatch(row -> !row.peer.isEmpty());
        TextTable table = compared
                ? new TextTable("LOAD", "FIGURE", "MYRIAD", "UPSTREAM", "RATIO", "SERVICE LEVEL")
                : new TextTable("LOAD", "FIGURE", "VALUE", "SERVICE LEVEL");
        for (Row row : rows) {
            List<String> cells = new ArrayList<>(List.of(row.load.key(), row.figure.name(), row.figure.text()));
            if (compared) {
                cells.add(row.peer.isEmpty() ? "-" : row.peer.getFirst().text());
                double ratio = row.ratio();
                cells.add(Double.isFinite(ratio) ? String.format(Locale.ROOT, "%.1f", ratio) : "-");
            }
            cells.add(level(row.figure));
            table.row(cells.toArray(String[]::new));
        }
        return table.toString();
    }

    private static String level(Figure figure) {
        ServiceLevel level = figure.level();
        String verdict = figure.isMet() ? "met" : "missed";
        return level == null ? figure.isMet() ? "-" : verdict : level + ": " + verdict;
    }

    String json() {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("server", server);
        report.put("serviceLevelsMet", isMet());
        report.put("figures", rows.stream().filter(row -> row.figure.known()).map(Report::json).toList());
        List<String> unknown = rows.stream().map(Row::figure).filter(figure -> !figure.known()).map(Figure::name)
                .toList();
        if (!unknown.isEmpty()) {
            report.put("unknown", unknown);
        }
        report.putAll(details);
        return Json.of(report);
    }

    private static Map<String, Object> json(Row row) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("load", row.load.key());
        json.put("name", row.figure.name());
        json.put("value", row.figure.value());
        json.put("unit", row.figure.unit().symbol());
        for (Figure peer : row.peer.stream().filter(Figure::known).toList()) {
            json.put("upstream", peer.value());
            double ratio = row.figure.ratio(peer);
            if (Double.isFinite(ratio)) {
                json.put("ratio", ratio);
            }
        }
        ServiceLevel level = row.figure.level();
        if (level != null) {
            json.put("limit", level.limit());
        }
        if (level != null || !row.figure.isMet()) {
            json.put("met", row.figure.isMet());
        }
        return json;
    }
}
