package io.myriad.bench;

import java.io.IOException;
import java.util.List;

import io.myriad.terminal.Progress;

/** Puts one kind of load on a server and measures its performance. */
public interface LoadGenerator {
    /** Runs the load to completion, reporting progress to the step. */
    List<Figure> run(Target target, Settings settings, Progress.Step step) throws IOException, InterruptedException;
}
