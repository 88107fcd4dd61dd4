package io.myriad.whatif.copy;

import java.io.IOException;

/** Writes the objects of a change to a copy. */
public interface Deployer {
    /** Deploys the change, and records the effect of each manifest. */
    void deploy(Workspace copy, Ledger ledger) throws IOException, InterruptedException;
}
