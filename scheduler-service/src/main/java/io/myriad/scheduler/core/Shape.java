package io.myriad.scheduler.core;

import java.util.List;

/**
 * A piecewise linear function from utilization to score.
 *
 * @param points the points, sorted by utilization
 */
public record Shape(List<Point> points) {
    /** @param utilization the utilization in percent */
    public record Point(int utilization, long score) {}

    /** Favors low utilization. */
    public static final Shape LEAST_USED = new Shape(List.of(new Point(0, 100), new Point(100, 0)));

    public Shape {
        points = List.copyOf(points);
    }

    /** Returns the score for a requested amount and a capacity. */
    long score(long requested, long capacity) {
        long utilization = capacity == 0 || requested > capacity ? 100 : requested * 100 / capacity;
        Point before = points.getFirst();
        for (Point point : points) {
            if (utilization <= point.utilization) {
                return point == before
                        ? point.score
                        : before.score + (point.score - before.score) * (utilization - before.utilization)
                                / (point.utilization - before.utilization);
            }
            before = point;
        }
        return before.score;
    }
}
