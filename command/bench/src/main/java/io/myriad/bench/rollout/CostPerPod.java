package io.myriad.bench.rollout;

import java.util.ArrayList;
import java.util.List;

import io.myriad.bench.Figure;

/**
 * Compares the CPU time per pod in a whole rollout with that in its first tenth, to show a cost that grows. The later
 * tenths cannot be compared, because the status of Deployments lags behind their pods and catches up at the end.
 */
final class CostPerPod {
    static final int TENTHS = 10;

    /**
     * The state when a tenth ended.
     *
     * @param created the pods that existed, whose creation is part of the CPU time
     * @param cpuMillis the CPU time since the start of the rollout
     */
    record Mark(int ready, int created, long cpuMillis) {}

    private final List<Mark> marks = new ArrayList<>();

    /** Returns the number of ready pods with which a tenth ends, counted from 1. */
    static int end(int tenth, int pods) {
        return (int) Math.ceilDiv((long) pods * tenth, TENTHS);
    }

    /** Records the end of the next tenth. */
    void add(Mark mark) {
        marks.add(mark);
    }

    /** Returns the figures that the tenths so far allow. */
    List<Figure> figures() {
        List<Figure> figures = new ArrayList<>();
        if (marks.isEmpty() || marks.getFirst().cpuMillis <= 0 || marks.getFirst().ready == 0) {
            return figures;
        }
        double first = (double) marks.getFirst().cpuMillis / marks.getFirst().ready;
        figures.add(Figure.of("processor time per pod, first tenth", first, Figure.Unit.MILLIS));
        figures.add(Figure.of("pods created, first tenth ready", marks.getFirst().created, Figure.Unit.OBJECTS));
        if (marks.size() < TENTHS) {
            return figures;
        }
        Mark end = marks.getLast();
        figures.add(Figure.of("processor time per pod, all against first tenth",
                (double) end.cpuMillis / end.ready / first, Figure.Unit.FACTOR));
        return figures;
    }
}
