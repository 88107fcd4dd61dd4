package io.myriad.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Draws figures of several servers over time as an SVG: a panel for each figure, a line for each server. On white, so that it
 * can be read on pages of any colour.
 */
public final class TimeChart {
    private static final List<String> COLORS = List.of("#1f77b4", "#d95f02", "#2a9d5c");
    private static final int WIDTH = 760;
    /** The height of all panels together. */
    private static final int PANELS_HEIGHT = 280;
    private static final int LEFT = 70;
    private static final int RIGHT = 70;
    private static final int TOP = 76;
    private static final int GAP = 64;
    private static final int LETTER_WIDTH = 8;
    private static final int TIME_TICKS_MAX = 8;
    /** The length from which the time axis is in minutes. */
    private static final int LONG_SECONDS = 240;

    /** Something that happened, drawn as a vertical line. */
    public record Mark(double second, String text) {}

    /** A value at a time. */
    public record Point(double second, double value) {}

    /**
     * The values of one server.
     *
     * @param label the text at the last point; may be empty
     */
    public record Line(List<Point> points, String label) {}

    /** A panel with a line for each server. */
    public record Panel(String title, List<Line> lines) {
        private Stream<Point> points() {
            return lines.stream().flatMap(line -> line.points.stream());
        }
    }

    private final List<String> names;
    private final List<Mark> marks;
    private final List<Panel> panels;
    private final double seconds;
    private final int panelHeight;
    private final StringBuilder svg = new StringBuilder();

    /** Creates a chart of up to three servers. Texts are not escaped. */
    public TimeChart(List<String> names, List<Mark> marks, List<Panel> panels) {
        this.names = names;
        this.marks = marks;
        this.panels = panels;
        this.seconds = panels.stream().flatMap(Panel::points).mapToDouble(Point::second).reduce(1, Math::max);
        this.panelHeight = PANELS_HEIGHT / panels.size();
    }

    /** Returns the SVG document. */
    public String svg() {
        svg.setLength(0);
        add("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" font-family=\"sans-serif\""
                + " font-size=\"12\" fill=\"#333\">%n<rect width=\"100%%\" height=\"100%%\" rx=\"6\" fill=\"#fff\"/>%n",
                WIDTH, TOP + panels.size() * (panelHeight + GAP) - GAP / 2);
        int x = LEFT;
        for (int i = 0; i < names.size(); i++) {
            add("<path d=\"M%d 20h18\" stroke-width=\"3\" stroke=\"%s\"/><text x=\"%d\" y=\"24\">%s</text>%n", x,
                    COLORS.get(i), x + 24, names.get(i));
            x += 44 + names.get(i).length() * LETTER_WIDTH;
        }
        for (int i = 0; i < panels.size(); i++) {
            draw(panels.get(i), TOP + i * (panelHeight + GAP));
        }
        return svg.append("</svg>\n").toString();
    }

    private void draw(Panel panel, int top) {
        double most = panel.points().mapToDouble(Point::value).reduce(1, Math::max);
        double step = step(most / 5);
        double max = Math.ceil(most / step) * step;
        int bottom = top + panelHeight;
        add("<text x=\"%d\" y=\"%d\" font-weight=\"bold\">%s</text>%n", LEFT, top - 27, panel.title);
        for (double value = 0; value <= max; value += step) {
            double y = bottom - value / max * panelHeight;
            add("<path d=\"M%d %.0fH%d\" stroke=\"#ddd\"/><text x=\"%d\" y=\"%.0f\" text-anchor=\"end\">%,.0f</text>%n",
                    LEFT, y, WIDTH - RIGHT, LEFT - 6, y + 4, value);
        }
        drawTimeAxis(bottom);
        for (Mark mark : marks) {
            double x = x(mark.second);
            add("<path d=\"M%.0f %dV%d\" stroke=\"#888\" stroke-dasharray=\"4\"/><text x=\"%.0f\" y=\"%d\""
                    + " text-anchor=\"end\">%s</text>%n", x, top, bottom, x - 4, bottom - 6, mark.text);
        }
        for (int server = 0; server < panel.lines.size(); server++) {
            Line line = panel.lines.get(server);
            add("<path fill=\"none\" stroke-width=\"2\" stroke-linejoin=\"round\" stroke=\"%s\" d=\"",
                    COLORS.get(server));
            String command = "M";
            for (Point point : line.points) {
                add("%s%.1f %.1f", command, x(point.second), bottom - point.value / max * panelHeight);
                command = "L";
            }
            add("\"/>%n");
            if (!line.label.isEmpty()) {
                drawLabel(panel, line, bottom - line.points.getLast().value / max * panelHeight, COLORS.get(server));
            }
        }
    }

    private void drawTimeAxis(int bottom) {
        int unit = seconds < LONG_SECONDS ? 1 : 60;
        double step = step(seconds / unit / TIME_TICKS_MAX);
        for (double tick = 0; tick * unit <= seconds; tick += step) {
            double x = x(tick * unit);
            add("<path d=\"M%.0f %dv4\" stroke=\"#888\"/><text x=\"%.0f\" y=\"%d\" text-anchor=\"middle\">%.0f %s</text>%n",
                    x, bottom, x, bottom + 18, tick, unit == 1 ? "s" : "min");
        }
    }

    /** Draws the label to the right of the line's end, or to the left if another line ends there. */
    private void drawLabel(Panel panel, Line line, double y, String color) {
        double x = x(line.points.getLast().second);
        boolean crowded = panel.lines.stream().mapToDouble(other -> x(other.points.getLast().second) - x)
                .anyMatch(distance -> distance > 0 && distance < (line.label.length() + 1) * LETTER_WIDTH);
        add("<g fill=\"%s\"><circle cx=\"%.1f\" cy=\"%.1f\" r=\"4\"/><text x=\"%.0f\" y=\"%.0f\" font-weight=\"bold\""
                + " text-anchor=\"%s\">%s</text></g>%n", color, x, y, crowded ? x - 4 : x + 4, y - 7,
                crowded ? "end" : "start", line.label);
    }

    private double x(double second) {
        return LEFT + second / seconds * (WIDTH - LEFT - RIGHT);
    }

    /** The next of 1, 2, 5, 10, 20, 50 and so on. */
    private static double step(double least) {
        double power = Math.pow(10, Math.floor(Math.log10(Math.max(1, least))));
        for (double factor : new double[]{1, 2, 5}) {
            if (factor * power >= least) {
                return factor * power;
            }
        }
        return 10 * power;
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency of this module
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }
}
