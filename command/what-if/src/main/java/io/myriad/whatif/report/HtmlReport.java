package io.myriad.whatif.report;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.Amounts;
import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.whatif.verdict.Findings;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Formats an outcome as one HTML file, without scripts or references to other files. */
public final class HtmlReport {
    private static final int ROWS_MAX = 1_000;
    /** The number of nodes that are named below the map of a zone, for each state. */
    private static final int NAMES_MAX = 20;
    private static final int HEAT_STEPS = 8;
    /** The area of a map in square pixels, from which the size of its cells follows. */
    private static final double MAP_AREA = 150_000;

    private HtmlReport() {}

    /** Returns the report, with the command's arguments as its subtitle. */
    public static String of(Findings findings, ClusterSnapshot before, ClusterSnapshot after, String command)
            throws IOException {
        Map<String, NodeInfo> all = new HashMap<>(before.nodes());
        all.putAll(after.nodes());
        Map<String, List<NodeInfo>> zones = all.values().stream().sorted(NodeInfo.byName())
                .collect(Collectors.groupingBy(NodeInfo::zone, TreeMap::new, Collectors.toList()));
        Map<String, String> parts = Map.of("command", escape(command),
                "cell", Math.clamp((long) Math.sqrt(MAP_AREA / Math.max(1, all.size())), 4, 44) + "px",
                "style", findings.verdict().text(), "verdict", escape(Conclusion.verdict(findings)),
                "summary", escape(FindingsText.summary(findings) + Conclusion.capacity(findings)),
                "unknowns", notes(Conclusion.unknowns(findings)), "warnings", notes(Conclusion.warnings(findings)),
                "maps", FindingsText.showsNodes(findings)
                        ? fill("maps.html", Map.of("before", map(zones, before), "after", map(zones, after)))
                        : "",
                "tables",
                FindingsText.tables(findings).stream().map(HtmlReport::table).collect(Collectors.joining("\n")));
        return fill("report.html", parts);
    }

    private static String fill(String resource, Map<String, String> parts) throws IOException {
        try (InputStream template = Objects.requireNonNull(HtmlReport.class.getResourceAsStream(resource))) {
            return Pattern.compile("\\$\\{(\\w+)}").matcher(new String(template.readAllBytes(), UTF_8))
                    .replaceAll(name -> Matcher.quoteReplacement(Objects.requireNonNull(parts.get(name.group(1)))));
        }
    }

    /** Both maps have a cell for each node that exists before or after, so that nodes keep their places. */
    private static String map(Map<String, List<NodeInfo>> zones, ClusterSnapshot cluster) {
        Map<String, Amounts> requests = cluster.requestsByNode(PodInfo::isActive);
        StringBuilder html = new StringBuilder();
        zones.forEach((zone, nodes) -> {
            long schedulable = nodes.stream().map(node -> cluster.nodes().get(node.name()))
                    .filter(node -> node != null && node.isSchedulable()).count();
            html.append("<h3>%s <small>%s schedulable</small></h3><div class=\"cells\">"
                    .formatted(zone.isEmpty() ? "No zone" : escape(zone), schedulable));
            nodes.forEach(node -> html.append(cell(node.name(), cluster.nodes().get(node.name()),
                    requests.getOrDefault(node.name(), Amounts.NONE))));
            html.append("</div>\n")
                    .append(names("Not ready", nodes, cluster, node -> !node.ready() && !node.cordoned()))
                    .append(names("Cordoned", nodes, cluster, NodeInfo::cordoned));
        });
        return html.toString();
    }

    private static String names(String title, List<NodeInfo> nodes, ClusterSnapshot cluster,
            Predicate<NodeInfo> selected) {
        List<String> names = nodes.stream().map(node -> cluster.nodes().get(node.name()))
                .filter(node -> node != null && selected.test(node)).map(NodeInfo::name).toList();
        return names.isEmpty()
                ? ""
                : "<small>" + title + ": "
                        + escape(String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX))))
                        + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "")
                        + "</small><br>\n";
    }

    private static String notes(List<Conclusion.Note> notes) {
        return notes.stream().map(note -> "<li>" + escape(note.text()) + "<ul>"
                + elements("li", note.subjects().stream().limit(ROWS_MAX).toList())
                + (note.subjects().size() > ROWS_MAX
                        ? "<li>and " + (note.subjects().size() - ROWS_MAX) + " more</li>"
                        : "")
                + "</ul>" + escape(note.advice()) + "</li>").collect(Collectors.joining());
    }

    private static String cell(String name, @Nullable NodeInfo node, Amounts used) {
        if (node == null) {
            return cell("absent", name + ": does not exist");
        }
        if (!node.ready()) {
            return node.cordoned()
                    ? cell("cordoned", name + ": cordoned and switched off")
                    : cell("down", name + ": not ready");
        }
        Map<String, Integer> shares = new TreeMap<>();
        used.byName().forEach((resource, amount) -> shares.put(resource,
                Math.max(0, Amounts.percent(amount, node.allocatable().amount(resource)))));
        int fullest = Math.min(100, shares.values().stream().reduce(0, Math::max));
        return cell(node.cordoned() ? "cordoned" : "heat-" + Math.ceilDiv(HEAT_STEPS * fullest, 100),
                name + " in pool " + node.pool()
                        + shares.entrySet().stream().map(share -> ", " + share.getKey() + " " + share.getValue() + "%")
                                .collect(Collectors.joining()));
    }

    private static String cell(String style, String title) {
        return "<i class=\"" + style + "\" title=\"" + escape(title) + "\"></i>";
    }

    private static String table(FindingsText.Table table) {
        return "<section><h2>" + escape(table.title()) + "</h2><table><tr>" + elements("th", table.headings()) + "</tr>"
                + table.rows().stream().limit(ROWS_MAX).map(row -> "<tr>" + elements("td", row) + "</tr>\n")
                        .collect(Collectors.joining())
                + "</table>" + escape(table.omitted(ROWS_MAX)) + "</section>";
    }

    private static String elements(String tag, List<?> texts) {
        return texts.stream().map(text -> "<" + tag + ">" + escape(text.toString()) + "</" + tag + ">")
                .collect(Collectors.joining());
    }

    private static String escape(String text) {
        return text.strip().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }
}
