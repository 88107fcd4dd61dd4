package io.myriad.apiserver.isolation;

import java.util.List;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;

/** Runs a write that another API server or a request may make unnecessary at the same time. */
public final class RacingWrite {
    private RacingWrite() {}

    /** Returns false if the write failed for one of the reasons that mean a lost race, and throws for any other. */
    public static boolean attempt(Runnable write, StatusReason... lostRace) {
        try {
            write.run();
            return true;
        } catch (StatusException e) {
            if (List.of(lostRace).contains(e.status().reason())) {
                return false;
            }
            throw e;
        }
    }
}
