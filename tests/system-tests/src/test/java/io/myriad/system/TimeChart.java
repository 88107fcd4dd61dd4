package io.myriad.system;

import java.util.List;
import java.util.Locale;

/**
 * Draws figures of several servers over time as an SVG: a panel for each figure, a line for each server. On white, so that it
 * can be read on pages of any colour.
 */
final class TimeChart {
    private static final List<String> COLORS = List.of("#1f77b4", "#d95f02", "#2a9d5c");
    private static final int WIDTH = 760;
    private static final int PANEL_HEIGHT = 150;
    private static final int LEFT = 50;
    private static final int RIGHT = 20;
    private static final int TOP = 46;
    private static final int GAP = 46;

    /** Something that happened, drawn as a vertical line. */
    record Mark(double second, String text) {}

    /** A panel with a line for each server. */
    record Panel(String title, List<List<Double>> lines) {}

    private final List<String> names;
    private final List<Mark> marks;
    private final List<Double> seconds;
    private final List<Panel> panels;
    private final double perSecond;
    private final StringBuilder svg = new StringBuilder();

    /** @param seconds when the figures were taken */
    TimeChart(List<String> names, List<Mark> marks, List<Double> seconds, List<Panel> panels) {
        this.names = names;
        this.marks = marks;
        this.seconds = seconds;
        this.panels = panels;
        this.perSecond = (WIDTH - LEFT - RIGHT) / seconds.getLast();
    }

    String svg() {
        add("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" font-family=\"sans-serif\""
                + " font-size=\"12\" fill=\"#333\">%n<rect width=\"100%%\" height=\"100%%\" rx=\"6\" fill=\"#fff\"/>%n",
                WIDTH, TOP + panels.size() * (PANEL_HEIGHT + GAP) - 14);
        for (int i = 0; i < names.size(); i++) {
            add("<text x=\"%d\" y=\"20\" fill=\"%s\">%s</text>%n", LEFT + i * 100, COLORS.get(i), names.get(i));
        }
        for (int i = 0; i < panels.size(); i++) {
            draw(panels.get(i), TOP + i * (PANEL_HEIGHT + GAP));
        }
        return svg.append("</svg>\n").toString();
    }

    private void draw(Panel panel, int top) {
        double most = panel.lines.stream().flatMap(List::stream).mapToDouble(Double::doubleValue).max().orElse(1);
        double step = step(most / 4);
        double max = Math.ceil(most / step) * step;
        int bottom = top + PANEL_HEIGHT;
        add("<text x=\"%d\" y=\"%d\" font-weight=\"bold\">%s</text>%n", LEFT, top - 7, panel.title);
        for (double value = 0; value <= max; value += step) {
            double y = bottom - value / max * PANEL_HEIGHT;
            add("<path d=\"M%d %.0fH%d\" stroke=\"#ddd\"/><text x=\"%d\" y=\"%.0f\" text-anchor=\"end\">%.0f</text>%n",
                    LEFT, y, WIDTH - RIGHT, LEFT - 6, y + 4, value);
        }
        for (int second = 0; second <= seconds.getLast(); second += 60) {
            add("<text x=\"%.0f\" y=\"%d\" text-anchor=\"middle\">%d min</text>%n", LEFT + second * perSecond,
                    bottom + 16, second / 60);
        }
        for (Mark mark : marks) {
            double x = LEFT + mark.second * perSecond;
            add("<path d=\"M%.0f %dV%d\" stroke=\"#888\" stroke-dasharray=\"4\"/><text x=\"%.0f\" y=\"%d\""
                    + " text-anchor=\"end\">%s</text>%n", x, top, bottom, x - 4, bottom - 6, mark.text);
        }
        for (int server = 0; server < panel.lines.size(); server++) {
            add("<path fill=\"none\" stroke-width=\"1.6\" stroke=\"%s\" d=\"", COLORS.get(server));
            for (int i = 0; i < seconds.size(); i++) {
                add("%s%.0f %.0f", i == 0 ? "M" : "L", LEFT + seconds.get(i) * perSecond,
                        bottom - panel.lines.get(server).get(i) / max * PANEL_HEIGHT);
            }
            add("\"/>%n");
        }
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

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }
}
