package io.myriad.check.run;

import java.io.IOException;

import io.myriad.check.model.Run;
import io.myriad.terminal.Progress;

/** Runs the operator, each time in the cluster as it was after the installation. */
public interface Runner {
    /**
     * Makes one run.
     *
     * @throws NoResponse if the cluster does not answer a request; later runs may still succeed
     */
    Run run(Plan plan) throws IOException, InterruptedException;

    /** Adds the {@link UnrelatedObjects} for all later runs. */
    void addUnrelatedObjects(Progress.Step progress) throws IOException, InterruptedException;
}
